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

  /// Such as `2 of 4 votes`.
  private var amount: String {
    let side = half.map { $0 == tally.thresholds.first ? "new " : "old " } ?? ""
    guard let needed, count <= needed else { return counted(count, side + noun) }
    return "\(count) of " + counted(needed, side + noun)
  }

  private var progress: String { (tally.proposer == nil ? "" : "proposer ") + "\(counter) has \(amount)" }

  /// The count with an ending. The last forms leave out who counts.
  private func progress(_ ending: String) -> [String] { [progress, "\(counter) has \(amount)", amount].map { $0 + ending } + [amount] }

  /// The count with an ending, and with the voters that it has to do without.
  private func progress(explaining ending: String) -> [String] {
    let reasons = (refusals + absences).joined(separator: "; ")
    if reasons.isEmpty { return progress(ending) }
    return ["\(progress)\(ending); \(reasons)", "\(progress); \(reasons)"] + progress(ending)
  }

  private func voters(_ mark: VoteTally.Mark) -> [NodeID] { option.marks.keys.filter { option.marks[$0] == mark }.sorted() }

  private var refusals: [String] {
    let voters = voters(.refused)
    return voters.isEmpty ? [] : [view.list(voters) + " refused"]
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
    case .reached(let word): return progress(": " + result(word))
    case .failed: return (tally.note.map { ["\(counter) has lost: \($0)"] } ?? []) + ["\(counter) has lost"]
    case .open: break
    }
    if let winner = tally.options.first(where: { $0.isChosen }), !option.isChosen {
      return ["\(counter) chose \(name(winner.label)) instead", "not chosen"]
    }
    if let first = tally.reservations.first, let last = tally.reservations.last {
      return ["\(progress), but \(first)", "\(progress), but \(last)"].prefix(tally.awaitedIndex == nil ? 2 : 1) + tally.reservations
    }
    if option.hasLost { return ["\(counter) has another value at this index", "the index is taken"] }
    if tally.obstacle != nil || tally.isSpent { return formsWithoutFastQuorum }
    let possibleCount = option.marks.values.count { $0 != .unreachable && $0 != .refused }
    if tally.fastQuorum == nil, let needed, possibleCount < needed { return progress(explaining: shortage(possibleCount)) }
    return progress(explaining: " " + goal)
  }

  private var goal: String {
    switch tally.purpose {
    case .election: noun == "vote" ? "to be elected" : "to campaign"
    case .other: "to confirm the read"
    case _ where tally.proposer != nil: "to commit directly"
    case .fastTrack: "to commit it fast"
    case .replication: tally.indexes?.count ?? 1 > 1 ? "to commit them" : "to commit it"
    }
  }

  private func result(_ word: String) -> String {
    if tally.indexes == nil { return word }
    if tally.proposer != nil { return "committed directly" }
    return tally.purpose == .fastTrack ? "committed fast" : "committed"
  }

  private func shortage(_ possibleCount: Int) -> String {
    possibleCount <= count ? ", and can get no more" : ", and can get only \(possibleCount)"
  }

  private var formsWithoutFastQuorum: [String] {
    let target = needed.map { "\($0)" } ?? "enough"
    if option.isChosen {
      let choice = "\(counter) chose it"
      let obstacle = "cannot get \(target) votes"
      return ["\(choice), but \(obstacle) to commit it fast", "\(choice), but \(obstacle)", obstacle, choice]
    }
    let obstacle = tally.reachableCount.map(shortage) ?? "; too split for " + target
    let choice = tally.votesToChoose.map { ["\(progress)\(obstacle); it chooses after \($0)"] } ?? []
    return choice + progress(obstacle)
  }

  static func forms(ofReports tally: VoteTally, in view: ClusterView, naming name: (String) -> String) -> [String] {
    let counter = tally.counter.map(view.name) ?? "it"
    guard let kept = tally.options.first(where: { !$0.hasLost && !$0.isAbsence }), let rule = tally.thresholds.first else {
      guard let quorum = tally.reportQuorum else { return ["reported to \(counter)"] }
      let voters = quorum == 1 ? "1 voter reports" : "\(quorum) voters report"
      let duty = "\(counter) must keep what \(voters)"
      return (tally.outcome == .open ? ["if elected, " + duty] : []) + [duty, "keeps what \(quorum) report"]
    }
    let value = name(kept.label)
    let reports = counted(rule.count, "report")
    if rule.isReached { return ["\(counter) must keep \(value): it has \(reports)", "\(counter) must keep \(value)"] }
    let choice = "\(counter) keeps \(value)"
    return ["\(choice), though no value has \(counted(rule.needed, "report"))", "\(choice), but need not", choice]
  }
}
