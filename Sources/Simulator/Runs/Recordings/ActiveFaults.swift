import Raft
import RaftRecording
import Simulation

/// The faults that the user has injected into a live cluster and that are still active. They are tracked here because no event reveals
/// them: a paused node just goes silent.
package struct ActiveFaults: Hashable, Sendable {
  private var paused: Set<NodeID> = []
  private var stalled: Set<NodeID> = []
  private var held: Set<Link> = []
  /// The nodes that were told to crash, and whose recordings have not ended yet.
  private var crashing: Set<NodeID> = []

  package init() {}

  /// Records a command that the nodes have accepted.
  package mutating func note(_ fault: FaultCommand) {
    if case .node(let node, .crash) = fault { crashing.insert(node) }
    switch fault {
    case .node(let node, .pause): paused.insert(node)
    case .node(let node, .resume): paused.remove(node)
    case .node(let node, .stall(true)): stalled.insert(node)
    case .node(let node, .stall(false)): stalled.remove(node)
    case .node(let node, .crash), .node(let node, .restart):
      paused.remove(node)
      stalled.remove(node)
    case .links(let directions, .hold(let isHeld)):
      let links = directions.map { Link(from: $0.from, to: $0.to) }
      if isHeld { held.formUnion(links) } else { held.subtract(links) }
    case .heal: held = []
    case .node, .links: break
    }
  }

  /// Names the crash as the reason why a recording ends. A closed connection alone could also be the network's fault.
  package mutating func explaining(_ step: RecordedStep) -> RecordedStep {
    if case .begins(_, .afterGap) = step.event { crashing.remove(step.node) }
    guard case .ends = step.event, crashing.remove(step.node) != nil else { return step }
    return RecordedStep(node: step.node, time: step.time, event: .ends(RecordedStep.crashReason))
  }

  /// A short description of each fault, such as `S3 paused`.
  package var words: [String] {
    paused.sorted().map { "\(nodeName($0)) paused" } + stalled.sorted().map { "\(nodeName($0)) stalled" }
      + held.sorted().map { "\($0) held" }
  }
}
