/// Links an event to the client request that led to it, and counts the message delays since that request.
struct Cause: Hashable, Sendable {
  var request: RequestID?
  var delay: Int

  /// The cause to use for an input that no message triggered. It has no client request and a delay of zero.
  static let input = Cause(request: nil, delay: 0)
}
