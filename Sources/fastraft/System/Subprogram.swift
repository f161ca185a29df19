import Platform

/// Runs another program to completion.
enum Subprogram {
  struct Result {
    var output: String
    /// The exit status, or the signal's number.
    var status: Int32
    /// Whether a signal killed it, as a trap does.
    var isTrap: Bool
  }

  /// Runs a program, which is looked up in `PATH` unless it contains a slash.
  ///
  /// - Parameter readsErrors: whether to capture standard error instead of standard output. The other one is discarded.
  /// - Throws: ``Failure`` with status 2 if it cannot be run.
  static func run(_ path: String, _ arguments: [String], environment: [String: String] = [:], readsErrors: Bool = false) throws -> Result {
    let failure: Failure = .unusable("\(path) cannot be run; expected a program")
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw failure }
    defer { close(ends[0]) }
    let null: Int32 = open("/dev/null", O_WRONLY | O_CLOEXEC)
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let process: pid_t? = try? Spawn.start(
      path, [path] + arguments, environment: environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { own, _ in own },
      files: [STDIN_FILENO] + (readsErrors ? [null, ends[1]] : [ends[1], null]))
    close(ends[1])
    close(null)
    guard let process else { throw failure }
    let bytes: [UInt8] = SystemFile.bytes(from: ends[0]) ?? []
    var ending: Int32 = 0
    while waitpid(process, &ending, 0) < 0 && errno == EINTR {}
    let (status, signal): (Int32, Int32) = ((ending >> 8) & 0xFF, ending & 0x7F)
    // A missing interpreter or shared library.
    if status == 126 || status == 127 { throw failure }
    return Result(output: String(decoding: bytes, as: UTF8.self), status: signal == 0 ? status : signal, isTrap: signal != 0)
  }
}
