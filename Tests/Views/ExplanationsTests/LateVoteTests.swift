import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Tallies tell counted, late and in-flight votes apart") struct LateVoteTests {
  /// S2 and S4 collide. S1 and S2 hold x, the others hold y, and only S1's vote is counted.
  private static let collision = "contend 2 x 4 y; deliver 2>1 MsgFastProp; deliver 4>3 MsgFastProp; deliver 4>5 MsgFastProp"
  private static let choice = collision + "; deliver 2>1 MsgFastVote; deliver 3>1 MsgFastVote"

  private func tallies(_ lines: String, settings: String = "fast") throws -> [VoteTally] {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 " + settings, rules: .current))
    for line in ("campaign 1; settle; " + lines).split(separator: "; ") { try run.perform(line: String(line)) }
    return run.clusterView().tallies
  }

  @Test func aValueWinsWithTwoVotesAgainstThree() throws {
    let tally = try #require(tallies(Self.choice + "; deliver 4>1 MsgFastVote").first)
    #expect(tally.options[0].marks == [1: .own, 2: .counted, 3: .missing, 4: .missing, 5: .missing])
    #expect(tally.options[1].marks == [1: .missing, 2: .missing, 3: .counted, 4: .late, 5: .inFlight])
    #expect(tally.options.map(tally.standing) == ["chosen", "1 late"])
    #expect(tally.reasons.first == "x had 2 of the first 3 votes")
  }

  @Test func aLeaderThatVotedForTheLoserOnlyHasTheWinner() throws {
    let tally = try #require(tallies(Self.collision + "; deliver 3>1 MsgFastVote; deliver 4>1 MsgFastVote").first)
    #expect(tally.options.map { $0.marks[1] } == [.own, .holding])
    #expect(tally.reasons.first == "y had 2 of the first 3 votes")
  }

  @Test func aTieAndAnEagerChoiceAreNamed() throws {
    let threeValues = "contend 2 x 3 y 4 z; deliver 2>1 MsgFastProp; deliver 3>1 MsgFastVote; deliver 4>1 MsgFastVote"
    #expect(try tallies(threeValues).first?.reasons.last == "it won a tie at 1 vote each")
    #expect(try tallies(Self.collision, settings: "fast eager").first?.reasons.first == "x reached the leader first")
  }

  @Test func theFifthVoteIsInFlightAndThenLate() throws {
    let commit = "propose 2 x; deliver all MsgFastProp; deliver 2>1 MsgFastVote; deliver 3>1 MsgFastVote; deliver 4>1 MsgFastVote"
    #expect(try tallies(commit).first?.options[0].marks == [1: .own, 2: .counted, 3: .counted, 4: .counted, 5: .inFlight])
    #expect(try tallies(commit + "; deliver 5>1 MsgFastVote").first?.options[0].marks[5] == .late)
    #expect(try tallies(commit + "; drop 5>1 MsgFastVote").first?.options[0].marks[5] == .missing)
  }

  @Test func anElectionHasLateVotes() throws {
    let election = try #require(tallies("tick").first { $0.title == "term 1" })
    #expect(election.options[0].voters(.late).count == 2)
  }

  /// Watches only the messages and the leader's log, not the decisions that the tallies are built from.
  @Test func onRandomRuns() throws {
    var lateCount = 0
    for seed in 1...Seeds.count(usual: 40, sample: 3) {
      var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 fast seed=\(seed)", rules: .current))
      for line in ["campaign 1", "settle", "contend 2 x 3 y 4 z"] { try run.perform(line: line) }
      var inputs = RandomInputs(seed: seed)
      var early: [LogIndex: Set<NodeID>] = [:]
      for _ in 0..<40 {
        let lastIndex = run.cluster.node(1)?.raft?.replica.log.lastIndex ?? 0
        for case .delivered(let item) in run.apply(inputs.next(run.cluster)).facts where item.message.kind == .fastVote {
          guard item.message.to == 1, !item.message.reject else { continue }
          for entry in item.message.entries where entry.index > lastIndex { early[entry.index, default: []].insert(item.message.from) }
        }
        guard run.cluster.leader == 1, run.cluster.node(1)?.raft?.term == 1 else { break }
        for tally in run.clusterView().tallies where tally.purpose == .fastTrack && tally.outcome == .open {
          for option in tally.options {
            let earlyVoters = early[tally.number] ?? []
            #expect(option.voters(.late).isDisjoint(with: earlyVoters), "seed \(seed), event \(run.cursor)")
            if !option.isChosen { #expect(option.voters(.counted).isSubset(of: earlyVoters), "seed \(seed), event \(run.cursor)") }
            lateCount += option.voters(.late).count
          }
        }
      }
    }
    #expect(lateCount > 20)
  }
}
