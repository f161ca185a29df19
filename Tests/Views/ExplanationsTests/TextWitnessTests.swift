import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

/// Set `FASTRAFT_SEEDS=1000` to run 1000 seeds for each cluster configuration.
@Suite("Rendered text is checked independently against the cluster's state") struct TextWitnessTests {
  enum Kind: CaseIterable {
    case classic, fast, fastSlowDisks, joint, slowDisks, leases, direct, tunedDirect

    func settings(seed: UInt64) -> ClusterSettings {
      var settings = ClusterSettings(nodeCount: 3 + Int(seed % 3), seed: seed, fastPath: self == .fast || self == .fastSlowDisks)
      settings.learnerCount = self == .joint ? 1 : 0
      settings.hasSlowDisks = self == .slowDisks || self == .fastSlowDisks
      if self == .leases { (settings.preVote, settings.checkQuorum, settings.readsByLease) = (seed % 2 == 0, true, true) }
      if self == .tunedDirect { settings.options = .tuned }
      if self == .direct || self == .tunedDirect {
        settings.fastPath = true
        settings.options[.direct] = true
      }
      return settings
    }
  }

  @Test(
    "Counts, step-downs, split votes and suggested solutions are correct in random runs", arguments: Sample.isFull ? Kind.allCases : [.fast]
  ) func holds(
    kind: Kind
  ) {
    var witness = TextWitness()
    var answers = (ways: 0, none: 0)
    for seed in Seeds.range(usual: 3, sample: 2) {
      var run = Run(settings: kind.settings(seed: seed))
      var inputs = RandomInputs(seed: seed)
      for event in 1...160 {
        let before = run.cluster
        run.apply(Self.input(event, kind, run, &inputs))
        for line in run.lines(of: run.cursor) {
          let why = run.explainWhy(event: line.event, part: line.part)
          guard
            let problem = witness.objection(to: line, before: before, after: run.cluster)
              ?? why.flatMap({ witness.objection(to: $0, before: before, after: run.cluster) })
          else { continue }
          Issue.record("\(kind), seed \(seed), event \(run.cursor): \(line.plainText): \(problem)")
          return
        }
        if let problem = Self.silence(run, before: before, &witness) {
          Issue.record("\(kind), seed \(seed), event \(run.cursor): \(problem)")
          return
        }
        if event % 20 == 0, let problem = objection(toAnswerIn: run, &answers) {
          Issue.record("\(kind), seed \(seed), event \(run.cursor): \(problem)")
          return
        }
      }
    }
    #expect(witness.counts["commits", default: 0] > 0 && witness.counts["ballots", default: 0] > 10, "\(witness.counts)")
    // Each check must have run. Otherwise rewording a sentence could silently disable its check.
    for name in ["accepted", "leaders", "nothing more"] + (kind == .fast ? ["decisions", "votes", "applied"] : []) {
      #expect(witness.counts[name, default: 0] > 0, "\(name)")
    }
    #expect(answers.ways > 0, "\(answers)")
  }

  /// Checks that the event log shows an outcome for every request, and that every delivery has an explanation.
  private static func silence(_ run: Run, before: Cluster, _ witness: inout TextWitness) -> String? {
    let lines = run.lines(of: run.cursor)
    guard lines.count == 1, let line = lines.first else { return nil }
    if line.text.hasPrefix("is asked to ") { return "nothing came of: \(line.plainText)" }
    if case .tick? = run.input(of: run.cursor) {
      let reason = run.explainWhy(event: run.cursor)?.paragraph ?? ""
      return witness.objection(toReason: reason, of: nil, after: run.cluster).map { "\(reason) \($0)" }
    }
    guard case .deliver(let number)? = run.input(of: run.cursor), let message = before.network.message(number)?.message else { return nil }
    guard let reason = run.explainWhy(event: run.cursor)?.paragraph, !reason.contains(line.text) else {
      return "no reason for: \(line.plainText)"
    }
    return witness.objection(toReason: reason, of: message, after: run.cluster).map { "\(reason) \($0)" }
  }

  /// Returns a random input. Depending on `kind`, disk writes, membership changes or ticks are more frequent.
  static func input(_ event: Int, _ kind: Kind, _ run: Run, _ inputs: inout RandomInputs) -> Input {
    switch kind {
    case .slowDisks where event % 2 == 0, .fastSlowDisks where event % 2 == 0: return run.nextStepInput()
    case .leases where event % 3 == 0: return .tick(event % 2 == 0 ? nil : run.cluster.nodes.first(where: \.isAlive)?.id)
    case .joint where event % 15 == 5 && run.cluster.leader != nil:
      let node = NodeID(1 + event % run.settings.nodeCount)
      return .joint(JointChange([MemberChange(kind: .add, node: 7), MemberChange(kind: .remove, node: node)], transition: .jointExplicit))
    case .joint where event % 45 == 40: return .leaveJoint
    case .joint where event % 2 == 0: return run.nextStepInput()
    default: return inputs.next(run.cluster)
    }
  }

  /// Asks why the next index is not committed, and checks that the solutions suggested in the answer do commit it. If the answer suggests
  /// none, checks that no short schedule can commit the index.
  private func objection(toAnswerIn run: Run, _ answers: inout (ways: Int, none: Int)) -> String? {
    let index = run.cluster.commits.lastIndex + 1
    let answer = run.whyNot(.commit(index: index, content: nil))
    if let advice = answer.advice {
      answers.ways += 1
      var after = run.cluster
      for input in advice.inputs { after.apply(input) }
      return after.commits[index] == nil ? "\(advice.text) does not commit \(index)" : nil
    }
    guard answer.isComplete, !answer.hasHappened else { return nil }
    answers.none += 1
    let stepCount = Seeds.count(usual: 1) > 1 ? 3 : 2
    return Schedules.committing(index, from: run.cluster, steps: stepCount).map { "\($0) commits \(index), and nothing is named" }
  }
}

/// A brute-force search over short schedules.
enum Schedules {
  /// Searches for a schedule of at most `steps` inputs that commits the index. Each input completes a pending disk write, delivers a
  /// message that is already in flight, or delivers a response sent during the search.
  static func committing(_ index: LogIndex, from cluster: Cluster, steps: Int) -> [Input]? {
    committing(index, from: cluster, steps: steps, last: cluster.network.sentCount, behind: 0)
  }

  /// - Parameters:
  ///   - last: The last message sent before the search began. A later message is delivered only if it is a response.
  ///   - number: The last message delivered so far. Only later messages are tried, so that each set of messages is tried in only one order.
  private static func committing(
    _ index: LogIndex, from cluster: Cluster, steps: Int, last: MessageNumber, behind number: MessageNumber
  ) -> [Input]? {
    let writes = cluster.nodes.filter { !$0.waitingWrites.isEmpty }.map { (Input.persist($0.id), number) }
    let deliveries = cluster.network.messages.filter {
      $0.number > number && cluster.network.status(of: $0) == .inFlight && ($0.number <= last || $0.message.kind.isResponse)
    }.prefix(8).map { (Input.deliver($0.number), $0.number) }
    for (input, number) in writes + deliveries {
      var next = cluster
      next.apply(input)
      if next.commits[index] != nil { return [input] }
      if steps > 1, let rest = committing(index, from: next, steps: steps - 1, last: last, behind: number) { return [input] + rest }
    }
    return nil
  }
}
