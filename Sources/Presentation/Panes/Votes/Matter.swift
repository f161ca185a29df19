import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// One thing that is counted, as the votes pane shows it.
struct Matter {
  /// What it is, and what came of it.
  var title: StyledText
  /// The counts, in lines that fit.
  var lines: [StyledText]
  /// The bars alone, of an election: where several run, they have to be seen side by side.
  var rivalLines: [StyledText] = []

  /// What is being counted, the most urgent first, with what was decided last where nothing newer has begun.
  static func all(_ view: ClusterView, width: Int, _ glyphs: GlyphSet) -> [Matter] {
    let decided = view.decided
    let elections = view.counts.filter(\.isElection)
    let others = view.counts.filter { !$0.isElection }
    // Entries that are committed already, but for the other track's count, come behind the commit.
    let newer = others.filter { count in decided.map { !count.follows($0) } ?? true }
    let older = others.filter { count in decided.map { count.follows($0) } ?? false }
    var matters = elections.map { matter($0, width, glyphs) }
    matters += view.tallies.map { TallyText(tally: $0, width: width, glyphs: glyphs).matter }
    matters += newer.map { matter($0, width, glyphs) }
    if let decided, matters.isEmpty { matters.append(matter(decided, width, glyphs)) }
    return matters + older.map { matter($0, width, glyphs) }
  }

  private static func matter(_ count: CountView, _ width: Int, _ glyphs: GlyphSet) -> Matter {
    CountText(count: count, width: width, glyphs: glyphs).matter
  }
}

extension CountView {
  /// Whether it makes a leader.
  var isElection: Bool {
    switch subject {
    case .election, .preVote: true
    case .entries, .read: false
    }
  }

  /// Whether all its entries are committed by what was decided last, or are what a leader appends as it is elected.
  fileprivate func follows(_ decided: CountView) -> Bool {
    if case .election = decided.subject, decided.outcome == .reached, case .entries(_, let tags) = subject {
      return tags.last == EntryValue(Entry()).tag
    }
    guard case .entries(let own, _) = subject, case .entries(let committed, _) = decided.subject else { return false }
    return own.upperBound <= committed.upperBound
  }
}

extension StyledText {
  /// The text cut to so many columns, with a sign that there was more.
  func cut(toColumns width: Int, _ glyphs: GlyphSet) -> StyledText {
    if columns <= width { return self }
    var result = StyledText()
    for span in spans {
      let room = width - result.columns - glyphs.ellipsis.columns
      if span.text.columns > room {
        result.append(span.text.cut(toColumns: max(room, 0), ellipsis: "") + glyphs.ellipsis, span.style)
        return result
      }
      result.append(span.text, span.style)
    }
    return result
  }
}
