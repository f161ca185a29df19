import ClusterView
import Raft
import TerminalUI
import Testing

@testable import Pictures

@Suite("A tally in words") struct TallyMeterTests {
  /// Two of five nodes have voted for x.
  private var votes: VoteTally {
    var tally = VoteTally(index: 2, purpose: .fastTrack)
    tally.options = [VoteTally.Option(label: "x", marks: [1: .own, 2: .counted, 3: .inFlight, 4: .inFlight, 5: .missing])]
    tally.fastQuorum = 4
    tally.classicQuorum = 3
    return tally
  }

  @Test func votesInFlightDoNotCount() {
    let meter = TallyMeter(tally: votes)
    #expect(meter.summaries { $0.label }.first == "x: 2 of 4 votes")
    #expect(meter.openings(of: "S1") == ["S1 needs"])
    #expect(meter.verdicts(isAboveDemand: false).isEmpty)
  }

  @Test func withoutAFastQuorumTheVotesOnlyChoose() {
    var tally = votes
    tally.obstacle = "two nodes are down"
    let meter = TallyMeter(tally: tally)
    #expect(meter.openings(of: "S1").first == "S1 chooses after")
    #expect(meter.demands.first == "3 votes")
    #expect(meter.verdicts(isAboveDemand: false).first?.plain == "no fast quorum")
  }

  @Test func aJointQuorumNamesTheHalfThatIsShort() {
    var tally = VoteTally(title: "term 2", purpose: .election)
    tally.thresholds = [
      VoteTally.Threshold(3, of: 3, "vote", to: "win", isReached: true), VoteTally.Threshold(1, of: 2, "vote", to: "win", isReached: false),
    ]
    let meter = TallyMeter(tally: tally)
    #expect(meter.demands.first == "3 new, 2 old")
    #expect(meter.verdicts(isAboveDemand: false).first?.plain == "only 1 old")
  }
}
