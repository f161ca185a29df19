import Raft
import RaftSession
import RaftSimulation

/// What a node holds at an index, in words.
enum CellText {
  static func text(_ node: NodeID, _ index: LogIndex, in run: Run) -> String {
    guard case .entry(let entry)? = run.view(indexes: index...index).rows.first(where: { $0.id == node })?.cells.first else {
      return "\(nodeName(node)) holds nothing at \(index)"
    }
    let approval = entry.approval == .selfApproved ? "self-approved, " : run.settings.fastPath ? "leader-approved, " : ""
    var text = "\(nodeName(node)) holds \(entry.value.quoted) at \(index), \(approval)term \(entry.term)"
    if entry.isCommitted, let track = entry.track {
      text += ", committed" + (run.settings.fastPath ? " \(track == .fast ? "fast" : "classic") first" : "")
    }
    if entry.differsFromLeader { text += "; the leader holds something else" }
    return text
  }
}
