import Testing

@testable import fastraft

@Suite("The verdict of fastraft chaos") struct ChaosTests {
  @Test("A run in which no key could be checked fails") func nothingChecked() throws {
    #expect { try ChaosCommand.verdict(checkedCount: 0, undecidedCount: 7) } throws: { ($0 as? Failure)?.status == 1 }
    #expect(
      try ChaosCommand.verdict(checkedCount: 1, undecidedCount: 7)
        == "linearizable, and no acknowledged write is lost: 1 key; 7 had too many concurrent requests to check")
  }
}
