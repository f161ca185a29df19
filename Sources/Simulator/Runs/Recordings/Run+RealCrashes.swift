import Raft
import Simulation

extension RecordedStep {
  /// Why a recording ends if the user has crashed its node. Saved runs contain this text.
  package static let crashReason: String = "it was told to crash"
}

extension Run {
  /// Whether the last of a real node's recordings that ended up to `event` did so because the user crashed the node.
  package func hasCrashedRealNode(_ node: NodeID, upTo event: Int) -> Bool {
    for milestone in milestones.reversed() where milestone.event <= event && milestone.kind == .fault {
      guard case .recorded(let step)? = input(of: milestone.event), step.node == node else { continue }
      if case .ends(let reason) = step.event { return reason == RecordedStep.crashReason }
    }
    return false
  }
}
