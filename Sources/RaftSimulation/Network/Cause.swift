/// Links an event to the client request that led to it, and counts the message delays since that request.
struct Cause: Hashable, Sendable {
  var request: RequestID?
  var delay: Int

  /// The cause of an input that was not triggered by a message.
  static let input = Cause(request: nil, delay: 0)
}
