import Platform

/// Starts other programs. No shell is involved, so arguments need no quoting.
enum Subprogram {
  struct Result {
    var output: String
    /// The exit status, or the signal's number.
    var status: Int32
    /// Whether a signal ended the program, as a Swift trap does.
    var isTrap: Bool
  }

  /// Starts a program and returns its process ID. A path without a slash is looked up in `PATH`.
  ///
  /// - Parameters:
  ///   - arguments: The whole argument vector, starting with the program's name.
  ///   - environment: Variables to add to this process's environment.
  ///   - files: The descriptors for its standard input, output and error.
  static func start(_ path: String, arguments: [String], environment: [String: String] = [:], files: [Int32]) throws -> pid_t {
    #if canImport(Darwin)
      var actions: posix_spawn_file_actions_t?
    #else
      var actions: posix_spawn_file_actions_t = posix_spawn_file_actions_t()
    #endif
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, file) in files.enumerated() where file != Int32(number) { posix_spawn_file_actions_adddup2(&actions, file, Int32(number)) }
    let variables: [String] = ProcessInfo.processInfo.environment.merging(environment) { $1 }.map { "\($0)=\($1)" }.sorted()
    let argv: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) } + [nil]
    let envp: [UnsafeMutablePointer<CChar>?] = variables.map { strdup($0) } + [nil]
    defer { for pointer in argv + envp { free(pointer) } }
    var process: pid_t = 0
    let error: Int32 = posix_spawnp(&process, path, &actions, nil, argv, envp)
    if error != 0 { throw failure(path, error) }
    return process
  }

  /// Runs a program to its end and captures its standard output, or its standard error if `readsErrors`. The other one is discarded.
  static func run(_ path: String, _ arguments: [String], environment: [String: String] = [:], readsErrors: Bool = false) throws -> Result {
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw failure(path, errno) }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let discarded: Int32 = open("/dev/null", O_WRONLY | O_CLOEXEC)
    defer { for file in [ends[0], discarded] { close(file) } }
    let process: pid_t
    do {
      // The pipe reports its end only after this process has closed its own copy.
      defer { close(ends[1]) }
      process = try start(
        path, arguments: [path] + arguments, environment: environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { own, _ in own },
        files: [STDIN_FILENO] + (readsErrors ? [discarded, ends[1]] : [ends[1], discarded]))
    }
    let bytes: [UInt8] = SystemFile.bytes(from: ends[0]) ?? []
    var ending: Int32 = 0
    while waitpid(process, &ending, 0) < 0 && errno == EINTR {}
    let signal: Int32 = ending & 0x7F
    return Result(output: String(decoding: bytes, as: UTF8.self), status: signal == 0 ? (ending >> 8) & 0xFF : signal, isTrap: signal != 0)
  }

  private static func failure(_ path: String, _ error: Int32) -> Failure {
    .unusable("\(path) cannot be run: \(String(cString: strerror(error)))")
  }
}
