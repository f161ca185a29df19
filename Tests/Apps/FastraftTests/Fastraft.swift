import Foundation
import TestSupport

/// Runs the built `fastraft` without a terminal.
enum Fastraft {
  static let path = TerminalHarness.builtProgram("fastraft")

  /// The usage line in error messages.
  static let usage = "usage: fastraft [<file> ...] <options>"

  /// Runs the program in a minimal environment, so that the developer's configuration has no effect.
  static func run(
    _ arguments: [String], input: String = "", environment: [String: String] = [:], in directory: URL? = nil
  ) throws -> Invocation.Result {
    var variables = [
      "HOME": "/nonexistent", "PATH": ProcessInfo.processInfo.environment["PATH"] ?? "", "TERM": "xterm-256color", "LANG": "C.UTF-8",
    ]
    variables["SWIFT_BACKTRACE"] = "enable=no"
    variables.merge(environment) { _, own in own }
    return try Invocation(program: path, arguments: arguments, environment: variables, directory: directory, input: input).run()
  }
}
