import Platform
import Runs
import TerminalUI
import UserFiles

/// Writes all output other than the full-screen UI. Control characters are sanitized, so that user-supplied text can't send commands to the
/// terminal.
enum Output {
  /// The character set for output. It is ASCII if `--ascii`, the configuration or the locale asks for that, and Unicode otherwise.
  static let glyphs = hasASCIIOnly ? GlyphSet.ascii : .unicode

  /// Writes one line to standard output, and throws if that fails. A line break, which a value may contain, is written as `\n`.
  static func line(_ text: String) throws {
    let parts = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    try write(parts.map { String(decoding: $0, as: UTF8.self) }.joined(separator: "\\n") + "\n")
  }

  static func write(_ text: String) throws { try send(glyphs.plain(text)) }

  /// Writes output meant for another program, in UTF-8 regardless of the locale.
  ///
  /// - Parameter isExact: Whether to keep control characters when writing to a file or pipe. They are never sent to a terminal.
  static func document(_ text: String, isExact: Bool = false) throws {
    try send(isExact && isatty(STDOUT_FILENO) == 0 ? text : PlainText.sanitized(text, isDocument: true))
  }

  private static func send(_ text: String) throws {
    if !SystemFile.write(text, to: STDOUT_FILENO) {
      throw Failure.unusable("cannot write to standard output: \(SystemError(code: errno))")
    }
  }

  /// Writes one line to standard error. Failures are ignored, since there is nowhere to report them.
  static func error(_ text: String) {
    // Keep the message on one line, even if it quotes a file name that contains line breaks.
    let line = text.split(whereSeparator: \.isNewline).joined(separator: " ")
    _ = SystemFile.write(glyphs.plain(line) + "\n", to: STDERR_FILENO)
  }

  /// Whether output is limited to ASCII. Looks for `--ascii` in the raw arguments, because some errors are printed before parsing.
  private static var hasASCIIOnly: Bool {
    let options = CommandLine.arguments.prefix { $0 != "--" }
    if options.contains("--ascii") || !localeSupportsUnicode { return true }
    return (try? Configuration.load { ProcessInfo.processInfo.environment[$0] })?.ascii == true
  }

  /// Whether the locale supports Unicode. If no locale is set, as in a container or cron job, this is true unless the output is a terminal.
  private static var localeSupportsUnicode: Bool {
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
