import Platform

/// One check of `fastraft verify`, which runs a subcommand.
struct VerifyCheck {
  enum Result: String {
    case passed
    case failed = "FAILED"
    case skipped
  }

  var claim: String
  /// The command-line arguments of the subcommand to run, without the program's name.
  var arguments: [String]
  /// The expected exit status. It is 1 for a check that passes by finding a deliberately injected bug.
  var status: Int32 = 0
  /// The reason why the check can't run on this machine, or nil if it can.
  var obstacle: String?
  /// Extracts a one-line summary from the command's output. By default this is its last line.
  var evidence: ([Substring]) -> String = { String($0.last ?? "") }

  /// Runs the command in a child process, so that a trap is reported as a failure.
  func attempt() throws -> (result: Result, evidence: String) {
    if let obstacle { return (.skipped, obstacle) }
    let ending = try Subprogram.run(CommandLine.arguments[0], arguments)
    let lines = ending.output.split(separator: "\n")
    if ending.status == status && !ending.isTrap { return (.passed, evidence(lines)) }
    let command = "fastraft \(arguments.prefix { $0 != "--output" }.prefix(10).joined(separator: " "))"
    return (.failed, "\(ending.isTrap ? "signal" : "status") \(ending.status) of \(command.prefix(200)): \(lines.last ?? "")")
  }
}
