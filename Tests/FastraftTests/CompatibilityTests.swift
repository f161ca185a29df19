import Foundation
import TestSupport
import Testing

/// The archives in Tests/Compatibility were written by released builds. Never regenerate them; add a directory for each new release.
@Suite("Files from released versions keep opening") struct CompatibilityTests {
  private static let releases = ["ce2ec16", "f82a46a"]
  private let files: TemporaryFiles

  init() throws { files = try TemporaryFiles() }

  /// Unpacks an archive, and returns the paths of the files in one of its folders.
  private func unpack(_ folder: String, of release: String, archive: String = "files") throws -> [String] {
    let path = SourceTree.root.appending(path: "Tests/Compatibility/\(release)/\(archive).tar.gz").path
    try #require(try Invocation(program: "/usr/bin/env", arguments: ["tar", "-xzf", path, "-C", files.directory.path]).run().status == 0)
    let names = try FileManager.default.contentsOfDirectory(atPath: files.file(folder).path).sorted()
    try #require(!names.isEmpty)
    return names.map { files.file("\(folder)/\($0)").path }
  }

  private func output(of arguments: [String], environment: [String: String] = [:]) throws -> String {
    let result = try Fastraft.run(arguments, environment: environment)
    #expect(result.status == 0, "\(arguments.prefix(3)): \(result.errors)")
    return result.output
  }

  @Test(arguments: releases) func scenarios(release: String) throws {
    let paths = try unpack("scenarios", of: release)
    #expect(try output(of: ["run", "--quiet"] + paths).ranges(of: ": holds;").count == paths.count)
  }

  @Test(arguments: releases) func lessons(release: String) throws {
    let paths = try unpack("lessons", of: release)
    #expect(try output(of: ["lesson", "--check"] + paths).ranges(of: ": holds;").count == paths.count)
  }

  @Test(arguments: releases) func themes(release: String) throws {
    for path in try unpack("themes", of: release) {
      #expect(try output(of: ["export", "fast-commit", "--format", "svg", "--theme", path]).contains("<svg"))
    }
  }

  @Test(arguments: releases) func configurations(release: String) throws {
    try FileManager.default.createDirectory(at: files.file("fastraft"), withIntermediateDirectories: true)
    for path in try unpack("configurations", of: release) {
      try files.write(try String(contentsOfFile: path, encoding: .utf8), to: "fastraft/config.toml")
      #expect(try output(of: ["--plain"], environment: ["XDG_CONFIG_HOME": files.directory.path]).contains("S1"))
    }
  }

  /// Each share token describes the same run as the saved session of the same name. A released build computed both the token's digest and
  /// the session's final `expect` lines.
  @Test func tokensAndSavedSessions() throws {
    for (token, session) in zip(try unpack("tokens", of: "f82a46a"), try unpack("sessions", of: "f82a46a")) {
      #expect(try output(of: ["run", "--quiet", session]).contains(": holds;"))
      let fromToken = try output(of: ["share", "--open", try String(contentsOfFile: token, encoding: .utf8)])
      #expect(try fromToken == output(of: ["share", "--open", output(of: ["share", session])]), "\(token)")
    }
  }

  @Test("Recordings replay to the states that the released nodes had") func recordings() throws {
    _ = try unpack("fastraft-data", of: "f82a46a", archive: "cluster")
    let json = try output(of: ["open", files.file("fastraft-data").path, "--check", "--json"])
    let report = try #require(try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
    let nodes = try #require(report["nodes"] as? [[String: Any]])
    #expect(report["agrees"] as? Bool == true && report["arrived"] as? Int == 2803)
    #expect(nodes.map { $0["inputs"] as? Int } == [2707, 2065, 2064, 627] && nodes.map { $0["compared"] as? Int } == [84, 64, 64, 19])
  }
}
