import RandomSchedules
import Runs
import Simulation
import Testing
import Trials

@Suite("Random schedules check that responses do not multiply appends") struct ResendCheckTests {
  @Test("The soak catches a leader that resends a whole window, and the same seed passes without that") func mutant() throws {
    let mutants = Mutant.all(named: ["wholeWindowResent"])
    let seeds = (UInt64(1)...400).lazy.map { SoakSeed(seed: $0, eventCount: 300, isRecommended: true, mutants: mutants) }
    let caught = try #require(seeds.first { if case .multiplied = $0.failure { true } else { false } })
    #expect(SoakSeed(seed: caught.seed, eventCount: 300, isRecommended: true).failure == nil)
  }

  @Test("Probes that go back one entry at a time are no resends") func probes() {
    var schedule = RandomSchedule(seed: 1_210_897, nodeCount: 4, isRecommended: true, allowsLastingFaults: true)
    schedule.run(eventCount: 1000)
    #expect(schedule.failure == nil && schedule.inputs.count > 838)
  }
}
