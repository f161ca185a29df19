import Platform

/// Locates `fastraft-node`, a separate program that links the networking and TLS libraries so that `fastraft` doesn't have to.
enum NodeExecutable {
  /// Looks beside this program, in the package's build directories, and in `PATH`.
  ///
  /// - Parameter purpose: the command that needs it, for the error message.
  /// - Throws: ``Failure`` if it is missing.
  static func path(for purpose: String) throws -> String {
    if let path: String = candidates.first(where: FileManager.default.isExecutableFile) { return path }
    throw Failure.unusable("\(purpose) needs fastraft-node, which was not found; run Packaging/install in the source directory")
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
}
