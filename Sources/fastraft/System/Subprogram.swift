import Platform

/// A child process. Every program that fastraft runs is started here.
struct Subprogram {
  private let id: pid_t

  /// Starts `program`, which is looked up in `PATH` unless it contains a slash.
  ///
  /// - Parameters:
  ///   - environment: variables to add to those of this process.
  ///   - files: its standard input, output and error.
  /// - Throws: ``Failure`` if it cannot be started.
  init(_ program: String, _ arguments: [String], environment: [String: String] = [:], files: [Int32]) throws {
    #if canImport(Darwin)
      var actions: posix_spawn_file_actions_t?
    #else
      var actions: posix_spawn_file_actions_t = posix_spawn_file_actions_t()
    #endif
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, file) in files.enumerated() { posix_spawn_file_actions_adddup2(&actions, file, Int32(number)) }
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    let variables: [UnsafeMutablePointer<CChar>?] = ProcessInfo.processInfo.environment.merging(environment) { $1 }.map {
      strdup("\($0)=\($1)")
    }
    defer { for text in words + variables { free(text) } }
    var process: pid_t = 0
    let error: Int32 = posix_spawnp(&process, program, &actions, nil, words + [nil], variables + [nil])
    if error != 0 { throw Failure.unusable("\(program): \(String(cString: strerror(error)))") }
    id = process
  }

  /// Whether it has exited. If so, this reaps it.
  func hasExited() -> Bool { waitpid(id, nil, WNOHANG) != 0 }

  /// Waits for it to exit, and returns the status from `waitpid`.
  @discardableResult
  func waitUntilExit() -> Int32 {
    var status: Int32 = 0
    while waitpid(id, &status, 0) < 0 && errno == EINTR {}
    return status
  }

  /// Kills and reaps it. It must not have been reaped before, because its id may have been reused.
  func terminate() {
    kill(id, SIGKILL)
    waitUntilExit()
  }

  /// Replaces this process with `program`.
  static func replaceThisProcess(with program: String, _ arguments: [String]) throws -> Never {
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    execv(program, words + [nil])
    throw Failure.unusable("\(program): \(String(cString: strerror(errno)))")
  }
}

extension Subprogram {
  struct Result {
    var output: String
    /// The exit status, or the signal's number.
    var status: Int32
    /// Whether a signal killed it, as a trap does.
    var isTrap: Bool
  }

  /// Runs a program to completion.
  ///
  /// - Parameter readsErrors: whether to capture standard error instead of standard output. The other one is discarded.
  /// - Throws: ``Failure`` with status 2 if it cannot be run.
  static func run(_ path: String, _ arguments: [String], environment: [String: String] = [:], readsErrors: Bool = false) throws -> Result {
    let failure: Failure = .unusable("\(path) cannot be run; expected an executable file")
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw failure }
    defer { close(ends[0]) }
    let null: Int32 = open("/dev/null", O_WRONLY | O_CLOEXEC)
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let process: Subprogram? = try? Subprogram(
      path, arguments, environment: environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { own, _ in own },
      files: [STDIN_FILENO] + (readsErrors ? [null, ends[1]] : [ends[1], null]))
    close(ends[1])
    close(null)
    guard let process else { throw failure }
    let bytes: [UInt8] = SystemFile.bytes(from: ends[0]) ?? []
    let ending: Int32 = process.waitUntilExit()
    let (status, signal): (Int32, Int32) = ((ending >> 8) & 0xFF, ending & 0x7F)
    // A missing interpreter or shared library.
    if status == 126 || status == 127 { throw failure }
    return Result(output: String(decoding: bytes, as: UTF8.self), status: signal == 0 ? status : signal, isTrap: signal != 0)
  }
}
