/// An error with a one-line message.
struct NodeError: Error, CustomStringConvertible {
  /// The exit status of a node whose data is damaged or lost (`EX_DATAERR`). Restarting it does not help.
  static let dataLossStatus: Int32 = 65

  let description: String

  init(_ description: String) { self.description = description }
}
