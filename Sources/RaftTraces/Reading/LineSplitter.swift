/// Splits the bytes of one file into lines. The bytes may arrive in chunks of any size.
struct LineSplitter: Sendable {
  /// The bytes since the last line break. At most one byte more than the line length limit is kept, which is enough to detect an overflow.
  private(set) var pending: [UInt8] = []
  private var isUTF16: Bool?
  private var undecoded: [UInt8] = []

  /// Calls `take` for each line that ends in `chunk`. A line that exceeds the length limit is truncated to the limit plus one byte.
  mutating func split(_ chunk: [UInt8], _ take: (UnsafeRawBufferPointer) -> Void) {
    decoded(chunk).withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in
      var start: Int = 0
      while start < bytes.count {
        var end: Int = start
        while end < bytes.count && bytes[end] != 0x0A { end += 1 }
        pending.append(contentsOf: UnsafeRawBufferPointer(rebasing: bytes[start..<min(end, start + room)]))
        if end < bytes.count {
          pending.withUnsafeBytes(take)
          pending.removeAll(keepingCapacity: true)
        }
        start = end + 1
      }
    }
  }

  private var room: Int { TraceLimits.lineBytes + 1 - pending.count }

  /// Converts a chunk to UTF-8 and drops any byte order mark. UTF-16 is supported because PowerShell's `>` redirection writes it.
  private mutating func decoded(_ chunk: [UInt8]) -> [UInt8] {
    if isUTF16 == false { return chunk }
    undecoded += chunk
    if isUTF16 == nil {
      guard undecoded.count >= 3 else { return [] }
      isUTF16 = undecoded.starts(with: [0xFF, 0xFE])
      undecoded.removeFirst(isUTF16 == true ? 2 : undecoded.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
    }
    if isUTF16 == false {
      defer { undecoded = [] }
      return undecoded
    }
    var units: [UInt16] = (0..<undecoded.count / 2).map { UInt16(undecoded[2 * $0]) | UInt16(undecoded[2 * $0 + 1]) << 8 }
    if let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    undecoded.removeFirst(2 * units.count)
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }
}
