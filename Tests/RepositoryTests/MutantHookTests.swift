import Foundation
import Platform
import Raft
import TestSupport
import Testing

@Suite("Mutant hooks in the core") struct MutantHookTests {
  @Test("Each mutant has exactly one hook, so each rule is stated once") func oneHookEach() throws {
    var places: [Substring: [String]] = [:]
    for path in try SourceTree.files(below: "Sources/Library/Raft", suffix: ".swift") {
      for hook in try SourceTree.text(path).matches(of: #/contains\(\.(\w+)\)/#) { places[hook.1, default: []].append(path) }
    }
    // These break a rule of release 0.13, so a second hook makes the node resend forwards as that release did.
    let resendingForwards: [BrokenRule] = [.wholeBacklogResent, .resentForwardHasNoTerm, .forwardOutlivesLeader]
    for rule in BrokenRule.allCases {
      let found = places["\(rule)"] ?? []
      #expect(found.count == (resendingForwards.contains(rule) ? 2 : 1), "\(rule) has hooks in \(found)")
    }
  }

  @Test("A hook compiles to nothing unless the trait Program is enabled", .fullRunOnly, arguments: [true, false])
  func hooksNeedTheTrait(hasTrait: Bool) throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "hooks-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: directory) }
    let probe = """
      @_silgen_name("mutantBranch") func mutantBranch()
      package func probe(_ broken: BrokenRules, index: LogIndex) {
        if broken.contains(.slotOverwritten) || !broken.isSound || !broken.isEmpty { mutantBranch() }
        if broken.highestWins(at: index) || broken.middleWins(at: index) { mutantBranch() }
      }
      """
    let (source, assembly) = (directory.appending(path: "Probe.swift"), directory.appending(path: "probe.s"))
    try probe.write(to: source, atomically: true, encoding: .utf8)
    let core = ["Instrumentation/Mutants/BrokenRule", "Instrumentation/Mutants/BrokenRules", "Model/LogIndex"]
    let compiler = try Subprogram.run(
      "swiftc",
      ["-O", "-wmo", "-S", "-package-name", "p", "-module-name", "Probe", "-o", assembly.path, source.path]
        + core.map { "\(SourceTree.root.path)/Sources/Library/Raft/\($0).swift" } + (hasTrait ? ["-DProgram"] : []))
    try #require(compiler.status == 0)
    #expect(try String(contentsOf: assembly, encoding: .utf8).contains("mutantBranch") == hasTrait)
  }
}
