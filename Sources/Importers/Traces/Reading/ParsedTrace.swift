import Raft

/// Everything that has been read: the events in order of arrival, and their text.
struct ParsedTrace: Sendable {
  private static let chunkBytes: Int = 1 << 20

  let files: [String]
  var events: PagedArray<ParsedEvent> = PagedArray()
  var symbols = SymbolTable()
  /// The notes that a test framework printed, by their index in `events`.
  var testLines: [Int32: TestLine] = [:]
  private var chunks: [[UInt8]] = [[]]

  init(files: [String]) { self.files = files }

  mutating func store(_ text: UnsafeRawBufferPointer, file: Int, number: Int) -> SourceLine {
    if chunks[chunks.count - 1].count + text.count > Self.chunkBytes {
      chunks.append([])
      chunks[chunks.count - 1].reserveCapacity(Self.chunkBytes)
    }
    let chunk: Int = chunks.count - 1
    let start: Int = chunks[chunks.count - 1].count
    chunks[chunk].append(contentsOf: text)
    return SourceLine(file: Int32(file), number: Int32(number), chunk: Int32(chunk), start: Int32(start), end: Int32(start + text.count))
  }

  /// Formats a line's location as `file:line`.
  func place(of line: SourceLine) -> String { "\(files[Int(line.file)]):\(line.number)" }

  func text(of line: SourceLine) -> ArraySlice<UInt8> { chunks[Int(line.chunk)][Int(line.start)..<Int(line.end)] }
}
