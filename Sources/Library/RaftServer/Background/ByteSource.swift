#if RealNodes
  /// Bytes that are produced piece by piece on a background thread, so that they are never all in memory.
  public struct ByteSource: Sendable {
    /// A closure that receives each chunk of bytes in turn. It can stop the source by throwing an error.
    public typealias Sink = (ArraySlice<UInt8>) throws -> Void

    private static let chunkByteCount: Int = 1 << 20

    private let produce: @Sendable (Sink) throws -> Void

    /// - Parameter produce: passes the bytes to the sink, in pieces of any size. It may run several times, and must always give the same bytes.
    ///   During slow work that yields no bytes, it can pass empty pieces, which let the sink stop it.
    public init(_ produce: @escaping @Sendable (Sink) throws -> Void) { self.produce = produce }

    /// A source of bytes that are already in memory.
    public init(_ bytes: [UInt8]) { produce = { try $0(bytes[...]) } }

    /// Passes all pieces to `sink`.
    public func write(to sink: Sink) throws { try produce(sink) }

    /// All bytes at once.
    public func collect() throws -> [UInt8] {
      var bytes: [UInt8] = []
      try produce { bytes += $0 }
      return bytes
    }

    func prefixed(with header: [UInt8]) -> ByteSource {
      ByteSource { sink in
        try sink(header[...])
        try write(to: sink)
      }
    }

    /// Regroups the pieces into chunks of equal size. The last may be shorter.
    func forEachChunk(_ body: ([UInt8]) throws -> Void) throws {
      var chunk: [UInt8] = []
      try produce { piece in
        var rest: ArraySlice<UInt8> = piece
        while chunk.count + rest.count >= Self.chunkByteCount {
          let count: Int = Self.chunkByteCount - chunk.count
          chunk += rest.prefix(count)
          rest = rest.dropFirst(count)
          try body(chunk)
          chunk.removeAll(keepingCapacity: true)
        }
        chunk += rest
      }
      if !chunk.isEmpty { try body(chunk) }
    }
  }
#endif
