import Foundation
import Platform

/// Runs external programs.
enum Shell {
  static func has(_ program: String) -> Bool {
    (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").contains {
      FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
    }
  }

  static var canTrace: Bool { (try? runBlocking(["strace", "true"]))?.status == 0 }

  /// Starts a program that appends its output and errors to the file at `log`.
  static func start(_ words: [String], log: URL) throws -> Subprogram {
    let output = open(log.path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
    defer { close(output) }
    return try start(words, output: output)
  }

  /// Runs a program to completion on a dedicated thread, so that it does not block the cooperative thread pool.
  @discardableResult
  static func run(_ words: [String], timeout: Duration? = nil) async throws -> (status: Int32, output: String) {
    try await withCheckedThrowingContinuation { waiter in
      Thread.detachNewThread { waiter.resume(with: Result { try runBlocking(words, timeout: timeout) }) }
    }
  }

  static func runBlocking(_ words: [String], timeout: Duration? = nil) throws -> (status: Int32, output: String) {
    let log = FileManager.default.temporaryDirectory.appending(path: "shell-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: log) }
    let status = exitStatus(of: try start(words, log: log), timeout: timeout)
    return (status, String(decoding: try Data(contentsOf: log), as: UTF8.self))
  }

  /// Waits for a program as `timeout` does, which macOS lacks.
  private static func exitStatus(of program: Subprogram, timeout: Duration?) -> Int32 {
    guard let timeout else { return program.waitUntilExit().shellStatus }
    let deadline = ContinuousClock.now + timeout
    while .now < deadline {
      if let exit = program.exit { return exit.shellStatus }
      usleep(10_000)
    }
    program.send(SIGTERM)
    program.waitUntilExit()
    return 124
  }

  /// Starts a child process with only the standard file descriptors, so that it doesn't inherit the sockets and lock files of other tests.
  static func start(_ words: [String], output: Int32) throws -> Subprogram {
    try Subprogram("/usr/bin/env", words, files: [STDIN_FILENO, output, output], isIsolated: true)
  }
}
