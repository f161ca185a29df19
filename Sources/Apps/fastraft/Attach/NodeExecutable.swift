import Platform

/// Locates `fastraft-node`, a separate program that links the networking and TLS libraries so that `fastraft` doesn't have to.
enum NodeExecutable {
  /// Returns the path of `fastraft-node`. Looks next to this executable, then in the package's build directories, then in `PATH`.
  ///
  /// - Parameter purpose: The command that needs the program, for the error message.
  /// - Throws: ``Failure`` if the program is not found.
  static func path(for purpose: String) throws -> String {
    if let path: String = candidates.first(where: FileManager.default.isExecutableFile) { return path }
    throw Failure.unusable("\(purpose) needs fastraft-node, which was not found; run Packaging/install in the source directory")
  }

  private static func buildDate(in directory: String) -> Date {
    (try? FileManager.default.attributesOfItem(atPath: "\(directory)/fastraft-node"))?[.modificationDate] as? Date ?? .distantPast
  }

  /// The node's build directories in the package whose own build directory contains `directory`. The depth of `directory` depends on the
  /// build system.
  private static func nodeBuilds(inPackageAbove directory: URL) -> [String] {
    let components = directory.path.split(separator: "/")
    guard let buildPosition = components.lastIndex(where: { $0.hasPrefix(".build") }) else { return [] }
    let package = components[..<buildPosition].joined(separator: "/")
    let root = "/\(package)/RealNodes/.build"
    // Swift Build may not create the links `release` and `debug`.
    let products = (try? FileManager.default.contentsOfDirectory(atPath: "\(root)/out/Products")) ?? []
    let builds = ["\(root)/release", "\(root)/debug"] + products.sorted().map { "\(root)/out/Products/\($0)" }
    // Prefer the newer build, because the other one may be outdated or lack TLS.
    return builds.sorted { buildDate(in: $0) > buildDate(in: $1) }
  }

  private static var candidates: [String] {
    var directories: [String] = []
    // If `argv[0]` has no slash, this executable was found through PATH, which is searched below anyway.
    if CommandLine.arguments[0].contains("/") {
      let own: URL = URL(filePath: CommandLine.arguments[0]).resolvingSymlinksInPath().deletingLastPathComponent()
      directories = [own.path] + nodeBuilds(inPackageAbove: own)
    }
    directories += (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
    return directories.map { "\($0)/fastraft-node" }
  }
}
