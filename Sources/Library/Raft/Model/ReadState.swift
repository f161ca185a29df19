/// The response to a read request. The application can serve the read once it has applied ``index`` (etcd/raft's `ReadState`).
public struct ReadState: Hashable, Sendable {
  /// The index that must be applied before serving the read.
  public var index: LogIndex
  /// The context that was passed with the request.
  public var requestContext: [UInt8]

  /// Creates a read state for the request with the given context.
  public init(index: LogIndex, requestContext: [UInt8]) {
    self.index = index
    self.requestContext = requestContext
  }
}

extension ReadState: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&index)
    archive.serialize(&requestContext)
  }
}
