import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// A part of a node's state that the inspector shows and can watch. The raw value is its name.
package enum NodeField: String, CaseIterable, Sendable {
  case role, leader
  case commitIndex = "commit index"
  case fastCommit = "fast commit"
  case applied, voters, timer
  case nextIndex = "next index"
  case matchIndex = "match index"
  case progress
  case fastTrack = "fast track"
  case proposing, unwritten, stopped, store

  case term
  case vote = "voted for"
  case log = "last entry"
  case selfApproved = "self-approved"
  case savedCommit = "saved commit"
  case snapshot

  static let onDisk: [NodeField] = [.term, .vote, .log, .selfApproved, .savedCommit, .snapshot]

  /// Empty if the node has no such field now.
  package func text(at id: NodeID, in cluster: Cluster) -> String {
    guard let node = cluster.node(id) else { return "" }
    if node.isUnknown { return self == .role ? "unknown" : "" }
    let isFast = cluster.settings.fastPath
    let hasApplication = node.isAlive || cluster.settings.isApplicationDurable
    switch self {
    case .role: return node.raft.map { Self.name(of: $0.role) } ?? "crashed"
    case .leader: return node.raft.map { $0.replica.leader.ifAny.map(nodeName) ?? "unknown" } ?? ""
    case .commitIndex: return node.raft.map { "\($0.replica.log.committed)" } ?? ""
    case .fastCommit: return node.raft.map { Self.fastCommit(of: $0.replica, isFast: isFast) } ?? ""
    case .applied: return hasApplication ? "\(node.application.appliedIndex)" : ""
    case .voters: return node.isAlive ? Self.voters(in: node.confState) : ""
    case .timer: return node.raft.map { Self.timer(of: $0.replica) } ?? ""
    case .nextIndex: return Self.peers(of: node) { "\($0.next)" }
    case .matchIndex: return Self.peers(of: node) { "\($0.match)" }
    case .progress: return Self.peers(of: node, Self.obstacle)
    case .fastTrack:
      guard isFast, node.raft?.role == .leader else { return "" }
      return node.raft?.fastStatus.closedReason.map { "closed: \($0.words)" } ?? ""
    case .proposing:
      return (node.raft?.fastStatus.pending ?? []).map { "index \($0.index) attempt \($0.attempt)" }.joined(separator: ", ")
    case .unwritten: return node.waitingWrites.indices.map { node.news(inWrite: $0).text }.joined(separator: "; ")
    case .stopped: return node.raft?.replica.haltReason.map { "\($0)" } ?? ""
    case .store: return hasApplication ? node.application.pairs.map { "\($0.key)=\($0.value)" }.joined(separator: ", ") : ""
    case .term: return "\(node.disk.hardState.term)"
    case .vote: return node.disk.hardState.vote.map(nodeName) ?? "nobody"
    case .log: return Self.logEnd(on: node.disk)
    case .selfApproved: return isFast ? Self.slots(on: node.disk) : ""
    case .savedCommit: return "\(node.disk.hardState.commit)"
    case .snapshot: return node.disk.snapshot().index > 0 ? "to index \(node.disk.snapshot().index)" : ""
    }
  }

  /// Whether two states prove that the field kept its value all the way from one to the other.
  func isConstant(at id: NodeID, from start: Cluster, to end: Cluster) -> Bool {
    guard start.settings.mutants.isEmpty, !start.settings.isRecorded else { return false }
    guard let before = start.node(id), let after = end.node(id), let raft = after.raft else { return false }
    guard before.startCount == after.startCount, before.currentTerm == after.currentTerm else { return false }
    guard before.disk.hardState.term == after.disk.hardState.term else { return false }
    let neverReturns =
      switch self {
      case .term, .vote, .commitIndex, .savedCommit, .applied, .snapshot: true
      // A pre-candidate can become a follower again in the same term.
      case .role: raft.role == .leader || !raft.replica.config.preVote
      default: false
      }
    return neverReturns && text(at: id, in: start) == text(at: id, in: end)
  }

  private static func name(of role: Role) -> String {
    switch role {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }

  private static func fastCommit(of replica: Replica, isFast: Bool) -> String {
    let index = replica.log.fast
    if index > 0 && index == replica.directCommit.index { return "\(index) (direct)" }
    return isFast ? "\(index)" : ""
  }

  private static func voters(in members: ConfState) -> String {
    let groups = [members.voters, members.votersOutgoing].filter { !$0.isEmpty }
    return groups.map { $0.map(nodeName).joined(separator: " ") }.joined(separator: " and old ")
  }

  private static func timer(of replica: Replica) -> String {
    replica.role == .leader ? "" : counted(max(Int(replica.randomizedElectionTimeout) - Int(replica.electionElapsed), 0), "tick") + " left"
  }

  private static func peers(of node: SimulatedNode, _ text: (PeerProgress) -> String?) -> String {
    guard let raft = node.raft, raft.role == .leader else { return "" }
    let tracker = raft.replica.tracker
    let peers = (tracker.voterNodes + tracker.learnerNodes).sorted().filter { $0 != node.id }
    return peers.compactMap { peer in tracker.progress[peer].flatMap(text).map { "\(nodeName(peer)) \($0)" } }.joined(separator: ", ")
  }

  /// Nil while entries flow freely.
  private static func obstacle(in progress: PeerProgress) -> String? {
    switch progress.state {
    case .probe: "probe"
    case .snapshot: "snapshot at \(progress.pendingSnapshot)"
    case .replicate: progress.isPaused ? "paused with \(progress.inflights.count) in flight" : nil
    }
  }

  private static func logEnd(on disk: MemoryStorage) -> String {
    let last = disk.lastIndex()
    guard last >= disk.firstIndex(), let entry = disk.entry(at: last) else { return last == 0 ? "nothing" : "snapshot at \(last)" }
    return "\(EntryValue(entry).displayText) t\(entry.term) at \(last)"
  }

  private static func slots(on disk: MemoryStorage) -> String {
    var previous = disk.lastIndex()
    var texts: [String] = []
    for entry in disk.slots where entry.index > previous {
      let gap = entry.index > previous + 1 ? " (beyond a gap)" : ""
      texts.append("\(EntryValue(entry).displayText) at \(entry.index)" + gap)
      previous = entry.index
    }
    return texts.isEmpty ? "none" : texts.joined(separator: ", ")
  }
}
