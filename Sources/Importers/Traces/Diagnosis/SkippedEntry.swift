import Raft

/// Tells the steps that can have made a node skip an entry, by removing it from the log when it was due to be applied.
struct SkippedEntry {
  static let causes: [TraceRule] = [.truncateOnConflict, .leaderAppendOnly, .durableLog]

  private let replay: Replay
  private let node: Node
  private let index: Int
  /// The position of the apply that jumped over the entry.
  private let position: Int32

  /// Returns nil unless the finding is about a skipped entry.
  init?(_ finding: Finding, _ replay: Replay) {
    guard finding.rule == .applyInOrder, let node = finding.node, let index = finding.index else { return nil }
    guard replay.state(of: node, before: Int32(finding.step)).applied.isAbove(index) else { return nil }
    self.replay = replay
    self.node = node
    self.index = index
    position = Int32(finding.step - 1)
  }

  /// A removal did no harm if the entry was back before the node's commit index reached it, or if the node restarted afterwards.
  func includes(_ step: Findings.Step) -> Bool {
    guard Self.causes.contains(step.rule), step.node == node, step.entries?.contains(index) == true else { return false }
    let incarnation = replay.state(of: node, before: position).incarnation
    let later = replay[node].lines.drop { $0.position < step.position }
    let withoutEntry = later.prefix { $0.position <= position && replay.logs.log($0.state.log, lacks: index) }
    return withoutEntry.contains { $0.state.incarnation == incarnation && $0.state.commit.isAtLeast(index) }
  }
}
