import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Lists the board's tally rows for every index and election.
package struct VotesDrawing {
  let view: ClusterView
  let glyphs: GlyphSet
  /// The event after which the last step began.
  private let stepStart: Int

  package init(view: ClusterView, glyphs: GlyphSet, stepStart: Int = .max) {
    self.view = view
    self.glyphs = glyphs
    self.stepStart = stepStart
  }

  /// As many rows as fit, undecided ones first.
  package func lines(in size: Size) -> [StyledText] {
    if view.tallies.isEmpty && !view.isComplete {
      return StyledText("The trace reports no votes here.", .dim).wrapped(toColumns: size.width)
    }
    let values = BoardValues(view, length: BoardValues.lengthMin, glyphs: glyphs)
    let tallies = BoardTallies(everyTallyIn: view, values: values, countMax: max(size.height, 0))
    let nameWidth = view.nodes.reduce(0) { max($0, $1.name.columns) }
    return TalliesDrawing(tallies, view, valueLength: BoardValues.lengthMin, nameWidth: nameWidth, in: Rect(size)).lines(glyphs: glyphs)
  }

  /// The first tally and those that compete with it, such as the tallies of the candidates in one term.
  var contest: [VoteTally] {
    guard let first = view.tallies.first else { return [] }
    let isOfEntry = first.indexes != nil && !first.countsReports
    let current = isOfEntry ? view.currentTallies(since: stepStart).first { $0.covers(first.firstIndex) && !$0.countsReports } : nil
    if let current, current != first { return [current] }
    return [first]
      + view.tallies.dropFirst().filter {
        $0.title == first.title && $0.purpose == first.purpose && ($0.indexes == nil || $0.counter == first.counter)
      }
  }

  var leadingTally: VoteTally? { contest.max { ($0.thresholds.first?.count ?? 0) < ($1.thresholds.first?.count ?? 0) } }

}
