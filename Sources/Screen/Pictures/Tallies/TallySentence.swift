import ClusterView
import Raft
import TextFormats

/// Says how one row of a tally stands. Every list of forms is longest first.
struct TallySentence {
  let tally: VoteTally
  let option: VoteTally.Option
  let count: Int
  let needed: Int?
  /// Set if the row counts one half of a joint configuration.
  let half: VoteTally.Threshold?
  let view: ClusterView

  private var counter: String { tally.counter.map(view.name) ?? "it" }

  private var noun: String {
    if tally.title == "pre-vote" { return "pre-vote" }
    return tally.purpose == .fastTrack || tally.purpose == .election ? "vote" : "ack"
  }

  /// The counted nodes whose acknowledgements stand in for votes.
  private var ackers: [NodeID] {
    let candidates: [NodeID?] = [tally.ackingLeader, tally.isProposerAcking ? tally.proposer : nil]
    return candidates.compactMap { $0 }.filter { option.marks[$0] == .counted || option.marks[$0] == .own }
  }

  /// Such as `2 votes`.
  private var amount: String {
    if ackers.count == 1 {
      let owner = ackers[0] == tally.counter ? "its own" : "\(view.name(of: ackers[0]))'s"
      return "\(counted(count - 1, noun)) and \(owner) ack"
    }
    if ackers.count > 1 { return "\(counted(count - ackers.count, noun)) and \(ackers.count) acks" }
    let side = half.map { $0 == tally.thresholds.first ? " from new voters" : " from old voters" } ?? ""
    return counted(count, noun) + side
  }

  /// Never `2 of 3`, which would be read as two of three nodes.
  private var need: String {
    guard let needed, count < needed else { return "" }
    return ", needs \(needed)"
  }

  private var agent: String { (tally.proposer == nil ? "" : "proposer ") + counter }
  private var progress: String { "\(agent) has \(amount)\(need)" }

  /// The count with an ending. The last forms do without it.
  private func progress(_ ending: String) -> [String] {
    let brief = "\(counter) has \(amount)\(need)"
    return [progress + ending, brief + ending, progress, brief, amount + need]
  }

  private func voters(_ mark: VoteTally.Mark) -> [NodeID] { option.marks.keys.filter { option.marks[$0] == mark }.sorted() }

  private var refusals: [String] {
    let voters = voters(.refused)
    return voters.isEmpty ? [] : [view.list(voters) + " refused"]
  }

  /// The voters that have yet to reply, but have given their one vote of the term to another candidate.
  private var rivalVoters: [NodeID] {
    guard tally.purpose == .election, noun == "vote" else { return [] }
    let elections = view.tallies.filter { $0.purpose == .election && $0.title == tally.title && !$0.countsReports }
    let rivals = elections.filter { $0.counter != tally.counter }.flatMap { $0.options }
    let given: [VoteTally.Mark] = [.own, .counted, .inFlight]
    return voters(.missing).filter { id in rivals.contains { given.contains($0.marks[id] ?? .missing) } }
  }

  /// Such as `S4,S5 are down`.
  private var absences: [String] {
    let unreachable = voters(.unreachable)
    let down = unreachable.filter { id in view.nodes.contains { $0.id == id && !$0.isRunning } }
    let cutOff = unreachable.filter { !down.contains($0) }
    return [(down, "down"), (cutOff, "cut off")].compactMap { nodes, state in
      nodes.isEmpty ? nil : "\(view.list(nodes)) \(nodes.count == 1 ? "is" : "are") \(state)"
    }
  }

  func forms(naming name: (String) -> String) -> [String] {
    switch tally.outcome {
    case .reached: return formsOfResult
    case .failed: return (tally.note.map { ["\(counter) lost with \(amount): \($0)"] } ?? []) + ["\(counter) lost with \(amount)"]
    case .open: break
    }
    if let winner = tally.options.first(where: { $0.isChosen }), !option.isChosen {
      let rival = winner.label == option.label ? "the other \(name(winner.label))" : "\(name(winner.label)) instead"
      return ["\(counter) chose \(rival)", "not chosen"]
    }
    if let term = tally.earlierTerm, let index = tally.awaitedIndex { return forms(ofEntryFrom: term, awaiting: index) }
    if let last = tally.reservations.last {
      let openings = [progress, "\(counter) has \(amount)\(need)", amount + need, "\(counter) has \(amount)"]
      return openings.flatMap { opening in tally.reservations.map { "\(opening), but \($0)" } } + [last]
    }
    if option.hasLost { return ["\(counter) has another value at this index", "the index is taken"] }
    let outlook = option.outlook
    if (tally.obstacle != nil || tally.isSpent) && !outlook.isReached { return formsWithoutFastQuorum }
    let possibleCount = option.marks.values.count { $0 != .unreachable && $0 != .refused } - rivalVoters.count
    if tally.fastQuorum == nil, let needed, possibleCount < needed, !outlook.isReached { return formsOfStandstill }
    if need.isEmpty { return progress(half == nil ? "" : ", which is enough") }
    guard isEnoughInFlight else { return formsOfWaiting }
    guard outlook.isReachedInFlight else { return progress(" " + goal) }
    // Only the count says which half a row is.
    return half == nil ? formsOfApproach : progress(", and enough are in flight")
  }

  private var isEnoughInFlight: Bool { count + voters(.inFlight).count >= needed ?? .max }

  private var formsOfApproach: [String] {
    let supply = "enough \(noun)s in flight \(goal)"
    return [
      "\(progress) \(goal), and enough are in flight", "\(counter) has \(amount), and enough in flight \(goal)", "\(counter) has \(supply)",
      supply, "enough in flight \(goal)", "enough in flight",
    ]
  }

  /// Beside voters that are missing for good, says which ones the count will get.
  private var formsOfWaiting: [String] {
    let hasVoted = tally.options.flatMap { $0.marks }.filter { $0.value != .missing }.map { $0.key } + rivalVoters
    let awaited = voters(.missing).filter { !hasVoted.contains($0) && option.outlook.supporters.contains($0) }
    let isHindered = !(refusals + absences).isEmpty
    guard isHindered, !awaited.isEmpty else { return progress(" " + goal) }
    let wait = "waits for \(view.list(awaited))"
    return ["\(progress) \(goal), and \(wait)", "\(counter) has \(amount)\(need), and \(wait)"] + progress(" " + goal)
  }

  /// The line is out of reach until something is repaired.
  private var formsOfStandstill: [String] {
    let verdict = "cannot" + goal.dropFirst("to".count)
    let reasons = causesOfStandstill.joined(separator: "; ")
    let plain = ["\(counter) has \(amount), and \(verdict)", "\(counter) \(verdict)"]
    if reasons.isEmpty { return ["\(progress), and \(verdict)"] + plain }
    return (["\(progress), and \(verdict)"] + plain).map { "\($0): \(reasons)" } + plain
  }

  /// Absent voters are not to blame for a split vote that they could not decide.
  private var causesOfStandstill: [String] {
    let taken = rivalVoters
    if taken.isEmpty { return refusals + absences }
    let causes = refusals + ["\(view.list(taken)) voted for \(taken.count == 1 ? "another" : "others")"]
    let freeCount = option.marks.count - voters(.refused).count - taken.count
    return freeCount < needed ?? 0 ? causes : causes + absences
  }

  private func forms(ofEntryFrom term: Term, awaiting index: LogIndex) -> [String] {
    let rule = "from term \(term), so it commits only with index \(index)"
    guard need.isEmpty else { return ["from term \(term): \(counter) commits it only together with index \(index)", rule] }
    let refusal = "\(amount) do not commit an entry from term \(term)"
    return ["\(counter) has \(amount), but it is \(rule)", "\(counter)'s " + refusal, refusal, "it waits for index \(index)"]
  }

  var goal: String {
    switch tally.purpose {
    case .election: noun == "vote" ? "to win" : "to campaign"
    case .other: "to confirm the read"
    case _ where tally.proposer != nil: "to commit directly"
    case .fastTrack: "to commit fast"
    case .replication: "to commit"
    }
  }

  private var formsOfResult: [String] {
    let brief = tally.indexes == nil ? [] : ["\(counter) committed with \(amount)"]
    var forms = [agent, counter].map { "\($0) \(result) with \(amount)" }
    if let needed, !ackers.isEmpty { forms.insert("\(forms[1]): \(needed) needed", at: 0) }
    return forms + brief + ["\(counter) \(result)"]
  }

  private var result: String {
    guard let indexes = tally.indexes else { return tally.purpose == .election ? "won" : "confirmed the read" }
    let commit = indexes.count > 1 ? "committed them" : "committed it"
    if tally.proposer != nil { return commit + " directly" }
    return tally.purpose == .fastTrack ? commit + " fast" : commit
  }

  /// The proposer whose own count of this value goes on. It also counts acknowledgements as votes, so it may still commit.
  private var countingProposer: NodeID? {
    let own = view.tallies.filter { $0.purpose == .fastTrack && $0.outcome == .open && $0.indexes == tally.indexes }
    return tally.proposer == nil ? own.first { $0.proposer != nil && $0.options.first?.label == option.label }?.proposer : nil
  }

  private var formsWithoutFastQuorum: [String] {
    if option.isChosen, let proposer = countingProposer.map(view.name) {
      return ["\(counter) chose it, and proposer \(proposer) counts the replies itself", "\(counter) chose it; \(proposer) counts"]
    }
    let obstacle = "cannot get \(needed.map { "\($0)" } ?? "enough") votes"
    if let reachable = tally.reachableCount, reachable < tally.classicQuorum ?? 0, !option.outlook.fallsBack {
      let cause = absences.isEmpty ? [] : ["\(counter) cannot commit: \(absences.joined(separator: "; "))"]
      return cause + ["\(counter) cannot commit without a majority", "\(counter) cannot commit"]
    }
    var opening = "\(counter) has \(amount), but \(obstacle)"
    if option.isChosen && tally.options.count > 1 { opening = "\(counter) chose it, but \(obstacle)" }
    let isUndecided = tally.options.count > 1 && !option.isChosen
    if isUndecided && option.outlook.hasChoice {
      return ["\(opening), so it will choose a value", "votes are split: \(counter) will choose"]
    }
    guard !isUndecided, option.outlook.fallsBack else { return [opening, "\(counter) \(obstacle)"] }
    let outlook = "falls back to acks"
    return ["\(opening), so it \(outlook)", "\(counter) \(obstacle), so it \(outlook)", "too few votes, so \(counter) \(outlook)", outlook]
  }

  static func forms(ofReports tally: VoteTally, in view: ClusterView, naming name: (String) -> String) -> [String] {
    let counter = tally.counter.map(view.name) ?? "it"
    guard let kept = tally.options.first(where: { !$0.hasLost && !$0.isAbsence }), let rule = tally.thresholds.first else {
      guard let quorum = tally.reportQuorum else { return ["reported to \(counter)"] }
      let report = quorum == 1 ? "reports" : "report"
      let duty = "\(counter) must keep a value that \(quorum) of its voters \(report)"
      let rule = "keep what \(counted(quorum, "voter")) \(report)"
      let forms = [duty, "\(counter) must " + rule, "must " + rule]
      return (tally.outcome == .open ? forms.map { "if elected, " + $0 } : []) + forms
    }
    let value = name(kept.label)
    if rule.isReached {
      let duty = "\(counter) must keep \(value)"
      let report = rule.count == 1 ? "reports" : "report"
      let need = rule.count > rule.needed ? ", \(rule.needed) needed" : ""
      let holders = ["\(rule.count) of its voters", counted(rule.count, "voter"), "\(rule.count)"]
      return holders.map { "\(duty): \($0) \(report) it\(need)" } + [duty]
    }
    let choice = "\(counter) keeps \(value)"
    let reports: String = "\(counted(rule.count, "voter")) reported it"
    return ["\(choice) by choice: only \(reports), not \(rule.needed)", "\(choice); only \(reports)", choice]
  }
}
