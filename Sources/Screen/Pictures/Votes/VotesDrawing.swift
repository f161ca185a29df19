import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Draws the vote tallies as a table with one line per log index and value, and one column per node.
package struct VotesDrawing {
  let view: ClusterView
  let glyphs: GlyphSet

  /// A one-line summary has room for the marks of this many values or candidates.
  private static let markedOptionCountMax: Int = 3

  package init(view: ClusterView, glyphs: GlyphSet) {
    self.view = view
    self.glyphs = glyphs
  }

  /// Returns the header and as many tallies as fit, undecided ones first. Tallies with the same quorum thresholds share one explanation.
  package func lines(width: Int, height: Int) -> [StyledText] {
    if view.tallies.isEmpty && !view.isComplete { return StyledText("The trace reports no votes here.", .dim).wrapped(toColumns: width) }
    let tallies = Array(view.tallies.prefix(max(height - 1, 0)))
    let columns = VoteColumns(tallies, nodeCount: view.nodes.count, width: width, isSpacious: false)
    var lines = [header(columns.showsNames ? "" : "node", columns)]
    var blocks = blocks(of: tallies, columns, width: width)
    while blocks.count > 1 && blocks.joined().count >= height { blocks.removeLast() }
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

  /// Returns the lines of each tally. The first tally and the undecided ones also get their thresholds and notes.
  private func blocks(of tallies: [VoteTally], _ columns: VoteColumns, width: Int) -> [[StyledText]] {
    var explained: Set<[String]> = []
    return tallies.enumerated().map { position, tally in
      var block = rows(of: [tally], columns)
      guard position == 0 || tally.outcome == .open else { return block }
      let hasNewThresholds = explained.insert(tally.thresholds.map { $0.text }).inserted
      let verdicts = reason(of: tally, width: width - 2) + (hasNewThresholds ? tally.thresholds.map(text) : []) + obstacle(of: tally)
      block += verdicts.flatMap { glyphs.show(StyledText("  ") + $0).wrapped(toColumns: width, hangingIndent: 4) }
      if let note = tally.note { block += glyphs.show(StyledText("  " + note, .dim)).wrapped(toColumns: width, hangingIndent: 2) }
      return block
    }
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
    let role: StyleRole = tally.outcome == .open ? tally.purpose.role(rivalRank: option.rivalRank) : .text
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
    let colour: StyleRole =
      switch mark {
      case .missing, .late: .dim
      case .refused, .unreachable: .linkCut
      case .counted, .own, .inFlight, .holding: role
      }
    return StyledText(mark.symbol(in: glyphs), colour)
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
  package var key: [StyledText] { key(of: Array(view.tallies.prefix(4))) }

  /// The legend entries for ``stageLines(width:height:)``.
  package var stageKey: [StyledText] { key(of: contest) }

  private func key(of tallies: [VoteTally]) -> [StyledText] {
    let used: Set<VoteTally.Mark> = Set(tallies.flatMap { $0.options }.flatMap { $0.marks.values })
    let words: [(VoteTally.Mark, String)] = [
      (.counted, "counted"), (.late, "late"), (.refused, "refused"), (.holding, "has it"), (.own, "own"), (.inFlight, "in flight"),
      (.unreachable, "unreachable"),
    ]
    return words.filter { used.contains($0.0) }.map { StyledText("\($0.0.symbol(in: glyphs)) \($0.1)", .dim) }
  }

  /// The first tally and those that compete with it, such as the tallies of the candidates in one term.
  var contest: [VoteTally] {
    guard let first = view.tallies.first else { return [] }
    return [first]
      + view.tallies.dropFirst().filter { $0.title == first.title && $0.purpose == first.purpose && $0.proposer == first.proposer }
  }

  /// Formats only the first contest, with a bar for each threshold, to be read from the back of a room.
  package func stageLines(width: Int, height: Int) -> [StyledText] {
    guard let tally = contest.first else { return lines(width: width, height: height) }
    let columns = VoteColumns(contest, nodeCount: view.nodes.count, width: width, isSpacious: true)
    let hasTitle = columns.titleWidth == 0 && tally.title.columns < columns.labelWidth
    let lines = [header(hasTitle ? tally.title : "", columns)] + rows(of: contest, columns)
    let leading = leadingTally ?? tally
    let note: [StyledText] = leading.note.map { glyphs.show(StyledText($0, .dim)).wrapped(toColumns: width) } ?? []
    let gauges = gauges(of: leading, width: width) + obstacle(of: leading) + reason(of: leading, width: width)
    let spare = height - lines.count - gauges.count - note.count
    // Half a note would mislead. The last threshold normally determines the outcome.
    guard spare >= 0 else { return lines + gauges.suffix(max(height - lines.count, 0)) }
    let gap = spare >= gauges.count ? [StyledText()] : []
    return lines + gauges.flatMap { gap + [$0] } + note
  }

  /// The number of values or candidates in the first contest.
  package var contestantCount: Int { contest.reduce(0) { $0 + $1.options.count } }

  var leadingTally: VoteTally? { contest.max { ($0.thresholds.first?.count ?? 0) < ($1.thresholds.first?.count ?? 0) } }

  /// Formats the first contest for a pane that is too low for ``stageLines(width:height:)``: its title, a line for each value with the
  /// nodes' names at their marks, and a verdict. Returns nil if there is no contest.
  package func briefLines(width: Int) -> (title: String, lines: [StyledText], verdict: StyledText)? {
    guard let tally = leadingTally else { return nil }
    let longestName = view.nodes.map { $0.name.columns }.max() ?? 0
    let showsNames = view.nodes.count * (longestName + 2) + VoteColumns.resultWidth < width
    let marksWidth = view.nodes.count * (showsNames ? longestName + 2 : 1) + (showsNames ? 0 : 1)
    let longestLabel = contest.flatMap { $0.options }.map { $0.label.columns }.max() ?? 0
    let room = width - marksWidth - 1
    // A label matters more than the word for the outcome, which the verdict repeats.
    let showsResult = longestLabel + VoteColumns.resultWidth <= room
    let labelWidth = max(min(longestLabel, room), 1)
    var lines: [StyledText] = []
    for tally in contest {
      for option in tally.options {
        let role = tally.purpose.role(rivalRank: option.rivalRank)
        var line = StyledText(glyphs.show(option.label).padded(toColumns: labelWidth, ellipsis: glyphs.ellipsis) + " ", role, .bold)
        for node in view.nodes {
          line += mark(option.marks[node.id], role: role).padded(toColumns: 1)
          if showsNames { line.append(node.name.padded(toColumns: longestName + 1), .dim) }
        }
        if showsResult { line += StyledText(showsNames ? "" : " ") + result(option, of: tally) }
        lines.append(line)
      }
    }
    // The last threshold that is not reached normally determines the outcome.
    let threshold = tally.thresholds.last { !$0.isReached } ?? tally.thresholds.last
    let progress = threshold.map { $0.isReached ? StyledText("\($0.label) \(glyphs.tick)", .reached) : StyledText($0.label, .text) }
    // The verdict may have to go on the border, which is a column narrower.
    let verdicts = reason(of: tally, width: width - 1) + obstacle(of: tally)
    let counter = tally.proposer.map { ", at " + view.name(of: $0) } ?? ""
    return (tally.title + counter, lines, verdicts.first ?? progress ?? StyledText(tally.note ?? "", .dim))
  }

  private func gauges(of tally: VoteTally, width: Int) -> [StyledText] {
    let labels: [String] = tally.thresholds.map { $0.label }
    let longest: Int = max(tally.thresholds.map { $0.needed }.max() ?? 1, 1)
    let cells: Int = max((width - 3 - (labels.map { $0.count }.max() ?? 0)) / longest, 1)
    let rank: Int = tally.frontRunner?.rivalRank ?? 0
    return zip(tally.thresholds, labels).map { threshold, label in
      let role: StyleRole = threshold.isReached ? .reached : tally.purpose.role(rivalRank: rank)
      return Gauge(filled: threshold.count * cells, total: threshold.needed * cells, role: role).text(glyphs: glyphs)
        .padded(toColumns: longest * cells + 2) + StyledText(label, threshold.isReached ? .reached : .text)
    }
  }

  /// Formats the first contest as a single line, for terminals that have no room for the votes pane.
  package func summary(width: Int) -> StyledText {
    guard let tally = contest.first else { return StyledText() }
    let options: [VoteTally.Option] = contest.flatMap { $0.options }
    var parts: [StyledText] = [StyledText("votes, \(tally.title):", .dim)]
    parts += options.map { summary(of: $0, in: tally, optionCount: options.count) }
    parts += reason(of: tally, width: width)
    let thresholds: [VoteTally.Threshold] = tally.thresholds.reversed()
    let isJoint = thresholds.count == 2 && thresholds[0].effect == thresholds[1].effect
    if isJoint && thresholds[0].isReached == thresholds[1].isReached {
      // One half of a joint quorum alone would look like the whole, and both rarely fit.
      let both: StyledText =
        thresholds[0].isReached
        ? StyledText("enough old and new voters \(glyphs.tick)", .reached) : StyledText("needs more old and new voters", .text)
      return StyledText.joining(parts + [both], within: width, glyphs)
    }
    // There may not be room for every quorum threshold, so show the unmet ones first. The last one normally determines the outcome.
    return StyledText.joining(
      parts + obstacle(of: tally) + (thresholds.filter { !$0.isReached } + thresholds.filter { $0.isReached }).map(text), within: width,
      glyphs)
  }

  private func summary(of option: VoteTally.Option, in tally: VoteTally, optionCount: Int) -> StyledText {
    let role = tally.purpose.role(rivalRank: option.rivalRank)
    var text = StyledText(option.label + " ", role, .bold)
    guard optionCount <= Self.markedOptionCountMax else { return text + StyledText("has \(option.count)", .text, .bold) }
    for node in view.nodes { text += mark(option.marks[node.id], role: role) }
    if tally.outcome == .open, let standing = tally.standing(of: option) { return text + StyledText(" " + standing, .text, .bold) }
    let count = optionCount == 1 ? " \(option.count) of \(option.marks.count)" : " \(option.count)"
    return text + StyledText(count, .text, .bold)
  }
}
