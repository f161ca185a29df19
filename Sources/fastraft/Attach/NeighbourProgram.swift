import Platform

/// The program `fastraft-node`, which has what this one is built without: a network library and certificates.
enum NeighbourProgram {
  static let buildCommand = "swift build -c release --package-path RealNodes --product fastraft-node"

  /// Where it is: beside this program, where the package builds it, or where the shell looks.
  ///
  /// - Parameter purpose: what needs it, for the message.
  /// - Throws: ``Failure`` where it is missing.
  static func path(for purpose: String) throws -> String {
    if let path = places.first(where: FileManager.default.isExecutableFile) { return path }
    throw Failure.unusable("\(purpose) needs the program fastraft-node; build it with: \(buildCommand)")
  }

  private static var places: [String] {
    var directories: [String] = []
    // Without a slash the shell has found this program, and will find the other one there too.
    if CommandLine.arguments[0].contains("/"), let path = realpath(CommandLine.arguments[0], nil) {
      defer { free(path) }
      let own = URL(filePath: String(cString: path)).deletingLastPathComponent()
      // Built programs are in .build/SYSTEM/CONFIGURATION.
      let package = own.deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
      directories = [own.path] + ["release", "debug"].map { package.appending(path: "RealNodes/.build/\($0)").path }
    }
    directories += (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
    return directories.map { "\($0)/fastraft-node" }
  }

  /// Starts it beside this program.
  ///
  /// - Parameters:
  ///   - path: where it is.
  ///   - options: its options.
  ///   - files: its input, its output, and where its errors go.
  /// - Returns: its process.
  /// - Throws: ``Failure`` where the system does not allow it.
  static func start(_ path: String, _ options: [String], files: [Int32]) throws -> pid_t {
    try Subprogram.start(path, arguments: ["fastraft-node"] + options, files: files)
  }
}
