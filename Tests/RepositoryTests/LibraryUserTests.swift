import Foundation
import TestSupport
import Testing

@Suite("A package that uses the library alone") struct LibraryUserTests {
  private static let swift = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map { "\($0)/swift" }
    .first { FileManager.default.isExecutableFile(atPath: $0) }

  private func run(_ arguments: [String], in directory: URL, status: Int32 = 0) throws -> String {
    // Remove the `FASTRAFT_` and `GIT_` environment variables, which could affect this build or point git at another repository.
    let environment = ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("FASTRAFT_") && !$0.key.hasPrefix("GIT_") }
    let result = try Invocation(program: "/usr/bin/env", arguments: arguments, environment: environment, directory: directory).run()
    let text = result.output + result.errors
    try #require(result.status == status, "\(text)")
    return text
  }

  /// Commits a copy of the working tree to a new repository. Returns the documented manifest, pointed at that repository.
  private func manifest(in directory: URL) throws -> String {
    let repository = directory.appending(path: "remote/fastraft")
    try FileManager.default.createDirectory(at: repository, withIntermediateDirectories: true)
    for name in ["Package.swift", "Sources", "Tests", "Tools", "Benchmarks/Sources", "Specification", "themes"] {
      let copy = repository.appending(path: name)
      try FileManager.default.createDirectory(at: copy.deletingLastPathComponent(), withIntermediateDirectories: true)
      try FileManager.default.copyItem(at: SourceTree.root.appending(path: name), to: copy)
    }
    let git = ["git", "-C", repository.path, "-c", "user.name=test", "-c", "user.email=test@invalid", "-c", "commit.gpgsign=false"]
    for command in [["init", "-b", "main"], ["add", "."], ["commit", "-qm", "Test"]] { _ = try run(git + command, in: directory) }
    let documented = try swiftBlock(in: "Documentation/Start/Installation.md", below: "## As a library")
    return documented.replacing("…/fastraft", with: "file://\(repository.path)")
  }

  /// The first Swift block below a heading.
  private func swiftBlock(in page: String, below heading: String) throws -> String {
    let part = try #require(try SourceTree.text(page).components(separatedBy: heading).last)
    return try #require(part.components(separatedBy: "```swift\n").dropFirst().first?.components(separatedBy: "```").first)
  }

  @Test(
    "The documented dependency resolves from git, fetches nothing else, and runs the README's example",
    .fullRunOnly,
    .enabled(if: swift != nil, "there is no swift command"))
  func firstProgram() throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "library-user-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: directory) }
    try FileManager.default.createDirectory(at: directory.appending(path: "Sources/hello"), withIntermediateDirectories: true)
    try manifest(in: directory).write(to: directory.appending(path: "Package.swift"), atomically: true, encoding: .utf8)
    let example = try swiftBlock(in: "README.md", below: "## Use the library")
    try example.write(to: directory.appending(path: "Sources/hello/main.swift"), atomically: true, encoding: .utf8)
    let output = try run(["swift", "run", "--disable-dependency-cache", "--quiet", "hello"], in: directory)
    #expect(output.split(separator: "\n").contains("hello"), "\(output)")
    let checkouts = try? FileManager.default.contentsOfDirectory(atPath: directory.appending(path: ".build/checkouts").path)
    #expect(checkouts == ["fastraft"])
    try refusesMistakes(in: directory)
  }

  /// Checks that mixing up node IDs, terms and indexes, or assuming that there is a leader, does not compile.
  private func refusesMistakes(in directory: URL) throws {
    let mistakes = [
      "Config(id: index)", "Config(id: term)", "Entry(term: index)", "Entry(index: node)", "Peer(id: SoftState().leader)", "noNode",
    ]
    let lines = ["import Raft", "let (node, term, index): (NodeID, Term, LogIndex) = (1, 2, 3)"] + mistakes.map { "_ = \($0)" }
    try lines.joined(separator: "\n").write(to: directory.appending(path: "Sources/hello/main.swift"), atomically: true, encoding: .utf8)
    let output = try run(["swift", "build", "--disable-dependency-cache", "--product", "hello"], in: directory, status: 1)
    let refused = Set(output.matches(of: #/main\.swift:(\d+):\d+: /#).compactMap { Int($0.1) })
    #expect(refused == Set(3...lines.count), "\(output)")
  }
}
