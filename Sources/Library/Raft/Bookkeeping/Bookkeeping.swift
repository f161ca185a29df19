/// What a node remembers so that its application need not.
///
/// It only filters and translates what passes between the application and the node. A recording holds the inputs that come out of it, so
/// a replay does without it.
struct Bookkeeping: Sendable {
  var forwards = ReceivedForwards()
  var reads: OpenReads
  var snapshots = UnreportedSnapshots()
  var memberships: MembershipsByIndex
}
