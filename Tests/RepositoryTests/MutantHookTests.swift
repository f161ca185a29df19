import Foundation
import Raft
import TestSupport
import Testing

@Suite("Mutant hooks in the core") struct MutantHookTests {
  @Test("Each mutant has exactly one hook, so each rule is stated once") func oneHookEach() throws {
    var places: [Substring: [String]] = [:]
    for path in try SourceTree.files(below: "Sources/Raft", suffix: ".swift") {
      for hook in try SourceTree.text(path).matches(of: #/contains\(\.(\w+)\)/#) { places[hook.1, default: []].append(path) }
    }
    for rule in BrokenRule.allCases {
      let found = places["\(rule)"] ?? []
      #expect(found.count == 1, "\(rule) has hooks in \(found)")
    }
  }
}
