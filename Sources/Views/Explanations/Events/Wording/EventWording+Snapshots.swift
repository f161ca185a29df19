import Raft
import Simulation

extension EventWording {
  func logReplaced(_ node: NodeID, _ position: EntryPosition) -> Line {
    var text: String = "replaces its log with the snapshot at \(logPosition(position))"
    for case .discarded(_, let entries) in claims.details { text += " and discards \(valuesAt(entries)), which it had not committed" }
    return line(node, text, .leaderApproved, .snapshots)
  }

  func logKept(_ node: NodeID, _ position: EntryPosition) -> Line {
    let text: String = "keeps its log: it already has every entry in the snapshot at \(logPosition(position))"
    return line(node, text, .leaderApproved, .snapshots)
  }

  func snapshotSent(_ node: NodeID, _ to: NodeID, _ position: EntryPosition) -> Line {
    let text: String = "sends \(nodeName(to)) the snapshot at \(logPosition(position)) in place of entries that it has compacted"
    return line(node, text, .neutral, .snapshots)
  }

  func snapshotWithheld(_ node: NodeID, _ to: NodeID, _ position: EntryPosition) -> Line {
    let text: String = "needs a newer snapshot, because the one at index \(position.index) does not list \(nodeName(to)) as a member"
    return line(node, text, .refused)
  }

  func snapshotRetaken(_ node: NodeID, _ index: LogIndex, _ cause: SnapshotCause) -> Line {
    let reason: String = cause == .members ? "the membership has changed" : "a node has joined since the last snapshot"
    return line(node, "takes a new snapshot at index \(index), because \(reason)")
      .because("A new node may need a snapshot to catch up, and may reject one that does not list it as a member.")
  }

  func snapshotReported(_ node: NodeID, _ to: NodeID, _ succeeded: Bool) -> Line {
    // The sender treats even a delivered snapshot as failed if the receiver's reply cannot reach the sender.
    let text: String =
      !succeeded && message?.kind == .snapshot
      ? "gets no confirmation of its snapshot from \(nodeName(to)) and treats the transfer as failed"
      : "learns that its snapshot \(succeeded ? "has reached" : "did not reach") \(nodeName(to))"
    return line(node, text, .neutral, .flowControl)
  }
}
