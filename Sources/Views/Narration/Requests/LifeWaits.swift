import Explanations
import Raft
import Runs
import Simulation

extension RequestLife {
  /// Words the waits, and lists each under one of the steps.
  mutating func list(_ found: [RequestWait], of run: Run) {
    var start: UInt64 = 0
    waits = []
    let ordinaryMax = found.filter { $0.cause.isOrdinary }.map { $0.microseconds }.max() ?? 0
    let minorMax = max(ordinaryMax, found.promptElectionMicroseconds)
    for wait in found {
      // A step of several nodes is dated by the last of them, when the first replies are already in flight.
      let event = wait.events.upperBound - 1
      let middle = start + wait.microseconds / 2
      let step = steps.lastIndex { $0.event <= event && $0.microseconds <= middle } ?? 0
      waits.append(
        Wait(
          step: step, events: wait.events, microseconds: wait.microseconds, cause: run.words(for: wait), isTravel: wait.cause.isTravel,
          isNotable: wait.microseconds > minorMax))
      start += wait.microseconds
    }
  }
}

extension Run {
  fileprivate func words(for wait: RequestWait) -> String {
    switch wait.cause {
    // A leader that was already cut off may have crashed without any effect, so this is no "because".
    case .noLeader: wait.cause.fact + (leadersEnd(upTo: wait.events.lowerBound).map { " after " + $0 } ?? "")
    default: wait.cause.fact
    }
  }

  /// What ended the last leadership, such as `S1 crashed`.
  private func leadersEnd(upTo event: Int) -> String? {
    var leader: NodeID?
    var end: String?
    for milestone in milestones(in: 1...event) {
      switch milestone.development {
      case .elected(let node, _):
        leader = node
        end = nil
      case .crashed(let node) where node == leader: end = end ?? "\(nodeName(node)) crashed"
      case .steppedDown(let node, _, _) where node == leader: end = "\(nodeName(node)) stepped down"
      default: break
      }
    }
    return end
  }
}
