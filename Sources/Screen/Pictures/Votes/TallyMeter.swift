import ClusterView
import Raft
import TerminalUI

/// Writes a tally in little room: a mark for each voter, with a bar at the threshold, and a count.
struct TallyMeter {
  let tally: VoteTally
  let glyphs: GlyphSet

  /// The votes that count come first, so that they reach towards the bar.
  private static let order: [VoteTally.Mark] = [.counted, .holding, .inFlight, .late, .missing, .refused, .unreachable]
  private static let labelLength: Int = 5

  /// Whether the old and the new voters each need a quorum, which one bar cannot show.
  private var isJoint: Bool {
    tally.thresholds.count == 2 && tally.thresholds[0].effect == tally.thresholds[1].effect
  }

  private var needed: Int? { isJoint ? nil : tally.fastQuorum ?? tally.thresholds.last?.needed }

  /// What the marks stand for.
  var unit: String {
    let hasNoQuorum = tally.thresholds.isEmpty && tally.fastQuorum == nil && tally.purpose != .election
    if tally.countsCopies || hasNoQuorum { return "copies" }
    return switch tally.purpose {
    case .fastTrack: "votes"
    case .election: "reports"
    case .replication, .other: "acks"
    }
  }

  /// What the bar means, if there is one.
  var key: String? {
    if let quorum = tally.fastQuorum { return "│ \(quorum) needed to commit fast" }
    return isJoint ? nil : tally.thresholds.last.map { "│ " + $0.label }
  }

  /// A line for each value, which is named if it has rivals.
  var optionLines: [StyledText] {
    let isNamed = tally.options.count > 1 || tally.options.contains { $0.hasLost }
    guard isNamed else { return tally.options.map(marks) }
    let labels = ValueLabels(tally.options.map { $0.label }, length: Self.labelLength)
    let names = tally.options.map { glyphs.show(labels[$0.label]) }
    let width = names.reduce(0) { max($0, $1.columns) } + 1
    return zip(names, tally.options).map { name, option in
      StyledText(name.padded(toColumns: width), role(of: option), .bold) + marks(of: option)
    }
  }

  /// How far the leading value is from the threshold, or what it waits for. Nil once it is decided.
  var verdict: StyledText? {
    guard tally.outcome == .open, let leading = tally.frontRunner else { return nil }
    if let index = tally.awaitedIndex { return StyledText("waits for \(index)", .warning) }
    return StyledText(count(of: leading))
  }

  func count(of option: VoteTally.Option) -> String {
    if isJoint { return tally.thresholds.map { "\($0.count) of \($0.needed)" }.joined(separator: ", ") }
    if let needed { return "\(min(option.count, needed)) of \(needed)" }
    if tally.purpose == .election { return "\(option.count) so far" }
    return option.count == 1 ? "1 copy" : "\(option.count) copies"
  }

  func marks(of option: VoteTally.Option) -> StyledText {
    var text = StyledText()
    var position = 0
    for mark in Self.order {
      let count = option.marks.values.count { $0 == mark || ($0 == .own && mark == .counted) }
      for _ in 0..<count {
        text.append(mark.symbol(in: glyphs), mark.role(whenCast: role(of: option)))
        position += 1
        if position == needed { text.append(glyphs.show("│"), .text) }
      }
    }
    return text
  }

  private func role(of option: VoteTally.Option) -> StyleRole {
    if case .reached = tally.outcome, !option.hasLost { return .reached }
    return tally.purpose.role(rivalRank: option.rivalRank)
  }
}
