import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Pictures

/// Set `FASTRAFT_SEEDS=300` to run 300 seeds in each mode.
@Suite("What a tally predicts comes true") struct TallyPredictionTests {
  private enum Prediction: String, CaseIterable {
    case enough = "enough are in flight"
    case waits = "and waits for"
    case fallsBack = "falls back to acks"
    case chooses = "will choose"
    case standstill = ", and cannot "
  }

  private struct Row {
    let tally: VoteTally
    let sentence: String
  }

  private func rows(of run: Run) -> [Row] {
    let view = run.clusterView(indexes: 1...1, history: MessageHistory(), pictures: .tokens)
    return view.tallies.filter { $0.outcome == .open }.flatMap { tally in
      TallyRow.rows(of: tally, in: view) { $0 }.map { Row(tally: tally, sentence: $0.sentences[0]) }
    }
  }

  private func sentences(_ cluster: String, _ commands: String) throws -> [String] {
    let lines = ["cluster drop-when-down " + cluster] + commands.split(separator: "; ").map(String.init)
    return rows(of: try Run.passing(lines.joined(separator: "\n"))).map(\.sentence)
  }

  /// The next command of a demo with faults, transfers and membership changes.
  private func command(_ number: UInt64, in run: Run) -> String {
    func draw(_ subject: UInt64, _ bound: Int) -> Int {
      Int(Randomness(seed: run.settings.seed).draw(.action, subject: subject, ordinal: number, below: UInt64(bound)))
    }
    let node = 1 + draw(1, run.nodeIDs.count)
    let faults = [
      "crash \(node)", "restart all", "isolate \(node)", "heal", "campaign \(node)", "transfer \(node)", "transfer \(node)",
      "add \(run.nodeIDs.count + 1)", "remove \(node)", "joint add \(run.nodeIDs.count + 1) remove \(node)", "read \(node) k", "tick",
    ]
    switch draw(2, 20) {
    case 0, 1: return "propose \(node) v\(number)"
    case 2: return faults[draw(3, faults.count)]
    default: return draw(4, 3) == 0 ? "play 4" : "play 1"
    }
  }

  /// Whether a count has reached its line, judged by the nodes' states and the simulator's record of commits.
  private func hasSucceeded(_ tally: VoteTally, from start: Cluster, in state: Cluster) -> Bool {
    guard let id = tally.counter, let node = state.running(id), let term = start.running(id)?.term else { return false }
    guard let index = tally.indexes?.upperBound else {
      if tally.purpose == .other { return state.lastReadRound?.event ?? 0 > start.eventCount }
      if tally.title == "pre-vote" { return node.term == term + 1 && (node.role == .candidate || node.role == .leader) }
      return node.role == .leader && node.term == term
    }
    if tally.proposer != nil { return state.commits[index]?.directCommits.contains { $0.node == id } == true }
    return node.term == term && (tally.purpose == .fastTrack ? node.replica.log.fast : node.knownCommit) >= index
  }

  private func comesTrue(_ prediction: Prediction, _ row: Row, from start: Cluster) -> Bool {
    let counter = row.tally.counter ?? noNode
    let index = row.tally.firstIndex
    let named = row.sentence.split(separator: Prediction.waits.rawValue).last ?? ""
    var awaited = Set(named.matches(of: /S(\d)/).compactMap { NodeID($0.1) })
    var state = start
    // After one timeout, a pre-candidate starts a new count in the same term.
    let end = start.time + (row.tally.title == "pre-vote" ? 1 : 2) * start.settings.electionTimeoutMicroseconds
    while state.time < end {
      let input = state.nextDueInput
      var isOld = false
      if case .deliver(let number) = input, let message = state.network.message(number)?.message {
        isOld = start.network.message(number) != nil
        if message.to == counter && !message.reject && (message.kind.isResponse || message.kind == .fastVote) {
          awaited.remove(message.from)
        }
      }
      state.apply(input)
      let isReached = hasSucceeded(row.tally, from: start, in: state)
      switch prediction {
      case .enough: if isReached { return isOld }
      case .waits: if awaited.isEmpty { return true }
      case .fallsBack: if state.running(counter)?.knownCommit ?? 0 >= index { return state.commits[index]?.track == .classic }
      case .chooses: if state.running(counter)?.replica.log.lastIndex ?? 0 >= index { return true }
      case .standstill: if isReached { return false }
      }
    }
    return prediction == .standstill
  }

  @Test(arguments: ["classic", "fast", "recommended"]) func inRandomDemos(mode: String) throws {
    var counts: [Prediction: Int] = [:]
    for seed in Seeds.range(usual: 40, sample: 3) {
      var run = try Run.passing("cluster nodes=\(3 + seed % 3) seed=\(seed) drop-when-down \(mode)\ncampaign 1\nsettle\n")
      for number in UInt64(0)..<150 {
        _ = try? run.perform(line: command(number, in: run))
        for row in rows(of: run) {
          guard let prediction = Prediction.allCases.first(where: { row.sentence.contains($0.rawValue) }) else { continue }
          counts[prediction, default: 0] += 1
          let isTrue = comesTrue(prediction, row, from: run.cluster)
          try #require(isTrue, "seed \(seed), event \(run.cursor), \(row.tally.title): \(row.sentence)")
        }
      }
    }
    let expected: [Prediction] = mode == "fast" ? Prediction.allCases : [.enough, .waits, .standstill]
    #expect((Sample.isFull ? expected : [.enough]).allSatisfy { counts[$0] != nil }, "\(counts)")
  }

  @Test func aTransferIsGivenAsTheReason() throws {
    let found = try sentences("recommended", "campaign 1; settle; transfer 4; propose 2 x; deliver all MsgFastProp")
    #expect(found.contains { $0.contains("is transferring the leadership") }, "\(found)")
    #expect(!found.contains { $0.contains("to commit") && $0.contains("in flight") }, "\(found)")
  }

  @Test func aProposerThatIsCutOffFromItsLeaderPromisesNoCommit() throws {
    let found = try sentences("recommended", "campaign 1; settle; isolate 1; propose 2 x; deliver all MsgFastProp; deliver 3>2")
    let own = found.filter { $0.hasPrefix("proposer S2") }
    #expect(!own.isEmpty && own.allSatisfy { $0.contains("but it needs the leader's append") }, "\(found)")
  }

  @Test func nobodyWaitsForNodesInALaterTerm() throws {
    let commands =
      "campaign 1; settle; crash 2; partition 1 2 | 3 4 5; propose 1 x; drop all; campaign 3; deliver all MsgVote; drop all; heal"
    let found = try sentences("classic", commands).filter { $0.hasPrefix("S1 ") }
    #expect(found == ["S1 has 1 ack, needs 3 to commit"])
  }

  @Test func aThresholdIsThatOfTheBrokenRule() throws {
    let found = try sentences("nodes=3 fast break=M2", "campaign 1; settle; propose 3 x to 1")
    #expect(found.first?.contains("needs 2") == true, "\(found)")
  }
}
