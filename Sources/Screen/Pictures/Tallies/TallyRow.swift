import ClusterView
import Raft
import TerminalUI

/// One line of a tally: what is counted, the voters by name, and a sentence.
struct TallyRow {
  /// The voters for one value or candidate.
  struct Support {
    let label: String
    let role: StyleRole
    var counted: [NodeID] = []
    var inFlight: [NodeID] = []
    /// The nodes that have a value for which nothing is counted.
    var holders: [NodeID] = []
    /// Those whose replies came after the leader's choice or commit.
    var late: [NodeID] = []
    /// Whether these voters reported no value, so that they have no line to reach.
    var isAbsence: Bool = false
  }

  /// Such as `index 2` or `term 3`.
  var title: String
  /// One, except in a row of reports.
  var supports: [Support]
  /// The number of places before the finishing line. Nil if there is none.
  var needed: Int?
  /// What the line stands for, such as `to win`.
  var goal: String = ""
  /// Longest first.
  let sentences: [String]
  var style: Style = .text
  /// The node that keeps the count.
  var counter: NodeID?
  var isDecided: Bool = false

  /// A row for each rival, or for each half of a joint configuration. Reports share one.
  ///
  /// - Parameter name: Shortens a value.
  static func rows(of tally: VoteTally, in view: ClusterView, name: (String) -> String) -> [TallyRow] {
    if tally.countsReports { return reports(of: tally, in: view, name: name) }
    let halves = tally.thresholds.filter { !$0.half.isEmpty }
    // The chosen value is the last to give way.
    let options = tally.options.count > 2 ? tally.options.sorted { $0.isChosen && !$1.isChosen } : tally.options
    return options.flatMap { option -> [TallyRow] in
      if halves.isEmpty { return [row(of: option, in: tally, half: nil, view, name: name)] }
      return halves.map { row(of: option, in: tally, half: $0, view, name: name) }
    }
  }

  static func hasRows(_ tally: VoteTally, in view: ClusterView) -> Bool {
    tally.countsReports ? !reports(of: tally, in: view) { $0 }.isEmpty : !tally.options.isEmpty
  }

  private static func row(
    of option: VoteTally.Option, in tally: VoteTally, half: VoteTally.Threshold?, _ view: ClusterView, name: (String) -> String
  ) -> TallyRow {
    var option = option
    if let half { option.marks = option.marks.filter { half.half.contains($0.key) } }
    let isCommit = tally.indexes != nil && tally.outcome != .open
    let role = isCommit ? .committedFast : tally.purpose.role(colourNumber: option.colourNumber)
    let support = Support(option, of: tally, label: tally.purpose == .election ? option.label : name(option.label), role: role)
    let needed = half?.needed ?? tally.finishingLine
    let words = TallySentence(tally: tally, option: option, count: support.counted.count, needed: needed, half: half, view: view)
    var row = TallyRow(title: tally.title, supports: [support], needed: needed, sentences: words.forms(naming: name))
    // Until it is full, a count that commits nothing would only mislead.
    if tally.awaitedIndex != nil && support.counted.count < needed ?? 0 {
      row.supports = [Support(label: support.label, role: role)]
      row.needed = nil
    }
    // One half of a joint quorum decides nothing, and neither does a count that waits for something else.
    if half == nil && tally.awaitedIndex == nil && tally.reservations.isEmpty { row.goal = words.goal }
    row.counter = tally.counter
    row.isDecided = tally.outcome != .open
    return row
  }

  private static func reports(of tally: VoteTally, in view: ClusterView, name: (String) -> String) -> [TallyRow] {
    guard tally.options.contains(where: { !$0.isAbsence }) else { return [] }
    let supports = tally.options.map { option in
      if option.isAbsence { return Support(option, of: tally, label: "none reported:", role: .dim) }
      return Support(
        option, of: tally, label: name(option.label), role: MessageView.Purpose.fastTrack.role(colourNumber: option.colourNumber))
    }
    let shown = supports.filter { !$0.counted.isEmpty || !$0.inFlight.isEmpty }
    let sentences = TallySentence.forms(ofReports: tally, in: view, naming: name)
    if shown.isEmpty { return [] }
    return [TallyRow(title: "index \(tally.firstIndex)", supports: shown, needed: tally.reportQuorum, sentences: sentences)]
  }
}

extension TallyRow.Support {
  fileprivate init(_ option: VoteTally.Option, of tally: VoteTally, label: String, role: StyleRole) {
    self.init(label: label, role: role, isAbsence: option.isAbsence)
    for node in option.marks.keys.sorted() {
      switch option.marks[node] {
      case .counted?: counted.append(node)
      // A leader that chose against its own vote counts once: with that vote for the choice, and with its entry for a commit.
      case .own?: if tally.isSpent || !tally.has(.holding) { counted.insert(node, at: 0) }
      case .holding?: if !tally.isSpent { counted.insert(node, at: 0) }
      case .inFlight?: if tally.outcome == .open { inFlight.append(node) }
      case .late?: if tally.outcome == .open || tally.purpose == .replication { late.append(node) }
      default: break
      }
    }
  }
}

extension VoteTally {
  /// The number of votes that end the count. Nil if none would.
  fileprivate var finishingLine: Int? {
    let isAtLeader = purpose == .fastTrack && proposer == nil && outcome == .open
    return isAtLeader ? fastQuorum : thresholds.last?.needed ?? missedQuorum
  }
}
