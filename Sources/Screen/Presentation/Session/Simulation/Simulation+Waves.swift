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

  private func nextMessage(sentUpTo event: Int, includingHeartbeats: Bool) -> MessageNumber? {
    let network = run.cluster.network
    var isOvertaken = false
    for item in network.messages where network.status(of: item) == .inFlight {
      if item.sentByEvent > event {
        isOvertaken = isOvertaken || !item.isHeartbeat
      } else if includingHeartbeats || !item.isHeartbeat {
        // Waiting for a slow link would hold up the next wave, and its clients would be charged for that time.
        return isOvertaken && isSlowed(Link(from: item.sender, to: item.message.to)) ? nil : item.number
      }
    }
    return nil
  }

  private func isSlowed(_ link: Link) -> Bool {
    guard let latency = run.cluster.network.ownLatencyMicroseconds(on: link) else { return false }
    return latency > run.settings.usualLatency(on: link)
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
      if record.hasEffect { return lastTick }
    }
    return nil
  }
}
