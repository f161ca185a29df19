import Platform
import RaftSession
import TerminalUI

/// The program's plain output. Whatever leaves the program without a screen does it here, so that nothing in it can command a terminal.
enum Output {
  /// The characters that words are written with: ASCII where that was asked for or the locale has no more.
  static let glyphs = hasASCIIOnly ? GlyphSet.ascii : .unicode

  /// Writes a line to standard output.
  ///
  /// - Throws: ``Failure`` with status 2 when nothing more can be written there, as on a full disk.
  static func line(_ text: String) throws { try write(text + "\n") }

  /// Writes words to standard output.
  ///
  /// - Throws: ``Failure`` with status 2, as ``line(_:)`` does.
  static func write(_ text: String) throws { try send(glyphs.plain(text)) }

  /// Writes what another program reads, in UTF-8 whatever the locale. A terminal obeys nothing of that either.
  ///
  /// - Parameter isExact: Whether each character counts when it is read again. A file or a pipe then gets all of them.
  /// - Throws: ``Failure`` with status 2, as ``line(_:)`` does.
  static func document(_ text: String, isExact: Bool = false) throws {
    try send(isExact && isatty(STDOUT_FILENO) == 0 ? text : PlainText.harmless(text, isDocument: true))
  }

  private static func send(_ text: String) throws {
    if !SystemFile.write(text, to: STDOUT_FILENO) {
      throw Failure.unusable("standard output cannot be written to; expected a terminal, a pipe, or a file with room left")
    }
  }

  /// Writes a line to standard error. Where that is impossible there is nobody left to tell.
  static func error(_ text: String) {
    // What was wrong stands on one line, whatever a name in it holds.
    let line = text.split(whereSeparator: \.isNewline).joined(separator: " ")
    _ = SystemFile.write(glyphs.plain(line) + "\n", to: STDERR_FILENO)
  }

  /// `--ascii` holds for errors too, some of which are written before the arguments have been read.
  private static var hasASCIIOnly: Bool {
    let options = CommandLine.arguments.prefix { $0 != "--" }
    return options.contains("--ascii") || !localeHasMore
  }

  /// Whether the locale has more than ASCII. Where none is named at all, as in a container or a timer's job, what is written to a file or a pipe
  /// stays what it is.
  private static var localeHasMore: Bool {
    let environment = ProcessInfo.processInfo.environment
    let name = ["LC_ALL", "LC_CTYPE", "LANG"].lazy.compactMap { environment[$0] }.first { !$0.isEmpty }
    guard let name else { return isatty(STDOUT_FILENO) == 0 }
    return name != "C" && name != "POSIX"
  }
}

extension Output {
  private static let warningCountMax: Int = 20

  /// Writes warnings to standard error. They do not affect the exit status.
  static func warn(_ messages: [String]) {
    for message in messages.prefix(warningCountMax) { error("fastraft: warning: \(message)") }
    if messages.count > warningCountMax { error("fastraft: \(messages.count - warningCountMax) more warnings") }
  }

  static func warn(_ warnings: [FileWarning], in file: String) { warn(warnings.map { "\(file):\($0.line): \($0.message)" }) }
}
