import Raft
import Simulation

/// The commands that control leadership and advance time.
extension Command {
  static let control: [Verb] = [
    campaign.verb, transfer.verb, forgetLeader.verb, tick.verb, step.verb, play.verb, wait.verb, settle.verb, fast.verb,
  ]

  package static let campaign = TypedVerb(
    "campaign", .node, help: "starts an election at the node. With \"with\", only those nodes are asked, and they reply", codes: 18,
    staging: TypedVerb<NodeSelector>.Staging(word: "with") { run, node, nodes throws(CommandFailure) in
      try run.campaign(at: node, with: nodes)
    },
    input: Input.campaign
  ) { if case .campaign(let node) = $0 { node } else { nil } }

  package static let transfer = TypedVerb(
    "transfer", Pair(.node(.successor), .recipient("from")), help: "asks the current or a named leader to transfer leadership to the node",
    codes: 19, 41,
    input: { node, leader in leader.map { Input.transferFrom($0, to: node) } ?? Input.transfer(to: node) },
    held: { input in
      switch input {
      case .transfer(let node): (node, nil)
      case .transferFrom(let leader, let node): (node, leader)
      default: nil
      }
    })

  package static let forgetLeader = TypedVerb(
    "forget-leader", .node, help: "makes the node forget its leader", codes: 20, input: Input.forgetLeader
  ) { if case .forgetLeader(let node) = $0 { node } else { nil } }

  package static let tick = TypedVerb(
    "tick", Pair(.count, .atNode), help: "advances every clock, or one node's, by a tick", codes: 12, isSpontaneous: true,
    request: { count, _ in .tick(count: count) }, input: { .tick($1) },
    held: { if case .tick(let node) = $0 { ((), node) } else { nil } })

  package static let step = TypedVerb(
    "step", Pair(.count, .atNode),
    help: "delivers the oldest message, or the oldest one for the given node. If there is none, the clocks tick",
    request: { .step(count: $0, at: $1) },
    operation: { (run: inout Run, arguments: (Int, NodeSelector?)) throws(CommandFailure) in
      try run.step(arguments.0, at: arguments.1)
      return nil
    })

  package static let play = TypedVerb(
    "play", Pair(.count, .until),
    help: "runs events in order of simulated time, stopping after COUNT events or when the given condition is true",
    request: { .play(count: $0, until: $1) },
    operation: { (run: inout Run, arguments: (Int, Expectation?)) throws(CommandFailure) in
      let (count, expectation) = arguments
      guard let expectation else {
        for _ in 0..<count {
          run.playForward()
          if run.isAtWatchHit { break }
        }
        return nil
      }
      return try run.play(until: expectation, count: count == 1 ? nil : count)
    })

  package static let wait = TypedVerb(
    "wait", WaitParameter(), help: "runs the events that are due within this much simulated time",
    request: { .wait(microseconds: $0) },
    operation: { (run: inout Run, microseconds: UInt64) throws(CommandFailure) in try run.wait(microseconds: microseconds) })

  package static let settle = TypedVerb(
    "settle", NoParameters(), help: "delivers messages and advances the clocks until the cluster is idle",
    request: { _ in .settle }, operation: { (run: inout Run, _: Void) throws(CommandFailure) in try run.settle() })

  package static let fast = TypedVerb(
    "fast", .onOff(on: "propose on the fast track", off: "propose through the leader"),
    help: "turns the fast track on or off for new proposals", codes: 21, 22, isForOneRun: true, input: Input.fastProposals
  ) { if case .fastProposals(let isOn) = $0 { isOn } else { nil } }
}

extension Command {
  static let expectations: [Verb] = [expect.verb, watch.verb]

  package static let expect = TypedVerb(
    "expect", .expectation, help: "checks that the given condition is true now, and fails if it is not", request: { .expect($0) },
    operation: { (run: inout Run, expectation: Expectation) throws(CommandFailure) in
      switch run.check(expectation) {
      case .holds(let seen): return seen
      case .fails(let seen): throw CommandFailure(.expectation, "expected \(expectation), but \(seen)")
      }
    })

  package static let watch = TypedVerb(
    "watch", WatchParameter(), help: "sets a breakpoint: playing and waiting stop whenever the given condition comes about",
    operation: { (run: inout Run, condition: Expectation?) throws(CommandFailure) in try run.performWatch(condition) })
}

extension Command {
  static let recordings: [Verb] = [recorded.verb]

  package static let recorded = TypedVerb(
    "recorded", .step, help: "replays an event recorded on a real node. This command appears only in saved recordings", codes: 57,
    isForOneRun: true, isSpontaneous: true, input: Input.recorded
  ) { if case .recorded(let step) = $0 { step } else { nil } }
}
