import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The views give one account of a commit") struct CommitAgreementTests {
  /// A commit as the core decided it, with the length of the chain of messages behind it.
  private struct Commit {
    let counter: NodeID
    let isByVotes: Bool
    let isDirect: Bool
    let delays: Int
    let event: Int
  }

  /// Plays until the proposer knows that its value is committed. Returns the commit by which it knows, and the delays until then.
  private func play(_ run: inout Run, proposer: NodeID) throws -> (commit: Commit, answerDelays: Int) {
    var depths = [run.cursor: 0]
    var first: Commit?
    for _ in 0..<500 {
      run.playForward()
      let record = try #require(run.record(of: run.cursor))
      let depth = record.delivered.flatMap { depths[$0.sentByEvent] }.map { $0 + 1 }
      depths[record.number] = depth
      for case .decision(let node, let decision) in record.facts {
        func commit(byVotes: Bool, isDirect: Bool) -> Commit {
          Commit(counter: node, isByVotes: byVotes, isDirect: isDirect, delays: depth ?? -1, event: record.number)
        }
        switch decision {
        case .committedFast: first = first ?? commit(byVotes: true, isDirect: false)
        case .committedClassic: first = first ?? commit(byVotes: false, isDirect: false)
        case .committedByVotes: first = commit(byVotes: true, isDirect: true)
        case .committedByAcknowledgements: first = commit(byVotes: false, isDirect: true)
        default: break
        }
      }
      if run.cluster.running(proposer)?.knownCommit == 2 { return (try #require(first), depth ?? -1) }
    }
    throw CancellationError()
  }

  @Test(arguments: ["classic", "fast", "recommended"], [false, true]) func counterTrackAndDelays(mode: String, isUnequal: Bool) throws {
    for seed in Seeds.range(usual: 200, sample: 12) {
      let nodeCount = 3 + Int(seed % 3) * 2
      var run = try Run("nodes=\(nodeCount) seed=\(seed) tick=5s \(mode)", "settle")
      for (from, to) in (1..<nodeCount).flatMap({ from in (from + 1...nodeCount).map { (from, $0) } }) where isUnequal {
        try run.perform(line: "latency \(from)-\(to) \(5 + (Int(seed) * 37 + from * 53 + to * to * 29) % 140)")
      }
      let proposer = NodeID(2 + Int(seed / 3) % (nodeCount - 1))
      let start = run.cursor
      run.apply(.propose(node: proposer, value: "x"))
      let (commit, answerDelays) = try play(&run, proposer: proposer)
      let place: Comment = "seed \(seed): \(commit), answered after \(answerDelays)"

      let headline = try #require(run.news(since: start)?.items.first { $0.kind == .commit }, place).sentence
      let row = run.results(0..<1)[0]
      #expect(headline.hasPrefix("\(nodeName(commit.counter)) commits ‘x’"), "\(place): \(headline)")
      #expect(headline.contains("directly") == commit.isDirect && (row.outcome == .direct) == commit.isDirect, "\(place): \(headline)")
      if !commit.isDirect {
        #expect(
          headline.contains("on the fast track") == commit.isByVotes && (row.outcome == .fast) == commit.isByVotes, "\(place): \(headline)")
      }

      // A longer chain that arrived earlier may also have been needed, so the views may count more, but all the same.
      let told = try #require(headline.firstMatch(of: /after (\d+) delay/).flatMap { Int($0.1) }, "\(place): \(headline)")
      #expect(commit.isByVotes && commit.isDirect ? told == commit.delays : told >= commit.delays, "\(place): \(headline)")
      #expect(told == (commit.isDirect ? row.answeredAfter : row.committedAfter), "\(place): \(headline) \(row.text)")
      if !isUnequal { #expect(told == commit.delays && row.answeredAfter == answerDelays, "\(place): \(row.text)") }

      let view = run.clusterView()
      #expect(view.requestDelays.last?.arrivals.count == row.answeredAfter, place)
      let tally = try #require(view.tallies.first { $0.decidedIn == commit.event && $0.indexes == 2...2 }, place)
      #expect(tally.counter == commit.counter && (tally.purpose == .fastTrack) == commit.isByVotes, place)

      let line = try #require(run.lines(of: commit.event).first { $0.kind.isCommit }, place)
      let why = try #require(run.explainWhy(event: line.event, part: line.part))
      #expect(why.node == commit.counter && (line.kind == .fastCommit) == commit.isByVotes, place)
      #expect(why.headline.contains("directly") == commit.isDirect, place)
    }
  }
}
