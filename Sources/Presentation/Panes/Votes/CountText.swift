import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// An election, a round of acknowledgements or a read in lines: what it is, how many agree, and where each voter stands.
struct CountText {
  let count: CountView
  let width: Int
  let glyphs: GlyphSet

  var matter: Matter {
    var lines = count.count.halves.enumerated().map { gauge($0.element, name: name(ofHalf: $0.offset)) }
    lines += ballots
    if let note = count.note { lines += glyphs.show(StyledText(note, .warning)).wrapped(toColumns: width) }
    return Matter(title: subject + outcome, lines: lines, rivalLines: count.isElection ? Array(lines.prefix(count.count.halves.count)) : [])
  }

  private var subject: StyledText {
    switch count.subject {
    case .preVote(let node, let term): StyledText("\(nodeName(node)) asks: would it win term \(term)?", .heading, .bold)
    case .election(let node, let term): StyledText("\(nodeName(node)) stands in term \(term)", .heading, .bold)
    case .read(let request): StyledText("read of ‘\(request.key)’ at \(nodeName(request.node))", .heading, .bold)
    case .entries(let indexes, let tags):
      StyledText(
        (indexes.count == 1 ? "index \(indexes.lowerBound) " : "indexes \(indexes.lowerBound)-\(indexes.upperBound) ")
          + tags.map { EntryValue.quoted(tag: $0.cut(toColumns: 8, ellipsis: glyphs.ellipsis)) }.joined(
            separator: " \(glyphs.ellipsis) "), .heading, .bold)
    }
  }

  private var outcome: StyledText {
    switch (count.outcome, count.subject) {
    case (.open, .entries): StyledText(", acknowledged by", .heading)
    case (.open, _): StyledText()
    case (.reached, .entries):
      count.track == .fast ? StyledText("  COMMITTED FAST", .committedFast, .bold) : StyledText("  COMMITTED", .committedClassic, .bold)
    case (.reached, .read): StyledText("  CONFIRMED", .reached, .bold)
    case (.reached, _): StyledText("  ELECTED", .reached, .bold)
    case (.failed(let reason), _): StyledText("  not elected: \(reason)", .dim)
    }
  }

  /// In a joint configuration each half decides for itself.
  private func name(ofHalf position: Int) -> String {
    if count.count.outgoing == nil { return "" }
    return position == 0 ? "new  " : "old  "
  }

  /// `███▒░ 3 of 5, 3 needed ✓`
  private func gauge(_ half: QuorumCount.Half, name: String) -> StyledText {
    let pending = count.ballots.count { ballot in
      guard half.voters.contains(ballot.voter), case .answers(_, agrees: true) = ballot.state else { return false }
      return true
    }
    var line = StyledText(name, .dim)
    line += Gauge(filled: half.agreeing.count, pending: pending, total: half.voters.count, role: .leaderApproved).text(glyphs: glyphs)
    line.append(" \(half.agreeing.count) of \(half.voters.count)", .text, .bold)
    line.append("  \(half.needed) needed ", .dim)
    if half.isReached {
      line.append(glyphs.check, .reached, .bold)
    } else if half.isOutOfReach {
      line.append(glyphs.crossMark, .conflict, .bold)
    }
    return line
  }

  /// A line ends between two voters, never within what is said of one.
  private var ballots: [StyledText] {
    var lines: [StyledText] = []
    for text in count.ballots.map({ glyphs.show(text(of: $0)) }) {
      if let last = lines.last, last.columns + 2 + text.columns <= width {
        lines[lines.count - 1] += "  " + text
      } else {
        lines.append(text)
      }
    }
    return lines
  }

  /// `S1✓`, `S3✗ voted for S1`, `S4●yes`, `S5 writes`.
  private func text(of ballot: Ballot) -> StyledText {
    let name = nodeName(ballot.voter)
    switch ballot.state {
    case .agrees: return StyledText("\(name)\(glyphs.check)", .text, .bold)
    case .refuses(let reason): return StyledText("\(name)\(glyphs.crossMark)" + (reason.map { " \($0)" } ?? ""), .conflict)
    case .answers(_, let agrees):
      return StyledText("\(name)\(glyphs.traveller)" + (agrees ? "yes" : "no"), agrees ? .text : .conflict)
    case .writes: return StyledText("\(name) writes", .warning)
    case .asked: return StyledText("\(name) asked", .dim)
    case .silent(let reason): return StyledText(reason == "not needed" ? "\(name) -" : "\(name) \(reason)", .dim)
    }
  }
}
