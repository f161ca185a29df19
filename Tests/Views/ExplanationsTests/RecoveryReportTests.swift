import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Recovery, slot by slot") struct RecoveryReportTests {
  private func run(_ name: String, until step: String? = nil) throws -> Run {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    let steps = runner.scenario.steps
    let last = step.map { wanted in steps.firstIndex { $0.text == wanted } ?? steps.count } ?? steps.count
    for _ in 0..<last { _ = runner.advance() }
    return runner.run
  }

  @Test("A crashed leader's fast commit is recovered from the reports, each linked to its message") func recovers()
    throws
  {
    let run = try run("leader-dies-after-fast-commit", until: "expect leader 5")
    let report = try #require(run.recovery())
    #expect(report.candidate == 5)
    #expect(report.term == 2)
    #expect(report.headline == "S5 won term 2 with 3 votes and recovered 1 entry")
    // S2's vote arrived after the election was decided, so it is shown but not counted.
    #expect(report.grants.map(\.voter) == [5, 3, 4, 2])
    #expect(report.grants.map(\.isLate) == [false, false, false, true])
    #expect(report.grants.map(\.reportedCount) == [1, 1, 1, 1])
    let late = try #require(report.lateReports.first)
    #expect(report.lateReports.count == 1 && late.voter == 2 && late.index == 2 && late.tag == "x" && late.holding == .selfApproved)
    #expect(late.message != nil && late.event == report.grants[3].event)
    #expect(report.grantCount == 3)
    #expect(report.grants[0].messages.isEmpty)
    #expect(report.quorum == 3)
    #expect(report.majority == 2)
    let slot = try #require(report.slots.first)
    #expect(report.slots.count == 1)
    #expect(slot.index == 2)
    #expect(slot.reports.map(\.voter) == [3, 4, 5])
    #expect(slot.reports.allSatisfy { $0.holding == .selfApproved && $0.tag == "x" && $0.term == 1 })
    #expect(slot.reports[2].message == nil)
    #expect(slot.isByMajority)
    #expect(slot.newTerm == 2)
    #expect(report.endIndex == 3)
  }

  @Test("During an election, the report previews what would be recovered") func running() throws {
    var run = try run("leader-dies-with-minority", until: "deliver 4>2 MsgVote")
    var report = try #require(run.recovery())
    #expect(report.isRunning)
    #expect(report.headline == "S4 is a candidate in term 2 and has 2 of the 3 votes it needs")
    #expect(report.slots.isEmpty)
    try run.perform(line: "deliver 4>2 MsgVote")
    try run.perform(line: "deliver 2>4 MsgVoteResp")
    report = try #require(run.recovery())
    #expect(report.wonByEvent == run.cursor)
    let slot = try #require(report.slots.first)
    #expect(slot.reports.map(\.holding) == [.selfApproved, .nothing, .nothing])
    #expect(!slot.isByMajority)
    #expect(slot.choice.tag == "x" && slot.choice.voters.count == 1 && slot.reports.count == 3)
  }

  @Test("Every election is kept, and an event maps to the latest one at or before it") func kept() throws {
    let run = try run("leader-dies-after-fast-commit")
    #expect(run.recoveries.map(\.candidate) == [1, 5])
    let second = try #require(run.recoveries.last)
    #expect(run.recovery(at: second.event - 1)?.candidate == 1)
    #expect(run.recovery(at: second.event)?.isRunning == true)
    #expect(run.recovery(at: 0) == nil)
  }

  @Test("The reports equal the core's own records after every event of random runs") func equalsCore() {
    var recoveredCount = 0
    var previewCount = 0
    for seed in 1...Seeds.count(usual: 40, sample: 10) {
      var run = Run(settings: RandomInputs.settings(seed: seed))
      var inputs = RandomInputs(seed: seed)
      var witness = ElectionWitness()
      for _ in 0..<160 {
        let record = run.apply(inputs.next(run.cluster))
        witness.see(record)
        guard let report = run.recovery() else { continue }
        let problem = witness.objection(to: report, in: run.cluster)
        #expect(problem == nil, "seed \(seed), event \(run.cursor)")
        recoveredCount += report.isRunning ? 0 : report.slots.count
        previewCount += report.isRunning ? report.slots.count : 0
        if problem != nil { return }
      }
    }
    // Make sure that the comparisons above were not vacuous.
    #expect(recoveredCount > Sample.size(20, full: 200))
    #expect(previewCount > Sample.size(0, full: 20))
  }
}

/// Records the vote responses and each new leader's recovery decisions, in order to check a `RecoveryReport` against them.
private struct ElectionWitness {
  private var recovered: [Term: [NodeID: [Decision]]] = [:]
  private var grants: [MessageNumber: Message] = [:]
  private var quorums: [Term: Int] = [:]

  mutating func see(_ record: EventRecord) {
    for fact in record.facts {
      if case .delivered(let item) = fact, item.message.kind == .voteResponse { grants[item.number] = item.message }
      guard case .decision(let node, let decision) = fact else { continue }
      switch decision {
      case .recovered, .recoveryEnded: pending[node, default: []].append(decision)
      case .roleChanged(.leader, let term, _): recovered[term, default: [:]][node] = pending.removeValue(forKey: node)
      default: break
      }
    }
  }

  private var pending: [NodeID: [Decision]] = [:]

  func objection(to report: RecoveryReport, in cluster: Cluster) -> String? {
    for slot in report.slots {
      for entry in slot.reports where entry.holding != .nothing && entry.voter != report.candidate {
        guard let number = entry.message, let message = grants[number] else { return "no message for \(entry)" }
        guard message.from == entry.voter, message.to == report.candidate, message.term == report.term,
          message.entries.contains(where: { $0.index == slot.index && $0.content == entry.content && $0.term == entry.term })
        else { return "message \(number) does not say \(entry)" }
      }
    }
    return report.isRunning ? objection(toRunning: report, in: cluster) : objection(toFinished: report)
  }

  private func objection(toFinished report: RecoveryReport) -> String? {
    guard report.wonByEvent != nil, let decisions = recovered[report.term]?[report.candidate] else { return nil }
    var slots = report.slots[...]
    for decision in decisions {
      switch decision {
      case .recovered(let index, let content, let reports, let grants, let byMajority):
        guard let slot = slots.popFirst() else { return "a slot is missing at \(index)" }
        let same =
          slot.index == index && slot.choice.content == content && slot.isByMajority == byMajority
          && slot.reports.map(\.voter) == reports.map(\.voter) && slot.reports.map(\.content) == reports.map(\.content)
          && slot.choice.voters == reports.filter { $0.content == content }.map(\.voter)
          && report.grants.filter { !$0.isLate }.map(\.voter).sorted() == grants.sorted() && report.majority == grants.count / 2 + 1
        if !same { return "slot \(slot) is not \(decision)" }
      case .recoveryEnded(let index, _): if report.endIndex != index { return "recovery ended at \(index)" }
      default: break
      }
    }
    return slots.isEmpty ? nil : "too many slots"
  }

  private func objection(toRunning report: RecoveryReport, in cluster: Cluster) -> String? {
    guard let replica = cluster.node(report.candidate)?.raft?.replica else { return "the candidate is down" }
    let voters = replica.tracker.voterNodes.filter { replica.campaignVote(of: $0) == true }
    if report.grants.filter({ !$0.isLate }).map(\.voter).sorted() != voters { return "grants are of \(voters)" }
    for slot in report.slots {
      for entry in slot.reports {
        let held =
          entry.voter == report.candidate
          ? replica.slots.entry(at: slot.index) : replica.candidacy?.report(of: entry.voter)?.entry(at: slot.index)
        if held?.content ?? .none != entry.content { return "\(entry.voter) reported \(String(describing: held))" }
      }
    }
    return nil
  }
}
