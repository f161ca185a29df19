/// Something that a command of this program shows.
struct Proof {
  /// What has come of it.
  enum Result: String {
    case shown
    case failed = "FAILED"
    case notShown = "not shown"
  }

  /// What is claimed.
  var claim: String
  /// The command, behind the program's name.
  var arguments: [String]
  /// The status with which it has to end. A search shows that it can find something by ending with 1.
  var status: Int32 = 0
  /// What is missing on this machine.
  var obstacle: String?
  /// What the command's lines come to.
  var evidence: ([Substring]) -> String = { String($0.last ?? "") }

  /// Runs the command in a process of its own, so that a trap is a result too.
  func attempt() throws -> (result: Result, evidence: String) {
    if let obstacle { return (.notShown, obstacle) }
    let ending = try Subprogram.run(CommandLine.arguments[0], arguments)
    let lines = ending.output.split(separator: "\n")
    if ending.status == status && !ending.isTrap { return (.shown, evidence(lines)) }
    let command = "fastraft \(arguments.prefix { $0 != "--output" }.prefix(10).joined(separator: " "))"
    return (.failed, "\(ending.isTrap ? "signal" : "status") \(ending.status) of \(command.prefix(200)): \(lines.last ?? "")")
  }
}
