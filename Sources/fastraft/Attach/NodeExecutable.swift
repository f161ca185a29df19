import Platform

/// The program `fastraft-node`, which has the networking and TLS libraries that this one is built without.
enum NodeExecutable {
  static let buildCommand: String = "swift build -c release --package-path RealNodes --product fastraft-node"

  /// Looks beside this program, in the package's build directories, and in `PATH`.
  ///
  /// - Parameter purpose: the command that needs it, for the error message.
  /// - Throws: ``Failure`` if it is missing.
  static func path(for purpose: String) throws -> String {
    if let path: String = candidates.first(where: FileManager.default.isExecutableFile) { return path }
    throw Failure.unusable("\(purpose) needs the program fastraft-node; build it with: \(buildCommand)")
  }

  private static var candidates: [String] {
    var directories: [String] = []
    // Without a slash, this program was found in PATH, which is searched below.
    if CommandLine.arguments[0].contains("/"), let path: UnsafeMutablePointer<CChar> = realpath(CommandLine.arguments[0], nil) {
      defer { free(path) }
      let own: URL = URL(filePath: String(cString: path)).deletingLastPathComponent()
      // Built programs are in .build/SYSTEM/CONFIGURATION.
      let package: URL = own.deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
      directories = [own.path] + ["release", "debug"].map { package.appending(path: "RealNodes/.build/\($0)").path }
    }
    directories += (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
    return directories.map { "\($0)/fastraft-node" }
  }

  /// Starts it with `files` as its standard input, output and error.
  static func start(_ path: String, _ options: [String], files: [Int32]) throws -> pid_t {
    try Spawn.start(path, ["fastraft-node"] + options, files: files)
  }
}
