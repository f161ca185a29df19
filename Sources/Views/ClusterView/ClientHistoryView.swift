/// The clients' requests and responses in a run, as plain values. The times are logical: only their order is meaningful.
package struct ClientHistoryView: Hashable, Sendable {
  package struct Operation: Hashable, Sendable {
    package var client: String
    /// A description of the operation, such as `put x=1` or `get x→1`.
    package var text: String
    package var start: Int
    /// The time of the response, or nil if the client never got one.
    package var end: Int?
    /// Whether this operation belongs to the smallest set of operations that cannot be linearized.
    package var isCulprit: Bool = false

    package init(client: String, text: String, start: Int, end: Int?) {
      self.client = client
      self.text = text
      self.start = start
      self.end = end
    }
  }

  /// The operations, ordered by invocation time.
  package var operations: [Operation] = []
  /// Crashes, restarts and elections, in order.
  package var marks: [SequenceNote] = []
  /// A sentence that says whether the history is linearizable.
  package var verdict: String = ""

  package init() {}
}
