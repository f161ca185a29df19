import Foundation
import Platform

/// Runs a program to completion. Output is captured in files rather than pipes, because a tmux server started by the program would keep a
/// pipe open after the program exits.
package struct Invocation {
  package struct Result {
    /// The exit status as a shell reports it: 128 plus the signal number if a signal killed the program.
    package var status: Int32
    /// Standard output.
    package var output: String
    /// Standard error.
    package var errors: String
  }

  package var program: String
  package var arguments: [String]
  package var environment: [String: String]
  /// The working directory, or nil to use the working directory of the test process.
  package var directory: URL?
  /// Standard input.
  package var input: String

  package init(
    program: String, arguments: [String], environment: [String: String] = ProcessInfo.processInfo.environment, directory: URL? = nil,
    input: String = ""
  ) {
    self.program = program
    self.arguments = arguments
    self.environment = environment
    self.directory = directory
    self.input = input
  }

  package func run() throws -> Result {
    let place = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-command-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: place) }
    let files = ["input", "output", "errors"].map { place.appendingPathComponent($0) }
    try Data(input.utf8).write(to: files[0])
    let descriptors = files.map { open($0.path, ($0 == files[0] ? O_RDONLY : O_WRONLY | O_CREAT) | O_CLOEXEC, 0o600) }
    defer { for descriptor in descriptors { close(descriptor) } }
    if descriptors.contains(-1) { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    let line = (directory.map { ["/bin/sh", "-c", #"cd "$0" && exec "$@""#, $0.path] } ?? []) + [program] + arguments
    let exit = try Subprogram(line[0], Array(line.dropFirst()), environment: environment, files: descriptors).waitUntilExit()
    let texts = try files.dropFirst().map { String(decoding: try Data(contentsOf: $0), as: UTF8.self) }
    return Result(status: exit.shellStatus, output: texts[0], errors: texts[1])
  }
}
