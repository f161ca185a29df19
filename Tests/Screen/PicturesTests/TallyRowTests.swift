import ClusterView
import Raft
import TerminalUI
import Testing

@testable import Pictures

@Suite("A tally as a row") struct TallyRowTests {
  private let view = ClusterView.cluster(nodeCount: 5)

  /// Two of five nodes have voted for x.
  private var votes: VoteTally {
    var tally = VoteTally(index: 2, purpose: .fastTrack)
    tally.options = [VoteTally.Option(label: "x", marks: [1: .own, 2: .counted, 3: .inFlight, 4: .inFlight, 5: .missing])]
    tally.fastQuorum = 4
    tally.counter = 1
    tally.options[0].outlook.isReachedInFlight = true
    return tally
  }

  private func lines(of tally: VoteTally, width: Int = 80) -> [String] {
    var view = view
    view.tallies = [tally]
    var canvas = PictureCanvas(size: Size(width: width, height: 16), glyphs: .unicode)
    BoardDrawing(view: view).draw(in: canvas.bounds, on: &canvas)
    let rows = canvas.buffer.picture().split(separator: "\n").filter { $0.contains("┃") }
    return rows.map { $0.split(separator: " ").joined(separator: " ") }
  }

  @Test func votesInFlightHaveAPlaceButDoNotCount() {
    #expect(lines(of: votes) == ["index 2 x S1 S2 S3▷ S4▷ ┃ S1 has enough votes in flight to commit fast"])
  }

  @Test func withoutARehearsalOnlyTheCountIsGiven() {
    var tally = votes
    tally.options[0].outlook = VoteTally.Outlook()
    #expect(lines(of: tally) == ["index 2 x S1 S2 S3▷ S4▷ ┃ S1 has 2 votes, needs 4 to commit fast"])
  }

  @Test func aVoteThatCannotArriveHasNoPlace() {
    var tally = votes
    tally.options[0].marks.merge([4: .unreachable, 5: .unreachable]) { $1 }
    tally.obstacle = "two nodes are down"
    tally.reachableCount = 3
    tally.options[0].outlook.fallsBack = true
    #expect(lines(of: tally) == ["index 2 x S1 S2 S3▷ · ┃ too few votes, so S1 falls back to acks"])
  }

  @Test func eachHalfOfAJointQuorumHasARow() {
    var tally = VoteTally(index: 5, purpose: .replication)
    tally.counter = 1
    tally.options = [VoteTally.Option(label: "x", marks: [1: .own, 2: .counted, 3: .missing, 4: .missing, 5: .missing])]
    tally.thresholds = [0, 2].map { VoteTally.Threshold($0, of: 2, "ack", to: "commit", isReached: $0 == 2) }
    tally.thresholds[0].half = [3, 4, 5]
    tally.thresholds[1].half = [1, 2, 3]
    let lines = lines(of: tally)
    #expect(lines[0].hasPrefix("index 5 x · · ┃ S1 has 0 acks from new voters, needs 2"))
    #expect(lines[1].hasPrefix("x S1 S2 ┃ S1 has 2 acks from old voters"))
  }

  @Test("nine voters leave room for a sentence") func nineVoters() {
    var tally = votes
    tally.fastQuorum = 7
    tally.options[0].marks = Dictionary(uniqueKeysWithValues: (1...9).map { (NodeID(UInt64($0)), $0 == 1 ? .own : .inFlight) })
    #expect(lines(of: tally)[0].hasSuffix("enough in flight"))
  }
}
