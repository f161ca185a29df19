import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Why a line of the event log happened: rule, arithmetic and causes. Nil when the event or the part does not exist.
  ///
  /// - Parameters:
  ///   - event: an event of the current branch.
  ///   - part: a part of it; 0 is the event itself.
  ///
  /// Complexity: causes are looked for backwards until all are found, at most over ``CauseFinder/eventCountMax`` events.
  public func explainWhy(event: Int, part: Int = 0) -> Why? {
    guard let record = record(of: event) else { return nil }
    let explainer = Explainer(cluster).telling(record)
    let located = explainer.located()
    guard located.indices.contains(part) else { return explainer.whyViolated(record, part: part - located.count).map(contrasted) }
    let (sentence, range) = located[part]
    let facts = record.facts[range]
    let reason =
      explainer.reason(for: facts) ?? facts.first.flatMap { explainer.arrivalReason($0, isAll: located.count == 1) }
      ?? Reason(explainer.plainReason(sentence))
    let off = explainer.switchedOff(behind: facts, sentence.rule, unnamedIn: reason.paragraph)
    return Why(
      event: event, part: part, node: sentence.node, headline: sentence.text,
      paragraph: explainer.withoutRepetition(reason.paragraph + off),
      arithmetic: reason.arithmetic,
      causes: CauseFinder(run: self, record: record).causes(of: Array(facts)), rule: sentence.rule)
  }
}

extension Run {
  /// Why the first safety property broke that is broken at the cursor, and what would have kept it.
  public func explainViolation() -> Why? {
    cluster.violations.first.flatMap { explainWhy(event: $0.event, part: sentences(of: $0.event).count) }
  }

  private func contrasted(_ why: Why) -> Why {
    guard let contrast = Contrast(self, brokenAt: why.event) else { return why }
    var why = why
    why.paragraph += " " + contrast.text
    if let parting = contrast.parting { why.causes.append(parting) }
    return why
  }

  /// What an event's lines say, and the reasons that are more than the line; without causes, which are lines themselves.
  package func sentences(of event: Int) -> [(line: String, reason: String?)] {
    guard let record = record(of: event) else { return [] }
    let explainer = Explainer(cluster).telling(record)
    return explainer.located().map { sentence, range in
      ((sentence.node.map { "\(nodeName($0)) " } ?? "") + sentence.text, explainer.reason(for: record.facts[range])?.paragraph)
    }
  }
}

extension Explainer {
  /// The reason of facts that is more than what their line says.
  func reason(for facts: ArraySlice<Fact>) -> Reason? {
    if case .applied(let node, let first, _)? = facts.first, case .applied(_, let last, _)? = facts.last {
      return appliedReason(node, first, last)
    }
    var before: NodeStanding?
    for fact in facts {
      if case .was(_, let standing) = fact { before = standing }
      if let reason = consequenceReason(fact) ?? clusterReason(fact) { return reason }
      guard case .decision(let node, let decision) = fact else { continue }
      let name = nodeName(node)
      let reason =
        votingReason(decision, node, before) ?? fastReason(decision, node, before) ?? appendReason(decision, node, before)
        ?? recoveryReason(
          decision, name)
        ?? logReason(decision, name) ?? proposalReason(decision, node)
      if let reason { return Reason(reason.paragraph + (decision.isOfLeader ? unaware(node) : ""), reason.arithmetic) }
    }
    return nil
  }

  /// For what needs no numbers: the line as a sentence.
  func plainReason(_ sentence: Sentence) -> String {
    let who = sentence.node.map { nodeName($0) + " " } ?? ""
    return "\(who)\(sentence.text)."
  }

  func whyViolated(_ record: EventRecord, part: Int) -> Why? {
    guard record.violations.indices.contains(part) else { return nil }
    let violation = record.violations[part]
    let claim = Invariants.claim(of: violation.checker, fastPath: settings.fastPath)
    let sentence = sentence(for: violation)
    let off = settings.mutants.map {
      " \($0.name) switches a rule off (\(rulesWords(of: $0))): \($0.title). What follows: \($0.consequence)."
    }
    .joined()
    return Why(
      event: record.number, part: located().count + part, node: nil, headline: sentence.text,
      paragraph:
        "\(violation.explanation). What is claimed: \(claim) It rests on \(violation.rule)\(violation.diskFault == nil ? "" : ", and on disks that keep what they have acknowledged").\(off)",
      arithmetic: [], causes: [],
      rule: sentence.rule)
  }
}

extension Decision {
  /// Whether it is something that only a leader does, and that comes to nothing where it has a successor.
  fileprivate var isOfLeader: Bool {
    switch self {
    case .appended(_, _, _, .confChange), .transferStarted: true
    default: false
    }
  }
}
