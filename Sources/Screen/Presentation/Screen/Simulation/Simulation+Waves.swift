import ClusterView
import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

// Stepping by message delay.
extension Simulation {
  /// How far to simulate in search of a timer that matters: several election timeouts of a large cluster.
  private static let eventCountToTimerMax: Int = 1000

  /// Plays one wave of messages. If those in flight would change nothing, lets time pass until a timer leads to a change.
  mutating func playWave() -> [ScreenAction] {
    if run.isAtLiveHead { return Self.waitingForCluster }
    let start = run.cursor
    guard run.isAtHead || isBeforeUndoneAction else {
      let end = Waves(around: run, looksAhead: true).ends.first { $0 > start } ?? run.eventCount
      run.seek(to: end)
      return [.clearNotice] + ScreenAction.stopping(at: run.violation(after: start))
    }
    let waveStart = Waves(around: run, looksAhead: false).currentStart
    var isInOrder = true
    finishWrites()
    let hasMessages = nextMessage(sentUpTo: .max, includingHeartbeats: false) != nil
    if hasMessages || run.cursor == start {
      let eventCount = eventCountToNextTimer
      if eventCount == nil && !hasMessages { return [.inform(standstillText)] }
      if let eventCount, eventCount > 0 {
        for _ in 0..<eventCount { run.apply(run.nextStepInput()) }
      } else {
        // The rest of a wave that was begun message by message comes first.
        let isUnderWay = nextMessage(sentUpTo: waveStart, includingHeartbeats: false) != nil
        isInOrder = deliver(sentUpTo: isUnderWay ? waveStart : run.cursor)
      }
    }
    let feedback: ScreenAction = isInOrder ? .echo(":step \(run.cursor - start)") : .clearNotice
    return [feedback] + ScreenAction.stopping(at: run.violation(after: start))
  }

  /// Whether replaying the next event would bring back what undo has just taken away.
  private var isBeforeUndoneAction: Bool {
    let next = history.entry(containing: run.cursor + 1, in: run)
    return next.start == run.cursor && next.end == undone.last
  }

  mutating func goBackOneWave() -> [ScreenAction] {
    run.seek(to: Waves(around: run, looksAhead: true).end(before: run.cursor))
    return [.clearNotice]
  }

  /// The main news of the step that ends at the cursor.
  var waveHeadline: Headline? {
    guard let record = run.record(of: run.cursor) else { return nil }
    if record.isTick && record.isRoutine { return Headline(.neutral, "Time passes until the leader's next heartbeat.") }
    if record.isTick || record.isUsersAction { return run.audienceHeadline(of: run.cursor) }
    let waves = Waves(around: run, looksAhead: false)
    let start = waves.end(before: run.cursor)
    if let main = run.mainEvent(after: start) { return run.audienceHeadline(of: main) }
    if let heartbeats = heartbeatHeadline(of: run.records(start + 1...run.cursor)) { return heartbeats }
    // A wave of bookkeeping keeps the headline of the last wave that had one.
    let earlier = waves.ends.reversed().lazy.compactMap { run.mainEvent(after: $0) }.first
    return (earlier ?? run.latestNews).flatMap(run.audienceHeadline)
  }

  /// Describes a wave of nothing but heartbeats or their replies, after which the last news would seem to be happening again.
  private func heartbeatHeadline(of wave: [EventRecord]) -> Headline? {
    let delivered = wave.compactMap { $0.deliveredMessage }
    guard let last = delivered.last, delivered.allSatisfy({ $0.message.kind == last.message.kind }) else { return nil }
    let purpose = last.isHeartbeat ? "" : " for the read"
    switch last.message.kind {
    case .heartbeat: return Headline(.neutral, "\(nodeName(last.sender))'s heartbeats\(purpose) arrive.")
    case .heartbeatResponse: return Headline(.neutral, "The replies to \(nodeName(last.message.to))'s heartbeats\(purpose) arrive.")
    default: return nil
    }
  }

  private func nextMessage(sentUpTo event: Int, includingHeartbeats: Bool) -> MessageNumber? {
    let network = run.cluster.network
    return network.messages.first {
      $0.sentByEvent <= event && (includingHeartbeats || !$0.isHeartbeat) && network.status(of: $0) == .inFlight
    }?.number
  }

  /// Returns whether the messages were the next ones in the queue anyway. A violation ends the wave.
  private mutating func deliver(sentUpTo event: Int) -> Bool {
    var isInOrder = true
    let violationCount = run.cluster.violations.count
    while run.cluster.violations.count == violationCount, let number = nextMessage(sentUpTo: event, includingHeartbeats: true) {
      if run.nextStepInput() != .deliver(number) { isInOrder = false }
      run.apply(.deliver(number))
      finishWrites()
    }
    return isInOrder
  }

  /// A write takes no message delay.
  private mutating func finishWrites() {
    while case .persist = run.nextStepInput() { run.apply(run.nextStepInput()) }
  }

  /// The number of events up to the last tick before the next change: 0 if the messages in flight lead to it, and nil if none is in sight.
  private var eventCountToNextTimer: Int? {
    var ahead = run.cluster
    var lastTick = 0
    for count in 1...Self.eventCountToTimerMax {
      let record = ahead.apply(ahead.nextStepInput)
      if record.isTick { lastTick = count }
      if record.isNews { return lastTick }
    }
    return nil
  }
}
