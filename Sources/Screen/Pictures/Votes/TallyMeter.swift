import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Puts a tally into words and marks. Each list of forms is longest first.
struct TallyMeter {
  let tally: VoteTally

  static let noFastQuorum: [String] = ["no fast quorum", "no fast"]

  /// Whether the old and the new voters each need a quorum.
  private var isJoint: Bool { tally.thresholds.count == 2 && tally.thresholds[0].effect == tally.thresholds[1].effect }
  private var chosen: VoteTally.Option? { tally.options.first { $0.isChosen } }
  /// The value that a new leader has recovered.
  private var kept: VoteTally.Option? {
    countsReports && tally.outcome != .open ? tally.options.first { !$0.hasLost && !$0.isAbsence } : nil
  }
  private var countsReports: Bool { tally.purpose == .election && tally.indexes != nil }
  var collectsReports: Bool { countsReports && !tally.isSpent }

  /// Without a fast quorum in reach, the votes serve only to choose a value.
  private var needed: Int? {
    if tally.isSpent {
      let marks = tally.options.filter { !$0.isAbsence }.flatMap { $0.marks.values }
      return marks.count { $0 == .counted || $0 == .own }
    }
    let votes = tally.obstacle == nil ? tally.fastQuorum : tally.classicQuorum
    return votes ?? tally.reportQuorum ?? tally.thresholds.last?.needed
  }

  /// A leader that the proposal cannot reach still supports the value that it chooses.
  private var lacksOwnVote: Bool {
    guard tally.purpose == .fastTrack, tally.has(.unreachable), !tally.has(.own) else { return false }
    return tally.options.contains { $0.count + $0.marks.values.count(where: { $0 == .inFlight }) + 1 == tally.fastQuorum }
  }

  private var noun: String {
    if countsReports { return "report" }
    return tally.purpose == .fastTrack || tally.purpose == .election ? "vote" : "ack"
  }

  /// The words before the demand.
  func openings(of counter: String) -> [String] {
    let needs = counter + " needs"
    if collectsReports { return [counter + " must keep any with", counter + " keeps with", counter + " keeps"] }
    if countsReports { return [counter + " recovered from", counter + " took"] }
    if tally.isSpent, let chosen { return ["\(counter) chose \(chosen.label) from", counter + " chose from", counter + " took"] }
    let isForChoice = tally.purpose == .fastTrack && tally.outcome == .open && tally.obstacle != nil
    return isForChoice ? [counter + " chooses after", needs] : [needs]
  }

  /// Such as `4 votes`.
  var demands: [String] {
    if isJoint {
      let halves = tally.thresholds.map { $0.needed }
      return ["\(halves[0]) new, \(halves[1]) old", "\(halves[0])+\(halves[1]) \(noun)s", "\(halves[0])+\(halves[1])"]
    }
    guard let needed else { return [noun + "s"] }
    return [counted(needed, noun), "\(needed) \(noun.prefix(3))."]
  }

  /// What the marks alone do not tell.
  func verdicts(isAboveDemand: Bool) -> [StyledText] {
    if countsReports { return recoveries.map { StyledText($0, .candidate, .bold) } }
    guard tally.outcome == .open else { return [] }
    var forms: [String] = []
    if let index = tally.awaitedIndex, tally.obstacle == nil {
      forms = ["after index \(index)", "after \(index)", "waits"]
    } else if tally.purpose == .fastTrack && tally.fastQuorum == nil {
      forms = ["track closed", "closed"]
    } else if tally.obstacle != nil || tally.isSpent {
      forms = Self.noFastQuorum
    } else if isJoint, let position = tally.thresholds.firstIndex(where: { !$0.isReached }) {
      let count = "\(tally.thresholds[position].count) " + (position == 0 ? "new" : "old")
      forms = ["only " + count, count]
    } else if let chosen, let acks = tally.classicQuorum {
      let alternative = isAboveDemand ? "\(counted(acks, "ack")) or" : "or \(counted(acks, "ack"))"
      return [alternative, "chose \(chosen.label)", "chosen"].map { StyledText($0, .dim) }
    } else if lacksOwnVote {
      return ["+ its own", "+ own"].map { StyledText($0, .dim) }
    }
    return forms.map { StyledText($0, .warning) }
  }

  private var recoveries: [String] { kept.map { [$0.label + " kept", "kept"] } ?? [] }

  /// Such as `1 of 3`.
  func count(of option: VoteTally.Option) -> String {
    if isJoint { return tally.thresholds.map { "\($0.count) of \($0.needed)" }.joined(separator: ", ") }
    return needed.map { "\(option.count) of \($0)" } ?? "\(option.count)"
  }

  /// Such as `x: 1 of 3 acks`, for the value that is ahead.
  func summaries(naming name: (VoteTally.Option) -> String) -> [String] {
    guard let option = chosen ?? tally.options.max(by: { $0.count < $1.count }) else { return [] }
    let progress = "\(count(of: option)) \(noun)s"
    return ["\(name(option)): \(progress)", progress]
  }

  func role(of option: VoteTally.Option) -> StyleRole {
    if countsReports { return MessageView.Purpose.fastTrack.role(rivalRank: option.rivalRank) }
    return tally.outcome == .open ? tally.purpose.role(rivalRank: option.rivalRank) : .reached
  }
}
