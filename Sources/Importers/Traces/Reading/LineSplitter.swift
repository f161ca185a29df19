import TextFormats

/// Splits the bytes of one file into numbered lines. The bytes may arrive in chunks of any size.
struct LineSplitter: Sendable {
  private static let archives: [(magic: [UInt8], name: String)] = [
    ([0x1F, 0x8B], "is gzipped; unpack it with gunzip"), ([0x28, 0xB5, 0x2F], "is compressed with zstd; unpack it with unzstd"),
    ([0xFD, 0x37, 0x7A], "is compressed with xz; unpack it with unxz"), ([0x50, 0x4B, 0x03], "is a zip archive; unpack it with unzip"),
    ([0x42, 0x5A, 0x68], "is compressed with bzip2; unpack it with bunzip2"),
  ]

  /// The bytes since the last line break. At most one byte more than the line length limit is kept, which is enough to detect an overflow.
  private(set) var pending: [UInt8] = []
  /// The number of the line that `pending` belongs to.
  private(set) var number: Int = 1
  /// If the file is compressed, the end of a sentence that says so.
  private(set) var archive: String?
  private var encoding: TextEncoding?
  private var undecoded: [UInt8] = []
  private var hasLineFeeds: Bool = false
  /// The number of carriage returns since the last other byte that have been counted as line breaks.
  private var countedReturns: Int = 0

  /// Calls `take` for each line that ends in `chunk`. A line that exceeds the length limit is truncated to the limit plus one byte.
  mutating func split(_ chunk: [UInt8], _ take: (_ line: UnsafeRawBufferPointer, _ number: Int) -> Void) {
    decoded(chunk).withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in
      var start: Int = 0
      while start < bytes.count {
        var end: Int = start
        while end < bytes.count && bytes[end] != 0x0A && bytes[end] != 0x0D { end += 1 }
        pending.append(contentsOf: UnsafeRawBufferPointer(rebasing: bytes[start..<min(end, start + room)]))
        if end > start { countedReturns = 0 }
        if end < bytes.count {
          let current: Int = number
          pending.withUnsafeBytes { take($0, current) }
          count(bytes[end])
          pending.removeAll(keepingCapacity: true)
        }
        start = end + 1
      }
    }
  }

  private mutating func count(_ lineBreak: UInt8) {
    if lineBreak == 0x0A {
      number = number + 1 - countedReturns
      countedReturns = 0
      hasLineFeeds = true
    } else if !hasLineFeeds || pending.last == UInt8(ascii: "}") {
      // In a file with line feeds, any other carriage return comes from a progress bar, and editors don't count it.
      (number, countedReturns) = (number + 1, countedReturns + 1)
    }
  }

  private var room: Int { TraceLimits.lineBytes + 1 - pending.count }

  /// Converts a chunk to UTF-8 and drops any byte order mark.
  private mutating func decoded(_ chunk: [UInt8]) -> [UInt8] {
    if encoding == .utf8 { return chunk }
    undecoded += chunk
    if encoding == nil {
      guard undecoded.count >= 4 else { return [] }
      archive = Self.archives.first { undecoded.starts(with: $0.magic) }?.name
      let found = TextEncoding(ofFileStartingWith: undecoded)
      if undecoded.starts(with: found.byteOrderMark) { undecoded.removeFirst(found.byteOrderMark.count) }
      encoding = found
    }
    guard let encoding, encoding != .utf8 else {
      defer { undecoded = [] }
      return undecoded
    }
    var units: [UInt16] = encoding.codeUnits(of: undecoded)
    if let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    undecoded.removeFirst(2 * units.count)
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }
}
