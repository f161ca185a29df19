import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Explains a line of the event log. Nil if the event or the part does not exist.
  ///
  /// - Parameters:
  ///   - event: an event of the current branch.
  ///   - part: a line of it; 0 is the input itself.
  /// - Complexity: searches at most ``CauseFinder/eventCountMax`` earlier events for causes.
  public func explainWhy(event: Int, part: Int = 0) -> Why? {
    guard let record = record(of: event) else { return nil }
    let explainer = Explainer(self).explaining(record)
    let sentences = explainer.sentences()
    guard sentences.indices.contains(part) else { return explainer.whyViolated(record, part: part - sentences.count).map(contrasted) }
    let (sentence, range) = sentences[part]
    let facts = record.facts[range]
    let reason =
      explainer.reason(for: facts) ?? facts.first.flatMap { explainer.arrivalReason($0, isOnlyLine: sentences.count == 1) }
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
  /// Explains the first safety violation up to the cursor, and what would have prevented it.
  public func explainViolation() -> Why? {
    cluster.violations.first.flatMap { explainWhy(event: $0.event, part: sentences(of: $0.event).count) }
  }

  private func contrasted(_ why: Why) -> Why {
    guard let contrast = Contrast(self, brokenAt: why.event) else { return why }
    var why = why
    why.paragraph += " " + contrast.text
    if let divergence = contrast.divergence { why.causes.append(divergence) }
    return why
  }

  /// The lines of an event with their explanations, without causes.
  package func sentences(of event: Int) -> [(line: String, reason: String?)] {
    guard let record = record(of: event) else { return [] }
    let explainer = Explainer(self).explaining(record)
    return explainer.sentences().map { sentence, range in
      ((sentence.node.map { "\(nodeName($0)) " } ?? "") + sentence.text, explainer.reason(for: record.facts[range])?.paragraph)
    }
  }
}

extension Explainer {
  /// Nil if there is nothing to add to the line itself.
  func reason(for facts: ArraySlice<Fact>) -> Reason? {
    if case .applied(let node, let first, _)? = facts.first, case .applied(_, let last, _)? = facts.last {
      return appliedReason(node, first, last)
    }
    var before: NodeStateSummary?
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
      if let reason { return Reason(reason.paragraph + (decision.needsLeadership ? unaware(node) : ""), reason.arithmetic) }
    }
    return nil
  }

  /// The line as a full sentence, for facts that need no explanation.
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
      " \($0.name) switches a rule off (\(rulesWords(of: $0))): \($0.title). As a result, \($0.consequence)."
    }
    .joined()
    return Why(
      event: record.number, part: sentences().count + part, node: nil, headline: sentence.text,
      paragraph:
        "\(violation.explanation). The invariant is: \(claim) It depends on "
        + "\(violation.rule)\(violation.diskFault == nil ? "" : ", and on disks that never lose acknowledged writes").\(off)",
      arithmetic: [], causes: [],
      rule: sentence.rule)
  }
}

extension Decision {
  /// Whether it is a leader's action that has no effect if the leader has been replaced.
  fileprivate var needsLeadership: Bool {
    switch self {
    case .appended(_, _, _, .confChange), .transferStarted: true
    default: false
    }
  }
}
