/// The clients' requests and responses in a run, as plain values. The times are logical: only their order is meaningful.
public struct ClientHistoryView: Hashable, Sendable {
  public struct Operation: Hashable, Sendable {
    public var client: String
    /// A description of the operation, such as `put x=1` or `get x→1`.
    public var text: String
    public var start: Int
    /// The time of the response, or nil if the client never got one.
    public var end: Int?
    /// Whether this operation belongs to the smallest set of operations that cannot be linearized.
    public var isCulprit: Bool = false

    public init(client: String, text: String, start: Int, end: Int?) {
      self.client = client
      self.text = text
      self.start = start
      self.end = end
    }
  }

  /// The operations, ordered by invocation time.
  public var operations: [Operation] = []
  /// Crashes, restarts and elections, in order.
  public var marks: [SequenceNote] = []
  /// A sentence that says whether the history is linearizable.
  public var verdict: String = ""

  public init() {}
}
