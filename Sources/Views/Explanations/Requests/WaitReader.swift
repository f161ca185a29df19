import Raft
import Runs
import Simulation

/// A part of a request's time with one cause.
package struct RequestWait: Sendable {
  package var events: ClosedRange<Int>
  package var microseconds: UInt64
  package let cause: WaitCause
}

extension [RequestWait] {
  /// The time of the elections that began without a pause. Each of their messages is short, but a shorter wait than their sum is minor.
  package var promptElectionMicroseconds: UInt64 {
    filter { $0.cause.isElectionMessage && $0.cause.isOrdinary }.reduce(0) { $0 + $1.microseconds }
  }
}

/// Divides a request's time with hindsight: into the travel of the messages on its recorded chain, and the pauses between them.
package struct WaitReader {
  private struct Moment {
    let event: Int
    let time: UInt64
  }

  package private(set) var waits: [RequestWait] = []
  private let run: Run
  private let request: TrackedRequest
  /// The request's answer or loss, or the last event that is known.
  private let end: Int
  /// The events of its commit and its answer, as far as it has come.
  private let successes: [Int]
  /// The events in which another value took its index, or it was proposed for the next one.
  private let setbacks: [Int]
  /// Where the last wait ends.
  private var reached: Moment
  private var lastState: Cluster?

  /// - Parameter last: A state in which the request has ended, or else the last one that is known.
  package init(_ request: TrackedRequest, events: ClosedRange<Int>, startTime: UInt64, in run: Run, last: Cluster) {
    self.run = run
    self.request = request
    end = events.upperBound
    reached = Moment(event: events.lowerBound, time: startTime)
    let position = request.position(in: last)
    let record = position.map { last.requestHistory.records[$0] }
    let answer = record?.answer
    let commitEvent = request.isCommitted ? last.commits[request.index]?.event : nil
    successes = [commitEvent, answer?.event].compactMap { $0 }
    let retries = record?.fallBacks.filter { $0.lostIndex != nil } ?? []
    let indexes = retries.compactMap { $0.lostIndex } + [request.index]
    setbacks = retries.map { $0.event } + indexes.compactMap { last.commits[$0]?.event }
    for step in position.map(last.requestHistory.chain)?.steps ?? [] where step.event > reached.event && step.event <= end {
      if step.startTime > reached.time { addPauses(until: step.startEvent) }
      guard let kind = step.message else { continue }
      let travel = WaitCause.messages(kind, to: [], isOnSlowLinks: isOnSlowLink(step))
      // A leader may have crashed in the same instant, before the message set out.
      if travel.isElectionMessage { reached = Moment(event: max(reached.event, step.startEvent), time: reached.time) }
      add(waitForElection(continuedBy: travel) ?? travel, until: Moment(event: step.event, time: step.time))
    }
    if answer?.time != reached.time { addPauses(until: end) }
  }

  /// The wait for an election lasts until the votes are counted.
  private func waitForElection(continuedBy next: WaitCause) -> WaitCause? {
    guard next.isElectionMessage, let cause = waits.last?.cause else { return nil }
    return cause.needsElection || cause == .election ? cause : nil
  }

  private mutating func isOnSlowLink(_ step: DelayPath.Step) -> Bool {
    let usual = run.settings.latencyMicroseconds + run.settings.jitterMicroseconds
    guard step.time - step.startTime > usual, case .deliver(let number)? = run.input(of: step.event) else { return false }
    let state = state(after: step.event - 1)
    return state.network.message(number).map { state.isSlowed($0.link) } == true
  }

  /// A fault, a repair, a change of leader or members, a setback and the commit each begin a new wait.
  private mutating func addPauses(until last: Int) {
    guard reached.event < last else { return }
    let events = reached.event + 1...last
    let changes = run.milestones(in: events).filter { $0.development.changesQuorum }.map { $0.event }
    let turns = Set(changes + setbacks + successes + [last])
    for event in events where turns.contains(event) || isIntervention(event) { addPause(until: event) }
  }

  private func isIntervention(_ event: Int) -> Bool {
    switch run.input(of: event) {
    case .deliver?, .tick?, .persist?, .propose?, .put?, .read?, nil: false
    default: true
    }
  }

  /// The cause is read just before the pause ends. If messages are under way by then, the time before they set out is a pause of its own.
  private mutating func addPause(until last: Int) {
    var parts: [(cause: WaitCause, end: Moment)] = []
    var next: Int? = last
    while let event = next, let input = run.input(of: event) {
      let state = state(after: event - 1)
      let moment = Moment(event: event, time: state.time(after: input))
      guard moment.time > reached.time else { break }
      let present = request.found(in: state)
      var finder = StatusFinder(state)
      // Without a success, the run cannot show whether the cause was the real blocker.
      let hasHindsight = successes.contains { $0 >= event }
      let cause = hasHindsight ? finder.presentCause(of: present) : finder.triedCause(of: present)
      let commitsElsewhere = hasHindsight && finder.commitsElsewhere(present, despite: cause)
      let seen = withHindsight(cause, at: event, commitsElsewhere: commitsElsewhere)
      let isFlight = seen.isTimer && !ticksBeforeSuccess(after: event)
      parts.append((isFlight ? .otherTraffic : seen, moment))
      next = cause.isTravel ? start(of: cause, in: state) : nil
    }
    for part in parts.reversed() { add(waitForElection(continuedBy: part.cause) ?? part.cause, until: part.end) }
    reached = Moment(event: last, time: reached.time)
  }

  /// Whether any timer can have fired between an event and the request's next success, if it has one.
  private func ticksBeforeSuccess(after event: Int) -> Bool {
    guard let success = successes.first(where: { $0 >= event }) else { return true }
    return (event...success).contains { if case .tick? = run.input(of: $0) { true } else { false } }
  }

  /// The event that sent the messages, or the last tick if that is later. Nil if neither is within the pause.
  private func start(of travel: WaitCause, in state: Cluster) -> Int? {
    let sending = state.network.messages.filter { travel.names($0, in: state) }.map { $0.sentByEvent }.min()
    return (reached.event + 1..<state.eventCount + 1).last { $0 == sending || run.input(of: $0) == .tick(nil) }
  }

  /// A fault that nobody repaired, and a leader that never came, did not keep the request from its next success.
  private func withHindsight(_ cause: WaitCause, at event: Int, commitsElsewhere: Bool) -> WaitCause {
    let success = successes.first { $0 >= event }
    let rest = event...max(success ?? end, event)
    let hasElection = run.milestones(in: rest).contains { if case .elected = $0.development { true } else { false } }
    let hasEndedByItself = success != nil && !rest.contains(where: isIntervention)
    switch cause {
    case .obstructed where commitsElsewhere && hasElection: return .election
    case .obstructed where hasEndedByItself: return hasElection ? .election : .timer
    case .successor(let leader, let isCutOff) where !hasElection && !hasEndedByItself:
      return .obstructed(Obstruction(need: .takeover(from: leader, isCutOff: isCutOff), faults: [], hub: leader))
    case .staleLeader(let leader, hasSuccessor: false) where !hasElection && success == nil:
      return .obstructed(Obstruction(need: .takeover(from: leader, isCutOff: false), faults: [], hub: leader))
    default: return cause.needsElection && success != nil && !hasElection ? .timer : cause
    }
  }

  private mutating func add(_ cause: WaitCause, until moment: Moment) {
    if cause == .noLeader && moment.time > reached.time { takeBackElectionMessages() }
    if case .obstructed = cause, moment.time > reached.time { takeBackTravel(during: cause) }
    let microseconds = moment.time - min(reached.time, moment.time)
    let start = reached.event
    reached = Moment(event: moment.event, time: reached.time + microseconds)
    guard microseconds > 0 else { return }
    // Messages that were sent in vain do not interrupt a wait.
    guard let last = waits.lastIndex(where: { !$0.cause.isTravel }), waits[last].cause == cause else {
      return waits.append(RequestWait(events: start...moment.event, microseconds: microseconds, cause: cause))
    }
    waits[last].microseconds = waits[last...].reduce(microseconds) { $0 + $1.microseconds }
    waits[last].events = waits[last].events.lowerBound...moment.event
    waits.removeSubrange((last + 1)...)
  }

  /// The wait for an election includes its messages from before the pause.
  private mutating func takeBackElectionMessages() {
    while let wait = waits.last, wait.cause.isElectionMessage {
      guard state(after: wait.events.lowerBound).leader == nil else { return }
      takeBackLastWait()
    }
  }

  /// A chain can lead through a rival's messages, which travel while the request is already held up by the same faults.
  private mutating func takeBackTravel(during obstructed: WaitCause) {
    while let wait = waits.last, wait.cause.isTravel {
      let beforeArrival = state(after: wait.events.upperBound - 1)
      var finder = StatusFinder(beforeArrival)
      let earlier = finder.presentCause(of: request.found(in: beforeArrival))
      // The shortest wording names only the faults.
      guard earlier.wordings.last == obstructed.wordings.last else { return }
      takeBackLastWait()
      // The part of the trip before the fault stays travel.
      if let fault = wait.events.last(where: isIntervention) {
        return add(wait.cause, until: Moment(event: fault, time: state(after: fault).time))
      }
    }
  }

  private mutating func takeBackLastWait() {
    let wait = waits.removeLast()
    reached = Moment(event: wait.events.lowerBound, time: reached.time - wait.microseconds)
  }

  /// Goes on from the last state if that saves events.
  private mutating func state(after event: Int) -> Cluster {
    var state = run.checkpoint(upTo: event)
    if let lastState, (state.eventCount...event).contains(lastState.eventCount) { state = lastState }
    while state.eventCount < event, let input = run.input(of: state.eventCount + 1) { state.apply(input) }
    lastState = state
    return state
  }
}

extension WaitCause {
  fileprivate var isTimer: Bool {
    switch self {
    case .timer, .resend: true
    default: false
    }
  }

  fileprivate var isElectionMessage: Bool {
    guard case .messages(let kind, _, _) = self else { return false }
    return [.preVote, .preVoteResponse, .vote, .voteResponse].contains(kind)
  }

  fileprivate func names(_ item: InFlightMessage, in cluster: Cluster) -> Bool {
    guard cluster.network.status(of: item) == .inFlight else { return false }
    switch self {
    case .messages(let kind, let receivers, let isOnSlowLinks):
      return item.message.kind == kind && receivers.contains(item.link.to) && cluster.isSlowed(item.link) == isOnSlowLinks
    default: return false
    }
  }
}

extension Development {
  fileprivate var changesQuorum: Bool {
    switch self {
    case .elected, .steppedDown, .crashed, .membershipChanged: true
    default: false
    }
  }
}

extension Run {
  /// The longest wait in the life of a request up to its commit or its answer, unless that is for messages.
  /// Its time includes the other waits for the same thing, such as for a majority before and after the leader steps down.
  package func longestPause(of record: RequestRecord, until stage: RequestRecord.Stage) -> RequestWait? {
    let delays = stage.path.steps.map { $0.time - $0.startTime }
    let isMostlyTravel = stage.time - record.time <= delays.reduce(delays.max() ?? 0, +)
    // The messages of an election count toward the wait for it.
    let hasElection = stage.path.steps.contains { $0.message == .vote || $0.message == .voteResponse }
    // A rival's messages count toward a wait behind a fault.
    let hasRepair = faultsAndRepairs(in: record.event...stage.event).contains { $0.kind == .heal }
    let mayHavePause = !isMostlyTravel || stage.path.hasTimer || hasElection || hasRepair
    guard mayHavePause else { return nil }
    // Without a fault or an election, only a collision can hold it up. Its record says that, and a load has too many to replay.
    let isDisturbed = record.hasMetElection || faultsAndRepairs(in: 1...stage.event).contains { $0.kind == .fault }
    guard isDisturbed else { return nil }
    let reader = WaitReader(TrackedRequest(record), events: record.event...stage.event, startTime: record.time, in: self, last: cluster)
    guard var longest = reader.waits.max(by: { $0.microseconds < $1.microseconds }), !longest.cause.isTravel else { return nil }
    guard longest.microseconds > reader.waits.promptElectionMicroseconds else { return nil }
    let alike = reader.waits.filter { $0.cause.awaited == longest.cause.awaited }
    longest.microseconds = alike.reduce(0) { $0 + $1.microseconds }
    return longest
  }
}
