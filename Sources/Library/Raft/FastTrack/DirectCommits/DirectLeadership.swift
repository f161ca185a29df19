/// The leader's state for direct commits, in which a follower counts the acknowledgements of its own proposal (rule E6). It is empty
/// without `ProtocolRules.commitsDirectly`.
package struct DirectLeadership: Hashable, Sendable {
  /// A follower that waits for copies of the acknowledgements of its entry.
  struct Waiter: Hashable, Sendable, AtIndex {
    var index: LogIndex
    var node: NodeID
  }

  /// A read whose leadership check is done, and whose index the leader does not yet know to be committed (rule E6.4).
  package struct HeldRead: Hashable, Sendable {
    package var request: Message
    package var index: LogIndex
  }

  /// The highest index that a follower may commit without the leader's knowledge.
  package internal(set) var released: LogIndex = 0
  /// The followers whose latest fast proposal asked for a direct commit.
  package internal(set) var askers = NodeIDSet()
  package internal(set) var heldReads: [HeldRead] = []
  var waiters = FrontTrimmedArray<Waiter>()

  /// Permits followers to commit up to `index` by their own count, and notes that `node` waits for the acknowledgements of that entry.
  mutating func release(_ index: LogIndex, to node: NodeID) {
    released = index
    waiters.append(Waiter(index: index, node: node))
  }

  /// The permission to commit directly that an append of the entries in `first...last` carries, with the followers that proposed them. Nil
  /// if no follower waits for them.
  package func release(from first: LogIndex, through last: LogIndex) -> DirectRelease? {
    var waiting = NodeIDSet()
    var position: Int = waiters.position(of: first)
    while position < waiters.count && waiters[position].index <= last {
      waiting.insert(waiters[position].node)
      position += 1
    }
    return waiting.isEmpty ? nil : DirectRelease(index: released, waiting: waiting)
  }

  /// Forgets who waits for committed entries. They learn of the commit from the leader.
  mutating func forgetWaiters(through index: LogIndex) {
    if !waiters.isEmpty { waiters.removeFirst(waiters.position(of: index + 1)) }
  }
}
