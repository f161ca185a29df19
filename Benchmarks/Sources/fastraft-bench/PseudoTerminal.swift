import CPseudoTerminal
import Foundation

/// Redirects standard input and output to a pseudo-terminal and counts the bytes written to it.
///
/// A background thread drains the other end, as a terminal emulator would, so that writes don't block. `condition` guards the shared state.
final class PseudoTerminal: @unchecked Sendable {
  struct Failure: Error, CustomStringConvertible {
    var description: String
  }

  private let emulatorEnd: Int32
  private let outputBefore: Int32
  private let inputBefore: Int32
  private let condition = NSCondition()
  private var byteCount = 0
  private var markCount = 0
  private var marksWritten = 0

  /// Opens a pseudo-terminal of the given size. The redirection lasts until ``close()``.
  init(columns: Int, rows: Int) throws {
    var programEnd: Int32 = -1
    var emulatorEnd: Int32 = -1
    guard pseudo_terminal_open(Int32(columns), Int32(rows), &programEnd, &emulatorEnd) else {
      throw Failure(description: "cannot open a pseudo-terminal: \(String(cString: strerror(errno)))")
    }
    self.emulatorEnd = emulatorEnd
    // Flush pending output to the original destination.
    fflush(nil)
    inputBefore = dup(0)
    outputBefore = dup(1)
    dup2(programEnd, 0)
    dup2(programEnd, 1)
    Foundation.close(programEnd)
    Thread.detachNewThread { self.readAll() }
  }

  /// Returns the number of bytes written since the last call. Writes a zero byte as a marker and waits for the reader thread to see it.
  func takeByteCount() -> Int {
    var mark: UInt8 = 0
    marksWritten += 1
    while write(1, &mark, 1) != 1 {}
    condition.lock()
    defer { condition.unlock() }
    while markCount < marksWritten { condition.wait() }
    defer { byteCount = 0 }
    return byteCount
  }

  /// Restores standard input and output.
  func close() {
    dup2(inputBefore, 0)
    dup2(outputBefore, 1)
    Foundation.close(inputBefore)
    Foundation.close(outputBefore)
  }

  /// Reads the terminal's output until the last writer closes the terminal. NUL bytes are the markers written by `takeByteCount()`, and are
  /// counted separately. They are unambiguous because ncurses sends NUL bytes only to terminals that need padding.
  private func readAll() {
    var chunk = [UInt8](repeating: 0, count: 65536)
    while true {
      let length = read(emulatorEnd, &chunk, chunk.count)
      if length < 0 && errno == EINTR { continue }
      if length <= 0 { break }
      let marks = chunk[..<length].count { $0 == 0 }
      condition.lock()
      byteCount += length - marks
      markCount += marks
      condition.signal()
      condition.unlock()
    }
    Foundation.close(emulatorEnd)
  }
}
