import Foundation

/// A child process, tracked with `waitpid`. On Linux, Foundation's `Process` reports a child as running while any of its descendants lives,
/// such as the crash backtracer.
final class ChildProcess {
  enum Ending {
    case status(Int32)
    case signal(Int32)
  }

  let number: pid_t
  private var collected: Ending?

  /// Starts a program in its own process group, so that terminal signals do not reach it.
  ///
  /// - Parameters:
  ///   - command: the program's path, and its arguments.
  ///   - files: its standard input, output and error. It inherits no other file descriptors.
  ///   - ended: called with the process id when it exits.
  /// - Throws: ``NodeError`` if it cannot be started.
  init(_ command: [String], files: [Int32], ended: @escaping @Sendable (pid_t) -> Void) throws {
    number = try Self.spawn(command, files: files)
    Thread.detachNewThread { [number] in
      var information = siginfo_t()
      while waitid(P_PID, id_t(number), &information, WEXITED | WNOWAIT) < 0 && errno == EINTR {}
      ended(number)
    }
  }

  /// How the process exited, or nil while it runs. This reaps the process, so its ID cannot be reused before the first non-nil result.
  var ending: Ending? {
    var status: Int32 = 0
    if collected == nil && waitpid(number, &status, WNOHANG) != 0 {
      collected = status & 0x7F == 0 ? .status(status >> 8) : .signal(status & 0x7F)
    }
    return collected
  }

  private static func spawn(_ command: [String], files: [Int32]) throws -> pid_t {
    let others = try FileManager.default.contentsOfDirectory(atPath: "/dev/fd").compactMap { Int32($0) }.filter { $0 >= files.count }
    #if canImport(Darwin)
      var (actions, attributes): (posix_spawn_file_actions_t?, posix_spawnattr_t?) = (nil, nil)
    #else
      var (actions, attributes) = (posix_spawn_file_actions_t(), posix_spawnattr_t())
    #endif
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP))
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (target, file) in files.enumerated() { posix_spawn_file_actions_adddup2(&actions, file, Int32(target)) }
    for file in others where fcntl(file, F_GETFD) == 0 { posix_spawn_file_actions_addclose(&actions, file) }
    let arguments = command.map { strdup($0) }
    let variables = ProcessInfo.processInfo.environment.map { strdup("\($0)=\($1)") }
    defer { for text in arguments + variables { free(text) } }
    var number: pid_t = 0
    let failure = posix_spawn(&number, command[0], &actions, &attributes, arguments + [nil], variables + [nil])
    if failure != 0 { throw NodeError("\(command[0]): \(String(cString: strerror(failure)))") }
    return number
  }
}
