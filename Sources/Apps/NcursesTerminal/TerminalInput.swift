import CNcurses
import TerminalUI

/// Reads terminal input without using ncurses' key decoding. ncurses recognizes only the escape sequences listed in terminfo, and would
/// split any other sequence into stray keystrokes.
struct TerminalInput {
  private var decoder: InputDecoder
  private var piece = [UInt8](repeating: 0, count: 64 * 1024)
  /// The time since input last arrived.
  private var waitedMilliseconds = 0
  /// The most recently reported screen size.
  private var size: Size

  /// Creates the reader. The ncurses screen must already be open.
  init() {
    decoder = InputDecoder(ownSequences: Self.ownSequences())
    size = Terminal.screenSize()
  }

  /// Returns the next available event without blocking.
  mutating func next() -> KeyEvent? {
    let now = Terminal.screenSize()
    if now != size {
      size = now
      return .resize(now)
    }
    if let key = decoder.next() { return key }
    read()
    return decoder.next()
  }

  /// Feeds any available bytes to the decoder.
  mutating func read() {
    let count = terminal_read(&piece, piece.count)
    guard count > 0 else { return }
    waitedMilliseconds = 0
    decoder.feed(piece.prefix(count))
  }

  /// How long to wait for the rest of an incomplete sequence. See ``InputDecoder/timeoutMilliseconds``.
  var timeoutMilliseconds: Int? { decoder.timeoutMilliseconds }

  /// Adds to the idle time, and times out an incomplete sequence once the limit is reached.
  /// - Returns: Whether a sequence timed out.
  mutating func advanceIdleTime(milliseconds: Int) -> Bool {
    guard let timeout = decoder.timeoutMilliseconds else { return false }
    waitedMilliseconds += milliseconds
    guard waitedMilliseconds >= timeout else { return false }
    decoder.handleTimeout()
    waitedMilliseconds = 0
    return true
  }

  mutating func expectReports() { decoder.expectReports() }

  /// The terminal's responses to queries so far.
  var reports: TerminalReports { decoder.reports }

  /// Loads key sequences from terminfo. Single-byte sequences are skipped, because they are decoded as characters.
  private static func ownSequences() -> [[UInt8]: KeyEvent] {
    let named: [(String, KeyEvent)] = [
      ("kcuu1", .up), ("kcud1", .down), ("kcub1", .left), ("kcuf1", .right), ("khome", .home), ("kend", .end), ("kpp", .pageUp),
      ("knp", .pageDown), ("kich1", .insert), ("kdch1", .delete), ("kcbt", .backTab), ("kent", .enter), ("kbs", .backspace),
    ]
    let functions = (1...20).map { ("kf\($0)", KeyEvent.function($0)) }
    var sequences: [[UInt8]: KeyEvent] = [:]
    for (name, key) in named + functions {
      var bytes = [UInt8](repeating: 0, count: 32)
      let count = terminal_key_sequence(name, &bytes, bytes.count)
      if count > 1, sequences[Array(bytes.prefix(count))] == nil { sequences[Array(bytes.prefix(count))] = key }
    }
    return sequences
  }
}
