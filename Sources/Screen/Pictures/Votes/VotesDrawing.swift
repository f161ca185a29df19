import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Draws the vote tallies as a table with one line per log index and value, and one column per node.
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

  /// Returns the header and as many tallies as fit, undecided ones first. Tallies with the same quorum thresholds share one explanation.
  package func lines(width: Int, height: Int) -> [StyledText] {
    if view.tallies.isEmpty && !view.isComplete { return StyledText("The trace reports no votes here.", .dim).wrapped(toColumns: width) }
    let tallies = Array(view.tallies.prefix(max(height - 1, 0)))
    let columns = VoteColumns(tallies, nodeCount: view.nodes.count, width: width)
    var lines = [header(columns.showsNames ? "" : "node", columns)]
    let blocks = blocks(of: tallies, columns, width: width, height: height)
    var spare: Int = height - 1 - blocks.joined().count
    for (position, block) in blocks.enumerated() {
      if position > 0 && blocks[position - 1].count > 1 && spare > 0 {
        lines.append(StyledText())
        spare -= 1
      }
      lines += block
    }
    return lines
  }

  private func header(_ title: String, _ columns: VoteColumns) -> StyledText {
    let names = view.nodes.map { String($0.name.suffix(columns.nodeWidth - 1)).padded(toColumns: columns.nodeWidth) }
    return StyledText(title.padded(toColumns: columns.labelWidth) + names.joined(), .dim)
  }

  /// Returns the lines of each tally that fits. The first tally and the undecided ones also get their thresholds and notes.
  private func blocks(of tallies: [VoteTally], _ columns: VoteColumns, width: Int, height: Int) -> [[StyledText]] {
    var explained: Set<[String]> = []
    var blocks: [[StyledText]] = []
    var lineCount = 0
    for tally in tallies {
      var block = rows(of: [tally], columns)
      if blocks.isEmpty || tally.outcome == .open {
        let hasNewThresholds = explained.insert(tally.thresholds.map { $0.text }).inserted
        let verdicts = reason(of: tally, width: width - 2) + (hasNewThresholds ? tally.thresholds.map(text) : []) + obstacle(of: tally)
        block += verdicts.flatMap { glyphs.show(StyledText("  ") + $0).wrapped(toColumns: width, hangingIndent: 4) }
        if let note = tally.note { block += glyphs.show(StyledText("  " + note, .dim)).wrapped(toColumns: width, hangingIndent: 2) }
      }
      lineCount += block.count
      if lineCount >= height && !blocks.isEmpty { break }
      blocks.append(block)
    }
    return blocks
  }

  /// Formats the options of tallies that share a title, which only the first line shows.
  private func rows(of tallies: [VoteTally], _ columns: VoteColumns) -> [StyledText] {
    var lines: [StyledText] = []
    for tally in tallies {
      for option in tally.options { lines += rows(option, of: tally, title: lines.isEmpty ? tally.title : "", columns) }
    }
    return lines
  }

  /// Formats the votes for one value or candidate. Uses a second line if the label doesn't fit before the per-node vote symbols.
  private func rows(_ option: VoteTally.Option, of tally: VoteTally, title: String, _ columns: VoteColumns) -> [StyledText] {
    let role: StyleRole = tally.outcome == .open ? tally.purpose.role(colourNumber: option.colourNumber) : .text
    let paddedTitle = StyledText(title.padded(toColumns: columns.titleWidth), .dim)
    let head = glyphs.show(paddedTitle + StyledText(option.label, role, .bold))
    var marks = StyledText()
    for node in view.nodes { marks += mark(option.marks[node.id], role: role).padded(toColumns: columns.nodeWidth) }
    marks += result(option, of: tally)
    if head.columns < columns.labelWidth { return [head.padded(toColumns: columns.labelWidth) + marks] }
    return [head, StyledText().padded(toColumns: columns.labelWidth) + marks]
  }

  private func result(_ option: VoteTally.Option, of tally: VoteTally) -> StyledText {
    if tally.outcome == .open, let standing = tally.standing(of: option) {
      return StyledText(standing, option.isChosen ? Style(.text, .bold) : Style(.dim))
    }
    return switch tally.outcome {
    // An index may be listed once for each track.
    case .open where view.tallies.contains(where: { $0.title == tally.title && $0.purpose != tally.purpose }):
      StyledText(counted(option.count, tally.purpose == .fastTrack ? "vote" : "ack"), .text, .bold)
    case .open: StyledText("\(option.count) of \(option.marks.count)", .text, .bold)
    case .reached where option.hasLost: StyledText()
    case .reached(let word): StyledText(word.count > VoteColumns.resultWidth ? glyphs.tick : word, .reached, .bold)
    case .failed(let word): StyledText(word, .dim)
    }
  }

  private func mark(_ mark: VoteTally.Mark?, role: StyleRole) -> StyledText {
    guard let mark else { return StyledText() }
    return StyledText(mark.symbol(in: glyphs), mark.role(whenCast: role))
  }

  private func text(of threshold: VoteTally.Threshold) -> StyledText {
    threshold.isReached ? StyledText("\(threshold.text) \(glyphs.tick)", .reached) : StyledText(threshold.text, .text)
  }

  /// Why the chosen value won, in one line if it can.
  private func reason(of tally: VoteTally, width: Int) -> [StyledText] {
    let reason = tally.reasons.first { glyphs.show($0).columns <= width } ?? tally.reasons.last
    return reason.map { [StyledText($0, .text)] } ?? []
  }

  private func obstacle(of tally: VoteTally) -> [StyledText] { tally.obstacle.map { [StyledText($0, .warning)] } ?? [] }

  /// The legend entries for the vote symbols that are in use.
  package var key: [StyledText] {
    let used = VoteTally.Mark.meanings.filter { mark, _ in view.tallies.prefix(4).contains { $0.has(mark) } }
    return used.map { StyledText("\($0.mark.symbol(in: glyphs)) \($0.meaning)", .dim) }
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
