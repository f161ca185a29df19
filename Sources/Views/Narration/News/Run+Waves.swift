import Raft
import Runs
import Simulation

extension Run {
  package enum WaveOutcome: Sendable {
    /// The events are those that single steps would have made.
    case inOrder
    case reordered
    /// Nothing is in flight, and no timer leads to a change.
    case standstill
  }

  /// How far to simulate in search of a timer that matters: several election timeouts of a large cluster.
  private static let eventCountToTimerMax: Int = 1000

  /// Delivers one wave of messages. If those in flight would change nothing, lets time pass until a timer leads to a change.
  package mutating func simulateWave() -> WaveOutcome {
    let start = cursor
    let waveStart = Waves(around: self, looksAhead: false).currentStart
    finishWrites()
    let hasMessages = nextMessage(sentUpTo: .max, includingHeartbeats: false) != nil
    guard hasMessages || cursor == start else { return .inOrder }
    let idleCount = eventCountToNextTimer
    if idleCount == nil && !hasMessages { return .standstill }
    if let idleCount, idleCount > 0 {
      for _ in 0..<idleCount { apply(nextStepInput()) }
      return .inOrder
    }
    // The rest of a wave that was begun message by message comes first.
    let isUnderWay = nextMessage(sentUpTo: waveStart, includingHeartbeats: false) != nil
    return deliver(sentUpTo: isUnderWay ? waveStart : cursor) ? .inOrder : .reordered
  }

  private func nextMessage(sentUpTo event: Int, includingHeartbeats: Bool) -> MessageNumber? {
    let network = cluster.network
    var isOvertaken = false
    for item in network.messages where network.status(of: item) == .inFlight {
      if item.sentByEvent > event {
        isOvertaken = isOvertaken || !item.isHeartbeat
      } else if includingHeartbeats || !item.isHeartbeat {
        // Waiting for a slow link would hold up the next wave, and its clients would be charged for that time.
        return isOvertaken && cluster.isSlowed(item.link) ? nil : item.number
      }
    }
    return nil
  }

  /// Returns whether the messages were the next ones in the queue anyway. A violation ends the wave.
  private mutating func deliver(sentUpTo event: Int) -> Bool {
    var isInOrder = true
    let violationCount = cluster.violations.count
    while cluster.violations.count == violationCount, let number = nextMessage(sentUpTo: event, includingHeartbeats: true) {
      if nextStepInput() != .deliver(number) { isInOrder = false }
      apply(.deliver(number))
      finishWrites()
    }
    return isInOrder
  }

  /// A write takes no message delay.
  private mutating func finishWrites() {
    while case .persist = nextStepInput() { apply(nextStepInput()) }
  }

  /// The number of events up to the last tick before the next change: 0 if the messages in flight lead to it, and nil if none is in sight.
  private var eventCountToNextTimer: Int? {
    var ahead = cluster
    var lastTick = 0
    for count in 1...Self.eventCountToTimerMax {
      let record = ahead.apply(ahead.nextStepInput)
      if record.isTick { lastTick = count }
      if record.hasEffect { return lastTick }
    }
    return nil
  }
}
