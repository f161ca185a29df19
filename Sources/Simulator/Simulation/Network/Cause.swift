/// Links an event to the client request that led to it, and counts the message delays since that request.
struct Cause: Hashable, Sendable {
  var request: RequestID?
  var delay: Int
  /// How the screen numbers the messages that the event sends, unless a request waits for them.
  var count: InFlightMessage.Count = .unnumbered

  /// The cause to use for an input that no message triggered. It has no client request and a delay of zero.
  static let input = Cause(request: nil, delay: 0, count: .sinceInput)
}

extension Cause {
  init(delivering item: InFlightMessage) {
    self.init(request: item.request, delay: item.delay, count: item.count == .sinceInput ? .sinceInput : .unnumbered)
  }
}
