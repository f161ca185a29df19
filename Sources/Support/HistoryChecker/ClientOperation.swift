/// A read or write of one key, with its invocation and response times.
package struct ClientOperation: Hashable, Sendable {
  package enum Action: Hashable, Sendable {
    case write(String)
    /// The value returned, or nil if the key did not exist.
    case read(String?)
  }

  package var key: String
  package var action: Action
  /// The number of the event in which the client invoked the operation.
  package var invoked: Int
  /// The event in which the client received the response. If nil, the operation may have taken effect at any time after its invocation, or
  /// never.
  package var answered: Int?

  package init(key: String, action: Action, invoked: Int, answered: Int?) {
    self.key = key
    self.action = action
    self.invoked = invoked
    self.answered = answered
  }
}

extension ClientOperation.Action {
  package var isWrite: Bool {
    if case .write = self { return true }
    return false
  }
}
