/// When an event began, and whether it would have come by itself.
package struct EventTiming: Hashable, Sendable {
  /// The simulated time before the event, in microseconds.
  package let start: UInt64
  /// Whether playing would have made the event.
  package private(set) var isDue: Bool = false
  /// Whether stepping would have made it.
  package private(set) var isNextStep: Bool = false
  /// Whether at most heartbeats were on their way. Always false for a delivery.
  package private(set) var followsPause: Bool = false

  package init(of input: Input, after state: Cluster) {
    start = state.time
    switch input {
    case .recorded: return
    case .deliver, .persist:
      isDue = input == state.nextDueInput
      isNextStep = isDue || input == state.nextStepInput
    case .tick(nil):
      isDue = input == state.nextDueInput
      isNextStep = isDue && input == state.nextStepInput
      followsPause = !state.hasMovingMessages
    default: followsPause = !state.hasMovingMessages
    }
  }

  package var isAutomatic: Bool { isDue || isNextStep }
}
