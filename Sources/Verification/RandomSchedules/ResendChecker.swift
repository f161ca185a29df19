import Raft
import Simulation

/// Checks that responses cannot multiply appends (`ProtocolRules.avoidsDelays`). A response may make the leader repeat two appends for each entry
/// that it newly acknowledges, and a few besides.
struct ResendChecker: Sendable {
  /// What a leader has sent to one follower in its term, and what that follower has acknowledged.
  private struct Flow: Sendable {
    var sent: Set<LogIndex> = []
    /// Those that were sent without waiting for a response. A leader that looks for the end of a follower's log sends one probe at a time,
    /// so sending those entries again, once, multiplies nothing.
    var pipelined: Set<LogIndex> = []
    var acknowledged: LogIndex = 0
  }

  private struct Key: Hashable, Sendable {
    let link: Link
    let term: Term
  }

  /// The leader also announces a commit, a fast commit and an offer of moves, and each announcement carries the next entries.
  private static let announcementCountMax: Int = 3

  private var flows: [Key: Flow] = [:]
  private var lastSeen: MessageNumber = 0

  /// - Parameter delivered: The message that the last event delivered, if any.
  mutating func observe(delivered: Message?, in cluster: Cluster) -> ScheduleFailure? {
    let repeated: [Link] = noteAppends(in: cluster)
    guard let response: Message = delivered, response.kind == .appendResponse, !response.isCopy else { return nil }
    let link = Link(from: response.to, to: response.from)
    let newCount: Int = noteAcknowledgement(response, on: link)
    let repeatCount: Int = repeated.count { $0 == link }
    guard repeatCount > 2 * newCount + Self.announcementCountMax else { return nil }
    guard cluster.running(link.from)?.replica.config.rules.avoidsDelays == true else { return nil }
    return .multiplied(leader: link.from, follower: link.to, count: repeatCount, event: cluster.eventCount)
  }

  /// Returns the link of each new append whose first entry has been pipelined there before.
  private mutating func noteAppends(in cluster: Cluster) -> [Link] {
    let network: Network = cluster.network
    guard network.sentCount > lastSeen else { return [] }
    defer { lastSeen = network.sentCount }
    var repeated: [Link] = []
    for item in network.messages where item.number > lastSeen && item.message.kind == .append {
      guard let first: LogIndex = item.message.entries.first?.index else { continue }
      let key = Key(link: item.link, term: item.message.term)
      if flows[key]?.pipelined.contains(first) == true { repeated.append(item.link) }
      let indexes: [LogIndex] = item.message.entries.map { $0.index }
      flows[key, default: Flow()].sent.formUnion(indexes)
      let isProbe: Bool = cluster.running(item.link.from)?.replica.tracker.progress[item.link.to]?.state == .probe
      if !isProbe { flows[key]?.pipelined.formUnion(indexes) }
    }
    return repeated
  }

  /// Returns the number of entries that the response is the first to acknowledge.
  private mutating func noteAcknowledgement(_ response: Message, on link: Link) -> Int {
    let key = Key(link: link, term: response.term)
    guard !response.reject, let flow: Flow = flows[key], response.index > flow.acknowledged else { return 0 }
    flows[key]?.acknowledged = response.index
    return flow.sent.count { $0 > flow.acknowledged && $0 <= response.index }
  }
}
