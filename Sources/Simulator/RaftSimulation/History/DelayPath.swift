import Raft

/// What a client waited for: the messages that followed one another from its request to a later event, and the timers between them.
package struct DelayPath: Hashable, Sendable {
  package struct Step: Hashable, Sendable {
    /// Nil for a timer.
    package let message: MessageKind?
    /// When the message arrived or the timer fired, in microseconds.
    package let time: UInt64
  }

  package var steps: [Step] = []

  /// The number of message delays.
  package var count: Int { steps.count { $0.message != nil } }
}
