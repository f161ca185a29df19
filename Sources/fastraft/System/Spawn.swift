import Platform

/// Starts child processes.
enum Spawn {
  /// Starts `program`, which is looked up in `PATH` unless it contains a slash.
  ///
  /// - Parameters:
  ///   - program: the executable.
  ///   - arguments: its arguments, starting with its name.
  ///   - environment: variables to add to those of this process.
  ///   - files: its standard input, output and error.
  /// - Returns: its process id.
  /// - Throws: ``Failure`` if it cannot be started.
  static func start(_ program: String, _ arguments: [String], environment: [String: String] = [:], files: [Int32]) throws -> pid_t {
    #if canImport(Darwin)
      var actions: posix_spawn_file_actions_t?
    #else
      var actions: posix_spawn_file_actions_t = posix_spawn_file_actions_t()
    #endif
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, file) in files.enumerated() { posix_spawn_file_actions_adddup2(&actions, file, Int32(number)) }
    let words: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) }
    let variables: [UnsafeMutablePointer<CChar>?] = ProcessInfo.processInfo.environment.merging(environment) { $1 }.map {
      strdup("\($0)=\($1)")
    }
    defer { for text in words + variables { free(text) } }
    var process: pid_t = 0
    let error: Int32 = posix_spawnp(&process, program, &actions, nil, words + [nil], variables + [nil])
    if error != 0 { throw Failure.unusable("\(program): \(String(cString: strerror(error)))") }
    return process
  }
}
