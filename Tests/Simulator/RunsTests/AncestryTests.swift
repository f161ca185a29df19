import Simulation
import Testing

@testable import Runs

@Suite struct AncestryTests {
  @Test("a branch with many ancestors has what its inputs give on a single branch") func manyAncestors() throws {
    var run = Run(settings: ClusterSettings())
    try run.perform(line: "campaign 1")
    try run.perform(line: "settle")
    for round in 0..<40 {
      try run.perform(line: round.isMultiple(of: 3) ? "contend 2 a\(round) 3 b\(round)" : "propose 4 v\(round)")
      try run.perform(line: "settle")
      run.seek(to: run.cursor - round % 7)
      run.fork()
    }
    var plain = Run(settings: run.settings)
    for event in 1...run.eventCount { plain.apply(try #require(run.input(of: event))) }
    #expect(plain.stateDigest() == run.stateDigest())
    #expect(run.milestones == plain.milestones && run.actions == plain.actions)
    #expect(run.journal.timings(on: run.branch) == plain.journal.timings(on: 0))
    for event in stride(from: 0, to: run.eventCount, by: 11) {
      #expect(run.milestones(in: event...event + 50) == plain.milestones.filter { (event...event + 50).contains($0.event) })
      #expect(run.nextMilestone(after: event) == plain.nextMilestone(after: event))
      #expect(run.previousMilestone(before: event) == plain.previousMilestone(before: event))
      #expect(run.journal.occurrences(on: run.branch, after: event) == plain.journal.occurrences(on: 0, after: event))
    }
    let ranges = stride(from: 1, to: run.eventCount, by: 30).map { $0...$0 + 29 }
    let tops = ranges.compactMap { range in plain.milestones.last { range.contains($0.event) }?.event }
    #expect(run.topMilestones(in: ranges) { _ in 0 }.map(\.event) == tops)
  }

  @Test("a seek on a branch starts from the nearest checkpoint of any ancestor") func nearestCheckpoint() throws {
    var run = Run(settings: ClusterSettings())
    try run.perform(line: "play 2000")
    run.fork()
    run.seek(to: 100)
    #expect(run.checkpoint(upTo: 99).eventCount == 96)
    #expect(run.checkpoint(upTo: 1900).eventCount == 1792)
  }
}
