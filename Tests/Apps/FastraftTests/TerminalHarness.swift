import Foundation
import TestSupport

/// Drives a built program in a real terminal: a private tmux server with a minimal configuration and a shell. The program is started from
/// the shell, so job control, exit statuses and terminal modes behave as they do for a user. All waits poll a bounded number of times.
final class TerminalHarness {
  /// A failure, including the screen's contents.
  struct Failure: Error, CustomStringConvertible {
    var description: String
  }

  /// The path of tmux, or nil if it is not installed.
  static let tmux: String? = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map { "\($0)/tmux" }
    .first { FileManager.default.isExecutableFile(atPath: $0) }

  static var isAvailable: Bool { tmux != nil }

  static let skipReason = "tmux is not installed; the end-to-end tests need it"

  /// The path of a program in the tests' build directory.
  static func builtProgram(_ name: String) -> String {
    // On macOS, the tests are a bundle in that directory, and the running program is a helper from the toolchain.
    let bundle = Bundle(for: TerminalHarness.self).bundleURL
    let tests = bundle.pathExtension == "xctest" ? bundle : URL(filePath: CommandLine.arguments[0])
    return tests.deletingLastPathComponent().appending(path: name).path
  }

  /// A private directory, which is also the program's home and configuration directory.
  let directory: URL
  private static let pollsMax = 2000
  private var runs = 0
  private var looks = 0

  /// Opens a terminal with a shell in it.
  init(
    width: Int = 120, height: Int = 36, term: String = "tmux-256color", locale: String = "C.UTF-8", environment: [String: String] = [:],
    style: String = "default"
  ) throws {
    // macOS limits the path of tmux's socket to 104 bytes, and its temporary directory alone takes half of that.
    directory = URL(filePath: "/tmp/fastraft-terminal-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    let configuration =
      "set -g default-terminal \"\(term)\"\nset -g status off\nset -g set-clipboard on\nset -g escape-time 0\nset -g exit-empty on\n"
      + "set -g window-style \"\(style)\"\n"
    try configuration.write(to: file("tmux.conf"), atomically: true, encoding: .utf8)
    var variables = ["PS1": "ready> ", "LANG": locale, "LC_ALL": locale, "HOME": directory.path, "XDG_CONFIG_HOME": directory.path]
    // Some programs here crash on purpose, and the backtracer is interactive and takes half a minute.
    variables["SWIFT_BACKTRACE"] = "enable=no"
    variables["ENV"] = ""
    variables.merge(environment) { _, own in own }
    let assignments = variables.sorted { $0.key < $1.key }.map { "\($0.key)=\(Self.quoted($0.value))" }.joined(separator: " ")
    // Run in the private directory, so that files created by random input don't end up in the repository.
    try tmux(
      "-f", file("tmux.conf").path, "new-session", "-d", "-c", directory.path, "-x", "\(width)", "-y", "\(height)",
      "exec env \(assignments) sh -i")
    try wait(for: "ready>")
    try type("stty -g > \(path("modes-before")); clear; echo before-the-program")
    try wait(for: "before-the-program\nready>")
  }

  deinit { close() }

  /// Kills the terminal and its processes, and removes its directory.
  func close() {
    _ = try? tmux("kill-server")
    try? FileManager.default.removeItem(at: directory)
  }

  func clipboard() throws -> String { try tmux("show-buffer") }

  /// Returns the path of a file in the terminal's private directory.
  func file(_ name: String) -> URL { directory.appendingPathComponent(name) }

  private func path(_ name: String) -> String { Self.quoted(file(name).path) }

  private static func quoted(_ text: String) -> String { "'" + text.replacingOccurrences(of: "'", with: "'\\''") + "'" }

  @discardableResult
  private func tmux(_ arguments: String...) throws -> String {
    let environment = ProcessInfo.processInfo.environment.filter { !["TMUX", "COLORTERM", "NO_COLOR"].contains($0.key) }
    let command = Invocation(
      program: Self.tmux ?? "/usr/bin/tmux", arguments: ["-S", file("socket").path] + arguments, environment: environment)
    let result = try command.run()
    guard result.status == 0 else { throw Failure(description: "tmux \(arguments.joined(separator: " ")): \(result.errors)") }
    return result.output
  }
}

// Starting and ending programs.
extension TerminalHarness {
  /// Starts a program from the shell.
  func start(_ program: String, _ arguments: String..., environment: [String: String] = [:]) throws {
    try start(program, arguments, environment: environment)
  }

  /// Starts a program from the shell.
  func start(_ program: String, _ arguments: [String], environment: [String: String] = [:]) throws {
    runs += 1
    let assignments = environment.sorted { $0.key < $1.key }.map { "\($0.key)=\(Self.quoted($0.value)) " }.joined()
    let words = ([program] + arguments).map(Self.quoted).joined(separator: " ")
    let script = "echo 'echo $$ > \(file("pid").path); exec \"$@\"' > \(path("launch"))"
    try type(script)
    try type("\(assignments)sh \(path("launch")) \(words); echo $? > \(path("status-\(runs)"))")
  }

  /// Resumes a suspended program.
  func resume() throws {
    runs += 1
    try type("fg; echo $? > \(path("status-\(runs)"))")
  }

  /// Waits until the program exits or is suspended, and returns the shell's `$?`.
  func exitStatus() throws -> Int32 {
    let status = file("status-\(runs)")
    return try poll("the program to end") {
      guard let text = try? String(contentsOf: status, encoding: .utf8), text.hasSuffix("\n") else { return nil }
      return Int32(text.dropLast())
    }
  }

  func hasEnded() throws -> Bool { FileManager.default.fileExists(atPath: file("status-\(runs)").path) }

  func processIdentifier() throws -> Int32 {
    try poll("the process to start") { (try? String(contentsOf: self.file("pid"), encoding: .utf8)).flatMap { Int32($0.dropLast()) } }
  }

  /// Lists the terminal state that the program failed to restore: modes, alternate screen, cursor, mouse, keypad, attributes or earlier
  /// contents. Empty if everything was restored. The program must have exited.
  func unrestoredState() throws -> [String] {
    // Retry, because the escape sequences that restore the terminal may not have reached it yet.
    var unrestoredState = try look()
    for _ in 0..<4 where !unrestoredState.isEmpty { unrestoredState = try look() }
    return unrestoredState
  }

  private func look() throws -> [String] {
    // Print a unique marker and wait for it. Its first letter is escaped so that the shell's echo of the command does not match.
    looks += 1
    let mark = "here-\(looks)"
    try type("stty -g > \(path("modes-after")); printf '\\150\(mark.dropFirst())\\n'")
    try wait(for: "\(mark)\nready>")
    var unrestoredState: [String] = []
    if try String(contentsOf: file("modes-before"), encoding: .utf8) != String(contentsOf: file("modes-after"), encoding: .utf8) {
      unrestoredState.append("modes")
    }
    let flags = ["alternate_on", "cursor_flag", "mouse_any_flag", "mouse_sgr_flag", "keypad_flag", "keypad_cursor_flag"]
    let values = try tmux("display-message", "-p", flags.map { "#{\($0)}" }.joined(separator: " ")).split { $0 == " " || $0 == "\n" }
    for (flag, value) in zip(flags, values) where value != (flag == "cursor_flag" ? "1" : "0") {
      unrestoredState.append("\(flag) \(value)")
    }
    let screen = try tmux("capture-pane", "-p", "-e", "-S", "-")
    if !screen.contains("before-the-program") { unrestoredState.append("earlier screen contents") }
    if !screen.split(separator: "\n").contains(mark[...]) { unrestoredState.append("attributes") }
    return unrestoredState
  }
}

// Sending keys, reading the screen, and waiting.
extension TerminalHarness {
  /// Types a line at the shell.
  func type(_ line: String) throws {
    try tmux("send-keys", "-l", line)
    try tmux("send-keys", "Enter")
  }

  /// Sends keys by their tmux names: `Space`, `Up`, `C-c`, `F1`, `q`.
  func press(_ keys: String...) throws {
    for key in keys { try tmux("send-keys", key) }
  }

  /// Sends literal text.
  func send(_ text: String) throws { try tmux("send-keys", "-l", text) }

  /// Sends raw bytes.
  func send(bytes: [UInt8]) throws {
    let digits = bytes.map { String($0, radix: 16) }
    let command = Invocation(program: Self.tmux ?? "/usr/bin/tmux", arguments: ["-S", file("socket").path, "send-keys", "-H"] + digits)
    guard try command.run().status == 0 else { throw Failure(description: "tmux rejected the bytes") }
  }

  /// Pastes text, with bracketed paste if the program has enabled it.
  func paste(_ text: String) throws {
    try text.write(to: file("clipboard"), atomically: true, encoding: .utf8)
    try tmux("load-buffer", file("clipboard").path)
    try tmux("paste-buffer", "-p")
  }

  /// Clicks as tmux passes a click on: in the format that the program has asked for. Columns and rows count from 1.
  func click(column: Int, row: Int) throws {
    if try tmux("display-message", "-p", "#{mouse_sgr_flag}").hasPrefix("1") {
      return try send(bytes: Array("\u{1B}[<0;\(column);\(row)M\u{1B}[<0;\(column);\(row)m".utf8))
    }
    let place = [column, row].map { UInt8(min($0 + 32, 255)) }
    try send(bytes: [0x1B, 0x5B, 0x4D, 32] + place + [0x1B, 0x5B, 0x4D, 35] + place)
  }

  /// Clicks on the lowest line that has some text, once there is one.
  func click(_ text: String) throws {
    let place: (column: Int, row: Int) = try poll("“\(text)” to appear") {
      let lines = try screen().split(separator: "\n", omittingEmptySubsequences: false)
      guard let row = lines.lastIndex(where: { $0.contains(text) }), let range = lines[row].firstRange(of: text) else { return nil }
      return (lines[row][..<range.lowerBound].count + 1, row + 1)
    }
    try click(column: place.column, row: place.row)
  }

  func isMouseOn() throws -> Bool { try tmux("display-message", "-p", "#{mouse_any_flag}").hasPrefix("1") }

  /// The cursor's row, starting at 0.
  func cursorRow() throws -> Int {
    Int(try tmux("display-message", "-p", "#{cursor_y}").split(separator: "\n").joined()) ?? -1
  }

  /// Writes directly to the terminal device, as `wall` would.
  func writeOverScreen(_ text: String) throws {
    let device = try tmux("display-message", "-p", "#{pane_tty}").split(separator: "\n").joined()
    try Data("\r\n\r\n\(text)".utf8).write(to: URL(fileURLWithPath: device))
  }

  func resize(width: Int, height: Int) throws { try tmux("resize-window", "-x", "\(width)", "-y", "\(height)") }

  /// The screen's contents, with colour sequences.
  func coloredScreen() throws -> String { try tmux("capture-pane", "-p", "-e") }

  /// The screen's contents, without trailing spaces.
  func screen() throws -> String { try tmux("capture-pane", "-p") }

  /// Captures the screen until two consecutive captures are equal, because a frame may arrive in pieces.
  func settledScreen() throws -> String {
    var last = try screen()
    return try poll("the screen to settle") {
      let now = try screen()
      defer { last = now }
      return now == last ? now : nil
    }
  }

  /// Waits until some text is on the screen.
  func wait(for text: String) throws {
    let _: Bool = try poll("“\(text)” to appear") { try self.screen().contains(text) ? true : nil }
  }

  /// Waits until some text is no longer on the screen.
  func waitUntilGone(_ text: String) throws {
    let _: Bool = try poll("“\(text)” to go") { try self.screen().contains(text) ? nil : true }
  }

  /// Sends Ctrl-Q and Ctrl-C until the shell shows an empty prompt. This resumes paused output and cancels any running command or
  /// unfinished input, such as an unclosed quote.
  func clearShell() throws {
    let _: Bool = try poll("the shell's prompt") {
      try self.press("C-q")
      try self.press("C-c")
      return try self.screen().split(separator: "\n").last { !$0.allSatisfy(\.isWhitespace) }.map { $0.split(separator: " ") == ["ready>"] }
        == true ? true : nil
    }
  }

  /// Starts recording the program's output. See ``bytesRecorded()``.
  func recordOutput() throws { try tmux("pipe-pane", "cat >> \(path("output"))") }

  /// The number of bytes recorded so far.
  func bytesRecorded() -> Int { (try? Data(contentsOf: file("output")).count) ?? 0 }

  /// Polls a bounded number of times until the result is not nil.
  func poll<Answer>(_ what: String, _ ask: () throws -> Answer?) throws -> Answer {
    for _ in 0..<Self.pollsMax {
      if let answer = try ask() { return answer }
      usleep(10_000)
    }
    throw Failure(description: "waited for \(what) in vain; on the screen is\n\((try? screen()) ?? "nothing")")
  }
}
