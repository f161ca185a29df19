import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("L1: links with a limited capacity") struct LimitedLinkTests {
  private func ratios(_ links: LimitedLinks, rules: Release = .current) -> WaitRatios {
    WaitRatios(links.waits(.recommended, rules: rules), classic: links.waits(.classic))
  }

  @Test("A lone classic write takes the time of its value's two trips") func capacity() throws {
    var links = LimitedLinks(bytesPerSecond: 100_000, valueByteCount: 2_000, clientCount: 1)
    links.latencyMicroseconds = 0
    links.writeCount = 1
    #expect((40_000...42_000).contains(try #require(links.waits(.classic)[0])))
  }

  @Test("Waiting values do not flood a link, as they did in 0.13", arguments: [3, 5], [(3_000, 32), (60_000, 1)])
  func flood(nodeCount: Int, load: (valueByteCount: Int, clientCount: Int)) {
    var links = LimitedLinks(bytesPerSecond: 200_000, valueByteCount: load.valueByteCount, clientCount: load.clientCount)
    links.nodeCount = nodeCount
    let own = ratios(links)
    #expect(own.overall <= 1.1 && own.unansweredCount == 0)
    #expect(ratios(links, rules: .release13).overall > 1.1)
  }

  @Test("On random setups, the mean wait is at most 1.10 of classic Raft's") func random() {
    for seed in Seeds.range(usual: 100, sample: 3) {
      let links = LimitedLinks(seed: seed)
      let own = ratios(links)
      #expect(own.overall <= 1.1 && own.unansweredCount == 0, "seed \(seed): \(own.overall) with \(links)")
    }
  }

  @Test("The soak finds a proposer that resends its whole backlog") func soak() throws {
    let mutant = try #require(Mutant.named("wholeBacklogResent"))
    let failures = (1...UInt64(40)).lazy.compactMap { SoakSeed(seed: $0, eventCount: 50, isRecommended: true, mutants: [mutant]).failure }
    #expect(failures.first?.description.contains("after a stall") == true)
  }

  @Test("The waits return to normal after a stall", arguments: [ComparedMode.classic, .paper, .tuned, .recommended]) func stall(
    mode: ComparedMode
  ) {
    for seed in Seeds.range(usual: 100, sample: 2) {
      var settings = mode.standardSettings
      settings.seed = seed
      settings.nodeCount = 3 + Int(seed % 3)
      #expect(StallTrial(like: settings).run() == nil, "seed \(seed)")
    }
  }
}
