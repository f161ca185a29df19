import Raft

/// Chooses the finding that best explains what went wrong in a run.
///
/// A program often has several bugs, and most of the steps that break a rule do no harm. So this starts from the finding that matches the
/// test's complaint, and follows its causes back through the steps that have a part in it.
struct Diagnosis {
  /// The rules that any test is likely to notice, with the most visible first.
  private static let visibleRules: [TraceRule] = [
    .appliedValues, .applyInOrder, .linearizable, .lowerNextIndex, .committedEntries, .leaderCompleteness, .logMatching,
  ]

  /// A finding about these rules says that the nodes disagree about the entry at its index.
  private static let disagreements: [TraceRule] = [.appliedValues, .committedEntries, .leaderCompleteness]

  /// Hints about an entry that is still stuck when the test ends.
  private static let obstacles: [TraceRule] = [.keepApplying, .catchUp]

  /// Breaking these rules cannot fail a test, except by breaking another.
  private static let indirectRules: [TraceRule] = [.oneVote, .durableVote, .upToDateVote, .commitOwnTerm]

  /// A warning about these rules counts as a cause, if one of its consequences follows.
  private static let harmfulWarnings: [TraceRule] = [.storeEntries, .matchPrevious, .durableLog]

  let replay: Replay
  let elections: Elections
  let commits: Commits
  let found: Findings

  /// Nil if the run has neither a violation nor a hint, nor a warning that explains its failure.
  var mainFinding: Finding? {
    guard let finding = rootOfComplaint else { return nil }
    guard let skipped = SkippedEntry(finding, replay) else { return finding }
    return first(of: SkippedEntry.causes, among: findings(where: skipped.includes)) ?? finding
  }

  private var rootOfComplaint: Finding? {
    let all = found.sorted
    let earliest = all.first { $0.certainty == .violation } ?? all.first { $0.certainty == .hint }
    guard let complaint = replay.complaint else { return earliest.map { root(of: $0, among: all) } }
    if let index = complaint.index {
      let related = findings(aboutEntry: index, symptom: nil)
      if let symptom = first(of: complaint.kind.rules, among: related) { return root(of: symptom, among: related) }
    }
    let suspects = complaint.isAboutStall ? findings(where: LastingDamage(replay, elections).includes) : all
    guard var finding = symptom(of: complaint, among: suspects) else { return earliest.map { root(of: $0, among: all) } }
    while true {
      if let related = findings(relatedTo: finding) { return root(of: finding, among: related) }
      guard let cause = cause(of: finding, among: suspects) else { return finding }
      finding = cause
    }
  }

  private func symptom(of complaint: Complaint, among findings: [Finding]) -> Finding? {
    let rules = complaint.kind.rules + (complaint.isAboutElections ? [] : Self.visibleRules)
    if let symptom = first(of: rules, among: findings) { return symptom }
    let beforeFailure = findings.filter { $0.step <= replay.end }
    let violation = beforeFailure.first { $0.certainty == .violation && !Self.indirectRules.contains($0.rule) }
    let hint = beforeFailure.first { $0.certainty == .hint }
    // A hint describes what is still stuck, which explains a stall better than a violation that left no visible damage.
    return complaint.isAboutStall ? hint ?? violation : violation ?? hint
  }

  /// The finding for the first of the rules that has one before the test failed.
  private func first(of rules: [TraceRule], among findings: [Finding]) -> Finding? {
    let certain = findings.filter { finding in
      let isLostLog = finding.rule == .durableLog && finding.certainty == .warning
      return finding.step <= replay.end && (finding.certainty == .violation || finding.certainty == .hint || isLostLog)
    }
    for rule in rules {
      if let finding = certain.first(where: { $0.rule == rule }) { return finding }
    }
    return nil
  }

  /// The findings about the same entry or the same term as a symptom. Nil if it is about neither.
  private func findings(relatedTo symptom: Finding) -> [Finding]? {
    if Self.disagreements.contains(symptom.rule), let index = symptom.index { return findings(aboutEntry: index, symptom: symptom) }
    guard symptom.rule == .oneLeader, let election = elections.all.first(where: { $0.position == symptom.step - 1 }) else { return nil }
    let slips = TermSlips(affecting: [election.term], replay)
    return findings { $0.rule == .termsIncrease ? slips.didHarm($0) : $0.isIn(term: election.term, replay) }
  }

  private func findings(aboutEntry index: Int, symptom: Finding?) -> [Finding] {
    findings(where: EntryTrail(index: index, symptom: symptom, replay, elections, commits).includes)
  }

  /// The hints, and for each rule the earliest step that is included. The checks run again, because they keep only one step per rule.
  private func findings(where isIncluded: @escaping (Findings.Step) -> Bool) -> [Finding] {
    guard found.sorted.contains(where: { $0.certainty != .hint }) else { return found.sorted }
    var selected = found.hintsOnly(accepting: isIncluded)
    let checks = RuleChecks(replay, &selected)
    checks.runLenient(&selected)
    return selected.sorted
  }

  private func root(of symptom: Finding, among findings: [Finding]) -> Finding {
    var finding = symptom
    while let cause = cause(of: finding, among: findings) { finding = cause }
    return finding
  }

  /// The earliest finding that can have led directly to another.
  private func cause(of symptom: Finding, among findings: [Finding]) -> Finding? {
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

extension Complaint.Kind {
  /// The rules that show in a trace what the test noticed, with the most telling first.
  var rules: [TraceRule] {
    let blockedElection: [TraceRule] = [.grantVote, .clearVote, .adoptTerm, .answerRequests]
    let stuckEntry: [TraceRule] = [.keepApplying, .catchUp, .advanceCommit, .applyIndex, .matchPrevious, .storeEntries]
    switch self {
    case .badIndex: return [.indexRange]
    case .timeout: return [.answerRequests] + Complaint.Kind.noAgreement.rules
    case .outOfOrder: return [.applyInOrder, .snapshotForward, .applyIndex]
    case .lostState: return [.durableLog, .snapshotForward]
    case .wrongValue: return [.appliedValues, .committedEntries]
    case .earlyCommit: return [.commitQuorum, .applyCommitted, .commitMatchedEntries]
    case .wrongIndex: return [.applyIndex, .appendCommands]
    case .wrongLeader: return [.oneLeader, .electionQuorum, .adoptTerm]
    case .notLinearizable: return [.linearizable]
    case .noLeader, .unstableLeader: return blockedElection
    case .noAgreement: return [.lowerNextIndex] + blockedElection + stuckEntry
    case .largeLog: return [.compactLog]
    case .manyMessages: return [.lowerNextIndex, .heartbeats]
    case .crash: return [.lateMessages, .indexRange, .answerRequests]
    case .other: return []
    }
  }
}

extension TraceRule {
  /// The rules whose violation can lead to a finding about this one. The relation has no cycles.
  var causes: [TraceRule] {
    let lostEntries: [TraceRule] = [.truncateOnConflict, .durableLog, .snapshotForward]
    let wrongAcceptance: [TraceRule] = [.storeEntries, .matchPrevious]
    let wrongLeader: [TraceRule] = [.oneLeader, .electionQuorum, .onlyLeaderAppends, .rejectOldTerm, .termsIncrease, .adoptTerm]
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
    case .appliedValues: return TraceRule.committedEntries.causes + [.committedEntries, .applyCommitted, .applyIndex]
    case .applyInOrder: return [.snapshotForward]
    case .linearizable: return [.appliedValues, .applyInOrder, .committedEntries, .leaderCompleteness]
    case .lowerNextIndex, .indexRange: return lostEntries + wrongAcceptance + [.commitWithinLog, .leaderCompleteness]
    case .catchUp: return lostEntries + wrongAcceptance + [.describeLog]
    case .keepApplying: return [.applyIndex]
    default: return []
    }
  }
}
