import Platform

/// Another program, run to its end.
enum Subprogram {
  /// What it wrote, and how it ended.
  struct Result {
    var output: String
    var status: Int32
    /// Whether it was ended by a signal, as a trap ends it.
    var isTrap: Bool
  }

  /// Runs a program. One without a slash in its name is looked for where the shell would.
  ///
  /// - Parameter readsErrors: whether the output is what it writes to standard error, as test programs do; the other of the two is dropped.
  /// - Throws: ``Failure`` with status 2 where it cannot be run.
  static func run(_ path: String, _ arguments: [String], environment: [String: String] = [:], readsErrors: Bool = false) throws -> Result {
    let variables = environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { own, _ in own }.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }
    // The shell makes way for the program, so that how that ends is what is heard here.
    let command = (["exec", "env"] + (variables + [path] + arguments).map(quoted)).joined(separator: " ")
    guard let stream = popen(command + (readsErrors ? " 2>&1 >/dev/null" : " 2>/dev/null"), "r") else { throw failure(path) }
    let bytes = SystemFile.bytes(from: fileno(stream)) ?? []
    let ending = pclose(stream)
    let (status, signal) = ((ending >> 8) & 0xFF, ending & 0x7F)
    // What the shell and `env` say where there is no such program.
    if status == 126 || status == 127 { throw failure(path) }
    return Result(output: String(decoding: bytes, as: UTF8.self), status: signal == 0 ? status : signal, isTrap: signal != 0)
  }

  private static func quoted(_ word: String) -> String { "'\(word.replacing("'", with: "'\\''"))'" }

  private static func failure(_ path: String) -> Failure { .unusable("\(path) cannot be run; expected a program") }
}
