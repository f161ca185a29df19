import Raft
import Runs
import Simulation

/// Whether an entry that no running node knows to be committed can still be lost, according to the forecast of elections.
enum EntryFate: Hashable, Sendable {
  /// Every leader that the present logs can elect has the entry, whatever becomes of the messages in flight and the unwritten entries.
  case kept
  /// These voters elect a leader without it. The commands hold that election, and commit another entry at the index.
  case lost(candidate: NodeID, voters: [NodeID], commands: [String])
  /// Neither could be shown. An election that could not be tried is no evidence that the entry is safe.
  case unknown(reason: String)

  /// The number of elections after which to try to commit another entry.
  private static let attemptCountMax: Int = 12

  /// The fates of entries at one index.
  static func of(_ entries: [Entry], in cluster: Cluster) -> [EntryFate] {
    guard let index = entries.first?.index else { return [] }
    if cluster.isTooBusyToSearch { return entries.map { _ in .unknown(reason: "too many messages are in flight to try every election") } }
    if let node = cluster.nodes.first(where: { $0.isUnknown }) {
      return entries.map { _ in .unknown(reason: "no recording covers \(nodeName(node.id))") }
    }
    let forecast = ElectionForecast(completing: cluster, at: index)
    let fates = entries.map { fate(of: $0, in: cluster, by: forecast) }
    // The forecast crashes the leaders at once. One that goes on can change a node's quorum without adding to its log.
    guard fates.contains(.kept), let later = afterNewsOfChanges(before: index, in: cluster) else { return fates }
    let laterForecast = ElectionForecast(completing: later, at: index)
    return zip(entries, fates).map { entry, present in
      guard present == .kept, case .lost = fate(of: entry, in: later, by: laterForecast) else { return present }
      return .unknown(reason: "that depends on which nodes hear that a membership change is committed")
    }
  }

  private static func fate(of entry: Entry, in cluster: Cluster, by complete: ElectionForecast) -> EntryFate {
    var forecast = complete
    var doubt: String?
    var attemptCount = 0
    for number in forecast.tables.indices {
      forecast.shown = number
      let value = forecast.indexes[0].position(of: entry, in: cluster)
      // The entry may be only in the memory of a leader, which the forecast has crashed.
      for row in forecast.rows where (value == nil || row.outcome.choices[0].kept != value) && attemptCount < attemptCountMax {
        attemptCount += 1
        let ballot = row.ballot
        if let commands = Replacement.commands(replacing: entry, in: cluster, after: forecast.preparation(for: ballot), by: ballot) {
          return .lost(candidate: ballot.candidate, voters: ballot.voters, commands: commands)
        }
        let election = "\(nodeNames(ballot.voters)) can elect \(nodeName(ballot.candidate))"
        doubt = "\(election) without it, but the search found no way to commit another entry there"
      }
    }
    if let doubt { return .unknown(reason: doubt) }
    if let first = forecast.untried.first { return .unknown(reason: "`\(first.ballot.command)` could not be tried (\(first.reason))") }
    guard forecast.isExhaustive else { return .unknown(reason: "too many messages and writes are pending to try them all") }
    let hasWinner = forecast.tables.contains { !$0.rows.isEmpty }
    return hasWinner ? .kept : .unknown(reason: "no node can win an election with the present logs")
  }

  /// The state after the leader's next heartbeats. Nil unless a node has a membership change that it does not know to be committed.
  private static func afterNewsOfChanges(before index: LogIndex, in cluster: Cluster) -> Cluster? {
    let hasOpenChange = cluster.nodes.contains { node in
      node.logEntries(from: node.knownCommit + 1).contains { $0.kind.isConfChange && $0.index < index }
    }
    guard hasOpenChange, let leader = cluster.leader else { return nil }
    var state = cluster
    func deliver(_ kind: MessageKind) {
      for item in state.network.messages where item.message.kind == kind && state.network.status(of: item) == .inFlight {
        state.apply(.deliver(item.number))
      }
    }
    deliver(.appendResponse)
    for _ in 0..<cluster.settings.heartbeatTicks { state.apply(.tick(leader)) }
    deliver(.heartbeat)
    return state
  }
}

extension Cluster {
  /// A running leader that can still append another entry in place of this one. Even a deposed leader can, and may later be elected again.
  func leader(lacking entry: Entry) -> NodeID? {
    if let committed = commits[entry.index], isSameEntry(committed.entry, entry) { return nil }
    let lacking = nodes.filter { $0.raft?.role == .leader && !isInLog(entry, of: $0) }.map { $0.id }
    return lacking.first { $0 == leader } ?? lacking.first
  }

  /// The different entries that nodes hold at an index, unless a running node knows that the index is committed.
  func undecidedEntries(at index: LogIndex) -> [Entry] {
    if nodes.contains(where: { $0.isAlive && $0.knownCommit >= index }) { return [] }
    var entries: [Entry] = []
    for entry in nodes.compactMap({ $0.entry(at: index) }) where !entries.contains(where: { isSameEntry($0, entry) }) {
      entries.append(entry)
    }
    return entries
  }
}
