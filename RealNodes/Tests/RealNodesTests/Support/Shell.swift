import Foundation

/// Runs external programs.
enum Shell {
  static func has(_ program: String) -> Bool {
    (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").contains {
      FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
    }
  }

  /// Runs a program to completion on a dedicated thread, so that it does not block the cooperative thread pool.
  @discardableResult
  static func run(_ words: [String]) async throws -> (status: Int32, output: String) {
    try await withCheckedThrowingContinuation { waiter in
      Thread.detachNewThread { waiter.resume(with: Result { try runHere(words) }) }
    }
  }

  private static func runHere(_ words: [String]) throws -> (status: Int32, output: String) {
    // Unblock all signals, because the child process inherits this thread's signal mask.
    var none = sigset_t()
    pthread_sigmask(SIG_SETMASK, &none, nil)
    let (process, output) = (Process(), Pipe())
    (process.executableURL, process.arguments) = (URL(filePath: "/usr/bin/env"), words)
    (process.standardOutput, process.standardError) = (output, output)
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    return (process.terminationStatus, text)
  }
}
