/// The causal chain that an event belongs to: the request that started it and its length in message delays.
struct Cause: Hashable, Sendable {
  var request: RequestID?
  var delay: Int

  /// The cause of an input that was not triggered by a message.
  static let input = Cause(request: nil, delay: 0)
}
