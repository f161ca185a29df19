/// Chooses the finding that best explains what went wrong in a run.
///
/// A program often has several bugs, and the earliest finding may have done no harm. So this starts from the finding that matches the
/// test's complaint, and follows its causes back.
struct Diagnosis {
  /// What a test may notice, by words in its failure message, and the rules that show the same thing in the trace.
  private static let complaints: [(words: [String], rules: [TraceRule])] = [
    (["outofrange", "outofbound"], [.indexRange]),
    (["panic"], [.lateMessages, .answerRequests]),
    (["outoforder"], [.applyInOrder, .snapshotForward, .applyIndex]),
    (["applyerror", "committedvalues"], [.appliedValues, .committedEntries]),
    (["leaders", "claimstobeleader"], [.oneLeader, .electionQuorum]),
    (["linearizable"], [.linearizable]),
    (["gotnone", "noleader"], [.grantVote, .clearVote, .adoptTerm, .answerRequests]),
    (["agreement"], [.lowerNextIndex, .grantVote, .clearVote, .adoptTerm, .answerRequests]),
    (["logsize", "nottrimmed"], [.compactLog]),
    (["toomanyrpc"], [.lowerNextIndex, .heartbeats]),
  ]

  /// The rules that any test is likely to notice, with the most visible first.
  private static let visibleRules: [TraceRule] = [
    .appliedValues, .applyInOrder, .linearizable, .lowerNextIndex, .committedEntries, .leaderCompleteness, .logMatching,
  ]

  /// Hints about an entry that is still stuck when the test ends. They explain a missing agreement better than a violation that left
  /// no visible damage.
  private static let obstacles: [TraceRule] = [.keepApplying, .catchUp]

  /// Breaking these rules cannot fail a test, except by breaking another.
  private static let indirectRules: [TraceRule] = [.oneVote, .durableVote, .upToDateVote, .commitOwnTerm]

  /// A warning about these rules counts as a cause, if one of its consequences follows.
  private static let harmfulWarnings: [TraceRule] = [.storeEntries, .matchPrevious, .durableLog]

  let replay: Replay
  /// In the order of the run.
  let findings: [Finding]

  /// Nil if the run has neither a violation nor a hint.
  var mainFinding: Finding? {
    let earliest = findings.first { $0.certainty == .violation } ?? findings.first { $0.certainty == .hint }
    guard var finding = symptomOfFailure ?? earliest else { return nil }
    while let cause = cause(of: finding) { finding = cause }
    return finding
  }

  private var symptomOfFailure: Finding? {
    guard replay.events.result.failure != nil else { return nil }
    let beforeFailure = findings.filter { $0.step <= replay.end }
    let violations = beforeFailure.filter { $0.certainty == .violation }
    let hints = beforeFailure.filter { $0.certainty == .hint }
    let complaint = Self.complaints.first { replay.events.failure(mentions: $0.words) }
    for rule in (complaint?.rules ?? []) + Self.visibleRules {
      if let symptom = (violations + hints).first(where: { $0.rule == rule }) { return symptom }
    }
    let isStuck = replay.events.failure(mentions: ["agreement"])
    if isStuck, let obstacle = hints.first(where: { Self.obstacles.contains($0.rule) }) { return obstacle }
    return violations.first { !Self.indirectRules.contains($0.rule) } ?? hints.first
  }

  /// The earliest finding that can have led directly to another.
  private func cause(of symptom: Finding) -> Finding? {
    findings.first { finding in
      guard symptom.rule.causes.contains(finding.rule), isSerious(finding, for: symptom) else { return false }
      // An obstacle lasts until the end, so its cause may show only after it began.
      if Self.obstacles.contains(symptom.rule) { return finding.step <= replay.end }
      return finding.step <= symptom.step || isReply(finding, toRequestCausing: symptom)
    }
  }

  private func isSerious(_ finding: Finding, for symptom: Finding) -> Bool {
    switch finding.certainty {
    case .violation, .hint: return true
    case .suspicion: return false
    case .warning:
      let upsetsOwnApplies = symptom.rule == .applyInOrder && finding.node == symptom.node
      return upsetsOwnApplies || Self.harmfulWarnings.contains(finding.rule)
    }
  }

  /// A wrong answer shows only in the reply, which a node prints after the changes that the request caused.
  private func isReply(_ finding: Finding, toRequestCausing symptom: Finding) -> Bool {
    guard finding.node == symptom.node, let reply = replay.messages.message(at: Int32(finding.step - 1)) else { return false }
    return reply.requestReceivedAt.isBelow(Int32(symptom.step))
  }
}

extension TraceRule {
  /// The rules whose violation can lead to a finding about this one. The relation has no cycles.
  var causes: [TraceRule] {
    let lostEntries: [TraceRule] = [.truncateOnConflict, .durableLog, .snapshotForward]
    let wrongAcceptance: [TraceRule] = [.storeEntries, .matchPrevious]
    let wrongLeader: [TraceRule] = [.oneLeader, .electionQuorum, .onlyLeaderAppends, .rejectOldTerm, .termsIncrease]
    let wrongCommit: [TraceRule] = [.commitOwnTerm, .commitQuorum, .commitMatchedEntries, .commitWithinLog]
    switch self {
    case .oneVote: return [.durableVote, .termsIncrease]
    case .durableVote, .durableLog: return [.termsIncrease]
    case .oneLeader: return [.oneVote, .durableVote, .electionQuorum, .termsIncrease, .rejectOldTerm, .adoptTerm]
    case .commitQuorum, .commitMatchedEntries, .commitWithinLog: return wrongAcceptance
    case .leaderAppendOnly, .truncateOnConflict: return [.oneLeader, .onlyLeaderAppends, .rejectOldTerm]
    case .logMatching: return wrongAcceptance + wrongLeader + [.leaderAppendOnly, .durableLog]
    case .leaderCompleteness: return lostEntries + wrongLeader + wrongCommit + [.upToDateVote, .logMatching]
    case .committedEntries: return TraceRule.leaderCompleteness.causes + [.leaderCompleteness, .leaderAppendOnly]
    case .appliedValues: return TraceRule.committedEntries.causes + [.committedEntries, .applyCommitted]
    case .applyInOrder: return [.snapshotForward]
    case .linearizable: return [.appliedValues, .applyInOrder, .committedEntries, .leaderCompleteness]
    case .lowerNextIndex, .indexRange: return lostEntries + wrongAcceptance + [.commitWithinLog, .leaderCompleteness]
    case .catchUp: return wrongAcceptance + [.describeLog, .durableLog, .snapshotForward]
    case .keepApplying: return [.applyIndex]
    default: return []
    }
  }
}
