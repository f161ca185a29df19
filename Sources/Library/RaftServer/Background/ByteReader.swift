#if RealNodes
  /// Reads a snapshot from front to back, without loading all of it.
  public final class ByteReader {
    /// More bytes were requested than remain.
    public struct EndOfInput: Error, CustomStringConvertible {
      /// The error in one sentence.
      public var description: String { "the snapshot is incomplete" }
    }

    private static let fetchByteCountMin: Int = 1 << 20

    private var buffer: ArraySlice<UInt8> = []
    private var unfetched: Range<Int> = 0..<0
    private let fetch: (Range<Int>) throws -> [UInt8]

    /// A reader of bytes that are already in memory.
    public init(_ bytes: [UInt8]) {
      buffer = bytes[...]
      fetch = { _ in [] }
    }

    init(count: Int, fetch: @escaping (Range<Int>) throws -> [UInt8]) {
      unfetched = 0..<count
      self.fetch = fetch
    }

    /// The number of unread bytes.
    public var remainingCount: Int { buffer.count + unfetched.count }

    /// Returns the next `count` bytes without consuming them.
    ///
    /// - Throws: ``EndOfInput``, or the disk's error.
    public func peek(_ count: Int) throws -> [UInt8] {
      guard (0...remainingCount).contains(count) else { throw EndOfInput() }
      if count > buffer.count {
        let next: Range<Int> = unfetched.prefix(max(count - buffer.count, Self.fetchByteCountMin))
        let fetched: [UInt8] = try fetch(next)
        buffer = buffer.isEmpty ? fetched[...] : (Array(buffer) + fetched)[...]
        unfetched = next.upperBound..<unfetched.upperBound
      }
      return Array(buffer.prefix(count))
    }

    /// Consumes the next `count` bytes.
    ///
    /// - Throws: ``EndOfInput``, or the disk's error.
    public func read(_ count: Int) throws -> [UInt8] {
      let bytes: [UInt8] = try peek(count)
      buffer = buffer.dropFirst(count)
      return bytes
    }
  }
#endif
