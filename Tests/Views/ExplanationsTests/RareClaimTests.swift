import Runs
import Testing

@testable import Explanations
@testable import Raft
@testable import Simulation

/// Random runs never produce the `EventClaim`s tested here. Each test checks that a true claim is accepted and false ones are rejected.
@Suite("Claims about errors, recordings and violations") struct RareClaimTests {
  private func transition(_ run: Run) throws -> Transition {
    Transition(run: run, record: try #require(run.record(of: run.cursor)), before: run.at(run.cursor - 1).cluster, after: run.cluster)
  }

  private func expect(_ event: Transition, right: EventClaim, wrong: [EventClaim], sourceLocation: SourceLocation = #_sourceLocation) {
    let results = ([right] + wrong).map(event.holds)
    #expect(results == [true] + wrong.map { _ in false }, "\(right)", sourceLocation: sourceLocation)
  }

  @Test("A claim that a request was rejected holds only if the core rejects it with that error") func refused() throws {
    let dropped = RaftError.proposalDropped(.noLeader).description
    expect(
      try transition(Story("nodes=3 classic", "propose 2 x").run), right: .fact(.refused(2, reason: dropped)),
      wrong: [.fact(.refused(1, reason: dropped)), .fact(.refused(2, reason: RaftError.stopped.description))])
    let isAccepted = try transition(Story("nodes=3 classic", "campaign 1\nsettle\npropose 2 x").run).holds(.refused(2, reason: dropped))
    #expect(!isAccepted)
  }

  @Test("A claim that a storage read failed holds only for the right node and retry delay") func readFailed() throws {
    let event = try transition(Story("nodes=3 classic", "campaign 1\nsettle\ntick").run)
    var paused = event.after
    paused.nodes[0].raft?.raw.replica.log.readPause.begin(.unavailable, ticksMax: 10)
    func failure(at node: NodeID, ticks: Int) -> EventClaim {
      .fact(.decision(node, .readFailed(what: "entries", error: .unavailable, retryTicks: ticks)))
    }
    expect(
      Transition(run: event.run, record: event.record, before: event.before, after: paused), right: failure(at: 1, ticks: 1),
      wrong: [failure(at: 1, ticks: 2), failure(at: 2, ticks: 1), failure(at: 2, ticks: 0)])
  }

  @Test("A fact about a real node must match the step of its recording") func recorded() throws {
    let node = try #require(Story("nodes=3 classic", "campaign 1\nsettle").run.cluster.running(2)?.raw)
    let heartbeat = Message(kind: .heartbeat, to: 2, from: 1, term: 1)
    let change = MemberChange(kind: .remove, node: 3).confChange
    let steps: [(event: RecordedStep.Event, right: RecordedFact, wrong: RecordedFact)] = [
      (.begins(RecordedNode(node), .first), .begins(applied: 1), .begins(applied: 2)),
      (.begins(RecordedNode(node), .continues), .continues, .beginsAgain(applied: 1)),
      (.takes([.tick, .tick]), .ticked(2), .ticked(3)),
      (.takes([.step(heartbeat)]), .arrived(heartbeat), .arrived(Message(kind: .heartbeat, to: 2, from: 3, term: 1))),
      (.takes([.propose([[120]])]), .proposed([EntryValue(Entry(data: [120]))]), .proposed([.text("y")])),
      (.takes([.proposeConfChange(change)]), .proposedChange(.membership("-S3")), .appliedChange(.membership("-S3"))),
      (.takes([.readIndex(context: [1])]), .readAsked, .worked),
      (.takes([.reportUnreachable(1)]), .unreachable(1), .unreachable(3)),
      (.takes([.suspendFastProposals(true)]), .fastProposalsSwitched(false), .fastProposalsSwitched(true)),
      (.takes([.suspendDirectCommits(true)]), .directCommitsSwitched(false), .directCommitsSwitched(true)),
      (.takes([.ready, .advance]), .worked, .lost(count: 1, to: 2)),
      (.faultApplied("heal", links: nil), .faultApplied("heal"), .faultApplied("cut 1 2")),
      (.ends("it stopped"), .ends(reason: "it stopped"), .ends(reason: "it crashed")),
    ]
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 classic recorded", rules: .current))
    for (event, right, wrong) in steps {
      let record = run.apply(.recorded(RecordedStep(node: 2, time: 0, event: event)))
      #expect(record.facts.contains(.recorded(2, right)), "\(record.facts)")
      expect(try transition(run), right: .fact(.recorded(2, right)), wrong: [.fact(.recorded(2, wrong))])
    }
  }

  private func contrast(_ cluster: String, _ lines: String) throws -> (Transition, Contrast) {
    let whole = try Story(cluster, lines.replacing("; ", with: "\n")).run
    let run = whole.at(try #require(whole.cluster.violations.first).event)
    return (try transition(run), try #require(Contrast(run, brokenAt: run.cursor)))
  }

  @Test("What would have avoided a violation is checked by replaying it") func avoidable() throws {
    let (first, second) = ("campaign 1; campaign 3; deliver 1>2; deliver 2>1; crash 2", "restart 2; deliver 3>2; deliver 2>3")
    let (event, right) = try contrast("nodes=3 classic break=voteForgotten", "\(first); \(second)")
    guard case .withAllRules(let isComplete, let divergence?) = right else { throw Story.Missing(log: "\(right)") }
    let wrong: [RunDifference.Divergence?] = [
      nil, .init(event: 1, here: divergence.here, there: divergence.there), .init(event: divergence.event, here: "S2 crashes", there: nil),
      .init(event: divergence.event, here: nil, there: divergence.here),
    ]
    expect(
      event, right: .avoidable(right),
      wrong: [.avoidable(.withAllRules(isComplete: !isComplete, divergence: divergence))]
        + wrong.map { .avoidable(.withAllRules(isComplete: isComplete, divergence: $0)) })

    let (wiped, omission) = try contrast("nodes=3 classic", "tick; \(first); wipe 2; \(second)")
    guard case .without(let omitted, let command) = omission else { throw Story.Missing(log: "\(omission)") }
    expect(
      wiped, right: .avoidable(omission),
      wrong: [.without(event: 1, command: "tick"), .without(event: omitted - 1, command: command), right].map { .avoidable($0) })
  }

  @Test("Only a node that is writing a snapshot gives that as its reason not to campaign") func campaignRejection() throws {
    let cluster = try Story("nodes=3 classic prevote", "campaign 1\nsettle\ncampaign 2").run.cluster
    var follower = try #require(cluster.replica(of: 3))
    #expect(cluster.replica(of: 2)?.campaignRejectionReason() == .alreadyCampaigning && follower.campaignRejectionReason() == nil)
    follower.halt("a test")
    #expect(follower.campaignRejectionReason() == .halted)
  }
}
