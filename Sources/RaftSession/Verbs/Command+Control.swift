import Raft
import RaftSimulation

/// The commands that control leadership and advance time.
extension Command {
  static let control: [any Verb] = [campaign, transfer, forgetLeader, tick, step, play, settle, fast]

  package static let campaign = InputVerb(
    "campaign", .node, help: "starts an election at the node", codes: 18, input: Input.campaign
  ) { if case .campaign(let node) = $0 { node } else { nil } }

  package static let transfer = InputVerb(
    "transfer", .node(.successor), .recipient("from"), help: "asks the current or a named leader to transfer leadership to the node",
    codes: 19, 41,
    input: { node, leader in leader.map { Input.transferFrom($0, to: node) } ?? Input.transfer(to: node) },
    held: { input in
      switch input {
      case .transfer(let node): (node, nil)
      case .transferFrom(let leader, let node): (node, leader)
      default: nil
      }
    })

  package static let forgetLeader = InputVerb(
    "forget-leader", .node, help: "makes the node forget its leader", codes: 20, input: Input.forgetLeader
  ) { if case .forgetLeader(let node) = $0 { node } else { nil } }

  package static let tick = InputVerb(
    "tick", .count, .atNode, help: "advances every clock, or one node's, by a tick", codes: 12, isSpontaneous: true, input: { .tick($1) },
    held: { if case .tick(let node) = $0 { ((), node) } else { nil } })

  package static let step = RunVerb(
    "step", .count, .atNode,
    help: "delivers the oldest message, or the oldest one for the given node. If there is none, the clocks tick",
    operation: { (run: inout Run, count: Int, node: NodeSelector?) throws(CommandFailure) in
      try run.step(count, at: node)
      return nil
    })

  package static let play = RunVerb(
    "play", .count, .until,
    help: "runs events in order of simulated time, stopping after COUNT events or when the given condition is true",
    operation: { (run: inout Run, count: Int, claim: Expectation?) throws(CommandFailure) in
      guard let claim else {
        for _ in 0..<count { run.playForward() }
        return nil
      }
      return try run.play(until: claim, eventCountMax: count == 1 ? Run.eventsUntilMax : count)
    })

  package static let settle = RunVerb(
    "settle", help: "delivers messages and advances the clocks until the cluster is idle",
    operation: { (run: inout Run) throws(CommandFailure) in try run.settle() })

  package static let fast = InputVerb(
    "fast", .onOff, help: "turns the fast track on or off for new proposals", codes: 21, 22, isForOneRun: true, input: Input.fastProposals
  ) { if case .fastProposals(let isOn) = $0 { isOn } else { nil } }
}

extension Command {
  static let claims: [any Verb] = [expect]

  package static let expect = RunVerb(
    "expect", .claim, help: "checks that the given condition is true now, and fails if it is not",
    operation: { (run: inout Run, claim: Expectation) throws(CommandFailure) in
      switch run.check(claim) {
      case .holds(let seen): return seen
      case .fails(let seen): throw CommandFailure(.expectation, "expected \(claim), but \(seen)")
      }
    })
}

extension Command {
  static let recordings: [any Verb] = [recorded]

  package static let recorded = InputVerb(
    "recorded", .step, help: "replays an event recorded on a real node. This command appears only in saved recordings", codes: 57,
    isForOneRun: true, isSpontaneous: true, input: Input.recorded
  ) { if case .recorded(let step) = $0 { step } else { nil } }
}
