import Raft
import RaftSimulation

/// What nodes are told to do, and how time goes on.
extension Command {
  static let orders: [any Verb] = [campaign, transfer, forgetLeader, tick, step, play, settle, fast]

  package static let campaign = InputVerb(
    "campaign", .node, help: "the node starts an election", codes: 18, input: Input.campaign
  ) { if case .campaign(let node) = $0 { node } else { nil } }

  package static let transfer = InputVerb(
    "transfer", .node(.successor), .asked("from"), help: "the leader, or an older one that is named, hands its leadership over to the node",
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
    "forget-leader", .node, help: "the node forgets who leads", codes: 20, input: Input.forgetLeader
  ) { if case .forgetLeader(let node) = $0 { node } else { nil } }

  package static let tick = InputVerb(
    "tick", .count, .atNode, help: "all clocks tick, or one node's", codes: 12, happensByItself: true, input: { .tick($1) },
    held: { if case .tick(let node) = $0 { ((), node) } else { nil } })

  package static let step = RunVerb(
    "step", .count, .atNode,
    help: "the oldest deliverable message arrives, at any node or at the one that is named. If there is none, the clocks tick",
    course: { (run: inout Run, count: Int, node: NodeSelector?) throws(CommandFailure) in
      try run.step(count, at: node)
      return nil
    })

  package static let play = RunVerb(
    "play", .count, .until, help: "the next thing that is due happens, a number of times, or until a claim holds",
    course: { (run: inout Run, count: Int, claim: Expectation?) throws(CommandFailure) in
      guard let claim else {
        for _ in 0..<count { run.playForward() }
        return nil
      }
      return try run.play(until: claim, eventCountMax: count == 1 ? Run.eventsUntilMax : count)
    })

  package static let settle = RunVerb(
    "settle", help: "delivers and ticks until all is quiet",
    course: { (run: inout Run) throws(CommandFailure) in try run.settle() })

  package static let fast = InputVerb(
    "fast", .onOff, help: "new proposals may go fast, or go the classic way", codes: 21, 22, isForOneRun: true, input: Input.fastProposals
  ) { if case .fastProposals(let isOn) = $0 { isOn } else { nil } }
}
