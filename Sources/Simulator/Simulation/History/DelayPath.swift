import Raft

/// What a client waited for: the messages that followed one another from its request to a later event, and the timers between them.
package struct DelayPath: Hashable, Sendable {
  package struct Step: Hashable, Sendable {
    /// Nil for a timer.
    package let message: MessageKind?
    package let isRejection: Bool
    package let event: Int
    /// When the message arrived or the timer fired, in microseconds.
    package let time: UInt64
    /// When the message set out. For a timer, and for a message that was held up, the same as the arrival.
    package let startEvent: Int
    package let startTime: UInt64
  }

  package var steps: [Step] = []

  /// The number of message delays.
  package var count: Int { steps.count { $0.message != nil } }

  package var hasTimer: Bool { steps.contains { $0.message == nil } }

  /// This path, unless it has fewer delays than the client has already waited for. That happens when
  /// an old message arrives late, and it then stands for the last of those delays.
  func notShorter(than counted: DelayPath) -> DelayPath {
    guard count < counted.count else { return self }
    guard let last = steps.last, let replaced = counted.steps.last else { return counted }
    guard last.message != nil, replaced.message != nil, last.event > replaced.event else { return counted }
    return DelayPath(steps: counted.steps.dropLast() + [last])
  }
}

extension DelayPath.Step {
  init(delivering item: InFlightMessage, in record: EventRecord) {
    let isOnTime = record.time <= item.dueAt
    self.init(
      message: item.message.kind, isRejection: item.message.reject, event: record.number, time: record.time,
      startEvent: isOnTime ? item.sentByEvent : record.number, startTime: isOnTime ? item.sentAt : record.time)
  }

  init(timerIn record: EventRecord) {
    self.init(message: nil, isRejection: false, event: record.number, time: record.time, startEvent: record.number, startTime: record.time)
  }
}

/// The delays that a request has waited for so far. Their number decreases only if votes overtake a longer chain.
struct CountedDelays: Sendable {
  /// The event that made the request.
  let start: Int
  var path = DelayPath()
}
