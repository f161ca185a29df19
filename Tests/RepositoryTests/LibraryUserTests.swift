import Foundation
import TestSupport
import Testing

/// Somebody who depends on the library, in a package of its own.
@Suite("A package that uses the library alone") struct LibraryUserTests {
  private static let swift = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map { "\($0)/swift" }
    .first { FileManager.default.isExecutableFile(atPath: $0) }

  private func run(_ arguments: [String], in directory: URL, status: Int32 = 0) throws -> String {
    let process = Process()
    let output = directory.appending(path: "output.txt")
    try Data().write(to: output)
    process.executableURL = URL(filePath: try #require(Self.swift))
    process.arguments = arguments
    process.currentDirectoryURL = directory
    // A user's build, not that of the tests.
    process.environment = ProcessInfo.processInfo.environment.filter { $0.key != "FASTRAFT_OPTIMIZED" }
    process.standardOutput = try FileHandle(forWritingTo: output)
    process.standardError = process.standardOutput
    try process.run()
    process.waitUntilExit()
    let text = try String(contentsOf: output, encoding: .utf8)
    try #require(process.terminationStatus == status, "\(text)")
    return text
  }

  /// The first Swift in the part of the README that is about the library.
  private func example() throws -> String {
    let part = try #require(try SourceTree.text("README.md").components(separatedBy: "### Use the library").last)
    return try #require(part.components(separatedBy: "```swift\n").dropFirst().first?.components(separatedBy: "```").first)
  }

  @Test(
    "fetches no other package, and the README's example runs to a commit", .enabled(if: swift != nil, "there is no swift command"),
    .timeLimit(.minutes(15)))
  func readme() throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "library-user-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: directory) }
    try FileManager.default.createDirectory(at: directory.appending(path: "Sources/user"), withIntermediateDirectories: true)
    let manifest = """
      // swift-tools-version: 6.2
      import PackageDescription
      let package = Package(
        name: "user", dependencies: [.package(path: "\(SourceTree.root.path)", traits: [])],
        targets: [
          .executableTarget(name: "user", dependencies: [.product(name: "Raft", package: "\(SourceTree.root.lastPathComponent)")])
        ])
      """
    try manifest.write(to: directory.appending(path: "Package.swift"), atomically: true, encoding: .utf8)
    try example().write(to: directory.appending(path: "Sources/user/main.swift"), atomically: true, encoding: .utf8)
    let output = try run(["run", "--quiet", "user"], in: directory)
    #expect(Set(output.split(separator: "\n")).isSuperset(of: ["node 1: hello", "node 2: hello", "node 3: hello"]))
    // What was fetched stands there.
    let checkouts = try? FileManager.default.contentsOfDirectory(atPath: directory.appending(path: ".build/checkouts").path)
    #expect((checkouts ?? []).isEmpty)
    try refusesMistakes(in: directory)
  }

  /// A node, a term and an index are not taken for each other, and who leads has to be unwrapped.
  private func refusesMistakes(in directory: URL) throws {
    let mistakes = [
      "Config(id: index)", "Config(id: term)", "Entry(term: index)", "Entry(index: node)", "Peer(id: SoftState().leader)", "noNode",
    ]
    let lines = ["import Raft", "let (node, term, index): (NodeID, Term, LogIndex) = (1, 2, 3)"] + mistakes.map { "_ = \($0)" }
    try lines.joined(separator: "\n").write(to: directory.appending(path: "Sources/user/main.swift"), atomically: true, encoding: .utf8)
    let output = try run(["build", "--product", "user"], in: directory, status: 1)
    let refused = Set(output.matches(of: #/main\.swift:(\d+):\d+: /#).compactMap { Int($0.1) })
    #expect(refused == Set(3...lines.count), "\(output)")
  }
}
