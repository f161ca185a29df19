import CNcurses
import TerminalUI

/// Reads terminal input without using ncurses' key decoding. ncurses recognizes only the escape sequences listed in terminfo, and would
/// split any other sequence into stray keystrokes.
struct TerminalInput {
  private var decoder: InputDecoder
  private var piece = [UInt8](repeating: 0, count: 64 * 1024)
  /// When the decoder began to wait. The caller's work between its own waits counts too.
  private var waitStart: ContinuousClock.Instant = .now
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
    waitStart = .now
    decoder.feed(piece.prefix(count))
  }

  /// How much longer to wait for the rest of an incomplete sequence. See ``InputDecoder/timeoutMilliseconds``.
  var remainingMilliseconds: Int? {
    decoder.timeoutMilliseconds.map { max($0 - Int((ContinuousClock.now - waitStart) / .milliseconds(1)), 0) }
  }

  /// Times out an incomplete sequence, and returns whether it did. Call it only if no input is waiting.
  mutating func endSequenceIfOverdue() -> Bool {
    guard remainingMilliseconds == 0 else { return false }
    decoder.handleTimeout()
    waitStart = .now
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
