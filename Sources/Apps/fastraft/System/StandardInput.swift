import Platform
import UserFiles

/// Reads lines as bytes. `readLine` would replace invalid UTF-8, and so make different words equal.
struct StandardInput {
  private static let pieceBytes: Int = 1 << 16

  private var waiting: ArraySlice<UInt8> = []

  /// The next line without its line break. Nil at the end of the input.
  mutating func nextLine() throws -> [UInt8]? {
    var line: [UInt8] = []
    while true {
      if let end = waiting.firstIndex(of: UInt8(ascii: "\n")) {
        line += waiting[..<end]
        waiting = waiting[(end + 1)...]
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        return line
      }
      line += waiting
      waiting = try Self.nextPiece()
      if waiting.isEmpty { return line.isEmpty ? nil : line }
    }
  }

  private static func nextPiece() throws -> ArraySlice<UInt8> {
    var piece = [UInt8](repeating: 0, count: pieceBytes)
    while true {
      let count = read(STDIN_FILENO, &piece, pieceBytes)
      if count >= 0 { return piece[..<count] }
      // A closed standard input is an empty one.
      if errno == EBADF { return [] }
      if errno != EINTR { throw Failure.unusable("standard input: cannot be read: \(SystemError(code: errno))") }
    }
  }
}
