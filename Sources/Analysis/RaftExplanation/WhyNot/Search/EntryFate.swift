import Raft
import RaftSession
import RaftSimulation

/// Whether an entry that no running node knows to be committed can still be lost.
///
/// The verdict comes from the core's own election and recovery rules: every candidate runs for election with every quorum, on a copy.
enum EntryFate: Hashable, Sendable {
  /// Every leader that the present logs can elect has the entry.
  case kept
  /// These voters elect a leader without it. The commands hold that election, and commit another entry at the index.
  case lost(candidate: NodeID, voters: [NodeID], commands: [String])

  /// Returns nil if no election can be tried, or if a leader without the entry could not be made to replace it.
  init?(of entry: Entry, in cluster: Cluster) {
    guard !cluster.isTooBusyToSearch, !cluster.nodes.contains(where: { $0.isUnknown }) else { return nil }
    let start = StagedElection(preparing: cluster)
    var isKept: Bool?
    for ballot in start.ballots {
      var election = start
      guard election.elect(ballot) else { continue }
      if election.state.node(ballot.candidate).map({ cluster.isInLog(entry, of: $0) }) == true {
        isKept = isKept ?? true
      } else if election.replace(entry, at: ballot.candidate) {
        self = .lost(candidate: ballot.candidate, voters: ballot.voters, commands: election.commands)
        return
      } else {
        isKept = false
      }
    }
    guard isKept == true else { return nil }
    self = .kept
  }
}

extension Cluster {
  /// On the fast track, a recovered entry gets a new term and keeps its content ID.
  func isSameEntry(_ one: Entry, _ other: Entry) -> Bool {
    let hasSameOrigin = settings.fastPath && !one.content.isNone ? one.content == other.content : one.term == other.term
    return hasSameOrigin && one.data == other.data
  }

  func isInLog(_ entry: Entry, of node: SimulatedNode) -> Bool {
    let own = entry.index < node.firstLogIndex ? commits[entry.index]?.entry : node.logEntry(at: entry.index)
    return own.map { isSameEntry($0, entry) } ?? false
  }

  func leader(lacking entry: Entry) -> NodeID? { actingLeader.flatMap(node).flatMap { isInLog(entry, of: $0) ? nil : $0.id } }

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
