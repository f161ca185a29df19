import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// Divides a request's time among the causes that it waited for.
struct LifeWaits: Sendable {
  private var waits: [RequestLife.Wait] = []
  private var time: UInt64
  /// The node that was elected last.
  private var leader: NodeID?
  /// What ended its leadership, such as `S1 crashed`.
  private var leadersEnd: String?
  /// The wait for a new leader that is under way. It is called so only once one has been elected.
  private var succession: WaitCause?

  init(startingAt record: EventRecord, in run: Run) {
    time = record.time
    leader = record.context.newestLeader?.node
    guard let leader, record.context.summary(of: leader)?.role != .leader else { return }
    for milestone in run.milestones(in: 1...record.number) { note(milestone.development) }
  }

  /// Charges the time until an event to what the request was waiting for before it.
  mutating func pass(to record: EventRecord, waitingFor cause: WaitCause?, lastStepEvent: Int) {
    if let cause = cause.map(continuingCatchUp), record.time > time {
      let isTravel = if case .messages = cause { true } else { false }
      let events = record.number - 1...record.number
      let wait = RequestLife.Wait(step: 0, events: events, microseconds: record.time - time, cause: words(for: cause), isTravel: isTravel)
      add(wait, lastStepEvent: lastStepEvent)
    }
    switch cause {
    case .successor?: succession = cause
    case .noLeader?: break
    case .heartbeat(let leader)? where record.developments.contains(.crashed(leader)) && waits.last?.cause == cause?.fact:
      waits[waits.count - 1].cause = "the messages in flight are not enough"
    default: succession = nil
    }
    time = record.time
    for development in record.developments { note(development) }
  }

  /// A catch-up lasts until its last append arrives.
  private func continuingCatchUp(_ cause: WaitCause) -> WaitCause {
    guard case .messages(.append, let receivers, _, false) = cause else { return cause }
    let catchUp = WaitCause.catchUp(receivers)
    return waits.last?.cause == catchUp.fact ? catchUp : cause
  }

  func listed(under steps: [RequestLife.Step]) -> [RequestLife.Wait] {
    var start: UInt64 = 0
    var listed: [RequestLife.Wait] = []
    for var wait in waits {
      // A step of several nodes is dated by the last of them, when the first replies are already in flight.
      let event = wait.isTravel ? wait.events.upperBound - 1 : wait.events.lowerBound
      let middle = start + wait.microseconds / 2
      wait.step = steps.lastIndex { $0.event <= event && $0.microseconds <= middle } ?? 0
      listed.append(wait)
      start += wait.microseconds
    }
    return listed
  }

  private mutating func add(_ wait: RequestLife.Wait, lastStepEvent: Int) {
    // Messages that were resent in vain do not interrupt a wait.
    let last = waits.lastIndex { $0.cause == wait.cause || !$0.isTravel || (wait.isTravel && $0.events.lowerBound < lastStepEvent) }
    guard let last, waits[last].cause == wait.cause else { return waits.append(wait) }
    waits[last].microseconds += waits[(last + 1)...].reduce(wait.microseconds) { $0 + $1.microseconds }
    waits[last].events = waits[last].events.lowerBound...wait.events.upperBound
    waits.removeSubrange((last + 1)...)
  }

  /// Leaves out what changes during one wait, such as the candidates and the number of messages.
  private func words(for cause: WaitCause) -> String {
    switch cause {
    case .noLeader: "there is no leader" + (leadersEnd.map { ", because " + $0 } ?? "")
    case .messages(let errand, _, _, let isOnSlowLinks): errand.travelWords + (isOnSlowLinks ? " on a slow link" : "")
    default: cause.fact
    }
  }

  private mutating func note(_ development: Development) {
    switch development {
    case .elected(let node, _):
      leader = node
      leadersEnd = nil
      guard let succession, let position = waits.lastIndex(where: { $0.cause == succession.fact }) else { return }
      waits[position].cause = succession.wordings[0]
    case .crashed(let node) where node == leader: leadersEnd = leadersEnd ?? "\(nodeName(node)) crashed"
    case .steppedDown(let node, _, _) where node == leader: leadersEnd = "\(nodeName(node)) stepped down"
    default: break
    }
  }
}

extension WaitCause.Errand {
  fileprivate var travelWords: String {
    switch self {
    case .vote, .ack, .heartbeat, .confirmation: "the \(plural(rawValue)) are in flight"
    case .forward, .proposal, .append, .readIndex, .commit: "the \(rawValue) is in flight"
    }
  }
}
