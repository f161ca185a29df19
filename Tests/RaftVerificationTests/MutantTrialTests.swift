import Foundation
import Raft
import RaftSimulation
import RaftVerification
import Testing

@Suite("What notices a mutant") struct MutantTrialTests {
  /// The rows of the mutant table in the documentation: the mutant's name, then what detected it.
  private static let rows: [[String]] = {
    let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
      .appendingPathComponent("Documentation/Mutants.md")
    let text = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
    let lines = text.split(separator: "\n").filter { $0.hasPrefix("| ") && !$0.hasPrefix("| mutant") && !$0.hasPrefix("| ---") }
    return lines.map { $0.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) } }
  }()

  private static func name(_ row: [String]) -> String { row[0].split(separator: " ").first.map(String.init) ?? "" }

  @Test("The table in the documentation has a row for each mutant, in the order of the catalogue")
  func complete() {
    #expect(Self.rows.map(Self.name) == Mutant.all.map(\.name))
    #expect(Self.rows.allSatisfy { $0.count == 7 })
  }

  /// A sample of the rows, excluding mutants that make a node trap.
  private static let share = rows.indices.filter { $0 % 9 == 4 }.map { rows[$0] }.filter { !$0.contains("trap") }

  @Test("What the table says of scenarios is so, for a share of it", arguments: share)
  func scenarios(row: [String]) throws {
    let mutant = try #require(Mutant.named(Self.name(row)))
    #expect(MutantTrial.scenarios(mutant) ?? "–" == row[3])
  }

  @Test("What it says of searches is so, where they are short", arguments: share.filter { $0[5].contains("steps") })
  func searches(row: [String]) throws {
    let mutant = try #require(Mutant.named(Self.name(row)))
    guard let found = MutantTrial.search(mutant, statesMax: 10_000) else { return }
    #expect(found == row[5])
  }

  @Test(
    "What is known to be unsafe and stood untested for long is noticed by its scenario",
    arguments: [
      "fastDespiteInheritedConfChange", "formerSlotContentWins", "olderWritesCountByIndex", "repeatedGrantWithoutHints",
    ])
  func survivors(name: String) throws {
    let mutant = try #require(Mutant.named(name))
    #expect(mutant.verdict == .unsafe && MutantTrial.scenarios(mutant) != nil)
  }
}
