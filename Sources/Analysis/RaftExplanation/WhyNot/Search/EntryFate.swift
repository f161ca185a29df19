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
  /// Neither could be shown. An election that could not be tried is no evidence that the entry is safe.
  case unknown(reason: String)

  init(of entry: Entry, in cluster: Cluster) {
    if cluster.isTooBusyToSearch {
      self = .unknown(reason: "too many messages are in flight to try every election")
    } else if let node = cluster.nodes.first(where: { $0.isUnknown }) {
      self = .unknown(reason: "no recording covers \(nodeName(node.id))")
    } else {
      self = Self.holdingElections(about: entry, from: Takeover(preparing: cluster))
    }
  }

  private static func holdingElections(about entry: Entry, from start: Takeover) -> EntryFate {
    var hasWinner = false
    var doubt: String?
    for ballot in start.ballots {
      var takeover = start
      do {
        guard try takeover.elect(ballot) else { continue }
      } catch {
        doubt = doubt ?? "`\(ballot.command)` could not be tried (\(error.message))"
        continue
      }
      hasWinner = true
      if takeover.state.node(ballot.candidate).map({ start.state.isInLog(entry, of: $0) }) == true { continue }
      if takeover.replace(entry, after: ballot) {
        return .lost(candidate: ballot.candidate, voters: ballot.voters, commands: takeover.commands)
      }
      let election = "\(nodeNames(ballot.voters)) can elect \(nodeName(ballot.candidate))"
      doubt = "\(election) without it, but the search found no way to commit another entry there"
    }
    if let doubt { return .unknown(reason: doubt) }
    return hasWinner ? .kept : .unknown(reason: "no node can win an election with the present logs")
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
