/// A child process. Both programs, their tests and the benchmarks use this type to start other programs.
///
/// It replaces Foundation's `Process`, which is not in FoundationEssentials. `Process` also waits until every descendant has closed the
/// inherited file descriptors, which a tmux server never does. swift-subprocess is asynchronous, and needs a thread of the cooperative pool
/// to finish, so synchronous callers on that pool would deadlock.
public final class Subprogram {
  public struct StartError: Error, CustomStringConvertible {
    public let description: String
  }

  public enum Exit: Hashable, Sendable {
    case status(Int32)
    case signal(Int32)

    /// The exit status as a shell reports it: 128 plus the signal number if a signal killed the process.
    public var shellStatus: Int32 {
      switch self {
      case .status(let status): status
      case .signal(let signal): 128 + signal
      }
    }
  }

  public let id: pid_t
  /// Set once the child has been reaped. Its process ID may be reused from then on.
  private var reaped: Exit?

  /// Starts `program`, which is looked up in `PATH` unless it contains a slash.
  ///
  /// - Parameters:
  ///   - files: The file descriptors for the child's standard input, output and error, in that order.
  ///   - isIsolated: If true, the child inherits only the file descriptors in `files`. It also runs in its own process group, so that
  ///     terminal signals do not reach it.
  public init(
    _ program: String, _ arguments: [String], environment: [String: String] = ProcessInfo.processInfo.environment, files: [Int32],
    isIsolated: Bool = false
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
    var flags: Int32 = POSIX_SPAWN_SETSIGMASK
    if isIsolated {
      flags |= POSIX_SPAWN_SETPGROUP
      #if canImport(Darwin)
        flags |= POSIX_SPAWN_CLOEXEC_DEFAULT
      #else
        guard let names: [String] = try? FileManager.default.contentsOfDirectory(atPath: "/dev/fd") else {
          throw StartError(description: "\(program): cannot list the open files in /dev/fd")
        }
        // Close unused numbers too, because other threads may open sockets before the child starts. Those get the lowest free numbers.
        let highest: Int32 = names.compactMap { Int32($0) }.max() ?? 0
        for file in Int32(files.count)...highest + 1024 { posix_spawn_file_actions_addclose(&actions, file) }
      #endif
    }
    // Give the child an empty signal mask. Worker threads block signals, and the child would otherwise inherit their mask.
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    var mask: sigset_t = sigset_t()
    sigemptyset(&mask)
    posix_spawnattr_setsigmask(&attributes, &mask)
    posix_spawnattr_setflags(&attributes, Int16(flags))
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    let variables: [UnsafeMutablePointer<CChar>?] = environment.sorted { $0.key < $1.key }.map { strdup("\($0.key)=\($0.value)") }
    defer { for text in words + variables { free(text) } }
    var process: pid_t = 0
    let error: Int32 = posix_spawnp(&process, program, &actions, &attributes, words + [nil], variables + [nil])
    if error != 0 { throw StartError(description: "\(program): \(String(cString: strerror(error)))") }
    id = process
  }

  /// How the child exited, or nil while it runs.
  public var exit: Exit? { reap(options: WNOHANG) }

  public var isRunning: Bool { exit == nil }

  @discardableResult
  public func waitUntilExit() -> Exit {
    while true {
      if let exit: Exit = reap(options: 0) { return exit }
    }
  }

  /// Sends a signal to the child, unless it has exited.
  public func send(_ signal: Int32) { if isRunning { kill(id, signal) } }

  /// Kills the child and waits until it has exited.
  public func terminate() {
    send(SIGKILL)
    waitUntilExit()
  }

  private func reap(options: Int32) -> Exit? {
    guard reaped == nil else { return reaped }
    var status: Int32 = 0
    let result: pid_t = waitpid(id, &status, options)
    if result == 0 || result < 0 && errno == EINTR { return nil }
    reaped = status & 0x7F == 0 ? .status((status >> 8) & 0xFF) : .signal(status & 0x7F)
    return reaped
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
    let failure = StartError(description: "\(path) cannot be run; expected an executable file")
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
    let output = String(decoding: SystemFile.bytes(from: ends[0]) ?? [], as: UTF8.self)
    switch process.waitUntilExit() {
    // These statuses mean that the program could not start, for example because an interpreter or shared library is missing.
    case .status(126), .status(127): throw failure
    case .status(let status): return Result(output: output, status: status, isTrap: false)
    case .signal(let signal): return Result(output: output, status: signal, isTrap: true)
    }
  }

  /// Replaces this process with `program`.
  public static func replaceThisProcess(with program: String, _ arguments: [String]) throws(StartError) -> Never {
    let words: [UnsafeMutablePointer<CChar>?] = ([program] + arguments).map { strdup($0) }
    execv(program, words + [nil])
    throw StartError(description: "\(program): \(String(cString: strerror(errno)))")
  }
}
