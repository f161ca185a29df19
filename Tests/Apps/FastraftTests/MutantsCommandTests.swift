import Foundation
import TestSupport
import Testing

@Suite("fastraft mutants", .ownThread) struct MutantsCommandTests {
  @Test("Prints which checks caught each mutant, and the totals", .fullRunOnly)
  func table() throws {
    let result = try Fastraft.run(["mutants", "--only", "M1,refusalCountsAsGrant", "--seeds", "1", "--events", "50", "--states", "2000"])
    let lines = result.output.split(separator: "\n").map(String.init)
    #expect(result.status == 0, "\(result.output) \(result.errors)")
    #expect(lines.count == 4 && lines[1].hasPrefix("M1 halfIsClassicQuorum  R1  "), "\(result.output)")
    #expect(lines[1].contains("leader-completeness, 5 steps"))
    #expect(lines[3].hasPrefix("unsafe: 2 of 2 caught, "))
    let markdown = try Fastraft.run(["mutants", "--only", "m1", "--seeds", "1", "--events", "50", "--states", "2000", "--markdown"])
    #expect(markdown.output.hasPrefix("| mutant | rule | expected | scenarios | soak | search |\n| --- "))
  }

  @Test("Exits with 1 if an unsafe mutant survives")
  func unnoticed() throws {
    let result = try Fastraft.run(["mutants", "--only", "readsAtClassicCommit", "--seeds", "1", "--events", "1", "--states", "10"])
    #expect(result.status == 1 && result.output.contains("; not caught: readsAtClassicCommit"), "\(result.output) \(result.errors)")
  }

  @Test("Lists all mutants, and reports a bad argument in one line")
  func arguments() throws {
    let list = try Fastraft.run(["mutants", "--list", "--only", "slotOverwritten"]).output
    #expect(list.hasPrefix("M9            slotOverwritten\n              R2: "), "\(list)")
    for (arguments, validationError) in [
      (["--only", "M99"], "--only M99: did you mean \"M9\"?"), (["--seeds", "0"], "--seeds 0: expected a number of at least 1"),
      (["--tests", "/nonexistent"], "--tests /nonexistent: expected an executable file"),
    ] {
      let result = try Fastraft.run(["mutants"] + arguments)
      #expect(result.status == 64 && result.errors.contains(validationError), "\(result.errors)")
    }
  }
}
