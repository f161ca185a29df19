/// A child process. The program, its tests and its benchmarks all use this type to start other programs.
///
/// It replaces Foundation's `Process`, which is not in FoundationEssentials. `Process` also waits until every descendant has closed the
/// inherited file descriptors, which a tmux server never does.
public struct Subprogram {
  public struct StartError: Error, CustomStringConvertible {
    public let description: String
  }

  private let id: pid_t

  /// Starts `program`, which is looked up in `PATH` unless it contains a slash.
  ///
  /// - Parameter files: The file descriptors for the child's standard input, output and error, in that order.
  public init(
    _ program: String, _ arguments: [String], environment: [String: String] = ProcessInfo.processInfo.environment, files: [Int32]
  ) throws(StartError) {
    #if canImport(Darwin)
      var actions: posix_spawn_file_actions_t?
      var attributes: posix_spawnattr_t?
    #else
      var actions: posix_spawn_file_actions_t = posix_spawn_file_actions_t()
      var attributes: posix_spawnattr_t = posix_spawnattr_t()
    #endif
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, file) in files.enumerated() { posix_spawn_file_actions_adddup2(&actions, file, Int32(number)) }
    // Give the child an empty signal mask. Worker threads block signals, and the child would otherwise inherit their mask.
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    var mask: sigset_t = sigset_t()
    sigemptyset(&mask)
    posix_spawnattr_setsigmask(&attributes, &mask)
    posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK))
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    let variables: [UnsafeMutablePointer<CChar>?] = environment.sorted { $0.key < $1.key }.map { strdup("\($0.key)=\($0.value)") }
    defer { for text in words + variables { free(text) } }
    var process: pid_t = 0
    let error: Int32 = posix_spawnp(&process, program, &actions, &attributes, words + [nil], variables + [nil])
    if error != 0 { throw StartError(description: "\(program): \(String(cString: strerror(error)))") }
    id = process
  }

  /// Returns whether the child process has exited, and reaps it if so.
  public func hasExited() -> Bool { waitpid(id, nil, WNOHANG) != 0 }

  /// Waits for the child process to exit, and returns the raw status from `waitpid`.
  @discardableResult
  public func waitUntilExit() -> Int32 {
    var status: Int32 = 0
    while waitpid(id, &status, 0) < 0 && errno == EINTR {}
    return status
  }

  /// Kills and reaps the child process. Do not call this once the child has been reaped, because its process ID may have been reused.
  public func terminate() {
    kill(id, SIGKILL)
    waitUntilExit()
  }
}

extension Subprogram {
  public struct Result {
    public var output: String
    /// The exit status or, if a signal killed the process, the signal number.
    public var status: Int32
    /// Whether the process was killed by a signal, as happens when Swift code traps.
    public var isTrap: Bool
  }

  /// Runs a program to completion and captures its output.
  ///
  /// - Parameters:
  ///   - environment: Variables to add to this process's environment for the child.
  ///   - readsErrors: Whether to capture standard error instead of standard output. The stream that is not captured is discarded.
  public static func run(
    _ path: String, _ arguments: [String], environment: [String: String] = [:], readsErrors: Bool = false
  ) throws(StartError) -> Result {
    let failure: StartError = StartError(description: "\(path) cannot be run; expected an executable file")
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw failure }
    defer { close(ends[0]) }
    let null: Int32 = open("/dev/null", O_WRONLY | O_CLOEXEC)
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let added: [String: String] = environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { own, _ in own }
    let process: Subprogram? = try? Subprogram(
      path, arguments, environment: ProcessInfo.processInfo.environment.merging(added) { $1 },
      files: [STDIN_FILENO] + (readsErrors ? [null, ends[1]] : [ends[1], null]))
    close(ends[1])
    close(null)
    guard let process else { throw failure }
    let bytes: [UInt8] = SystemFile.bytes(from: ends[0]) ?? []
    let ending: Int32 = process.waitUntilExit()
    let (status, signal): (Int32, Int32) = ((ending >> 8) & 0xFF, ending & 0x7F)
    // These statuses mean that the program could not start, for example because an interpreter or shared library is missing.
    if status == 126 || status == 127 { throw failure }
    return Result(output: String(decoding: bytes, as: UTF8.self), status: signal == 0 ? status : signal, isTrap: signal != 0)
  }

  /// Replaces this process with `program`.
  public static func replaceThisProcess(with program: String, _ arguments: [String]) throws(StartError) -> Never {
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    execv(program, words + [nil])
    throw StartError(description: "\(program): \(String(cString: strerror(errno)))")
  }
}
