import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// Everything that is counted: votes in elections, votes for an index on the fast track, acknowledgements, the rounds of reads. What was decided
/// last stays with its final count until the next matter begins.
struct TallyPane: Component, Hashable {
  static let place = "the votes"
  static let sees: Scene.Aspects = []
  static let allOffers = [
    KeyOffer(.whyNot, label: "what is missing", place: .frame), KeyOffer(.why, label: "why this happened", place: .frame),
  ].map(\.asInTable)

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? { nil }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    if scene.isQuestionOpen { return drawCover(in: rect, on: &canvas, scene) }
    let (view, glyphs) = (scene.view, canvas.glyphs)
    let width = max(rect.width - 4, 1)
    let matters = Matter.all(view, width: width, glyphs)
    // The first one's name stands in the frame.
    let title =
      StyledText("Votes", .title, .bold) + (matters.first.map { StyledText(" \(glyphs.middleDot) ", .title) + $0.title } ?? StyledText())
    let room = canvas.panel(.tally, title.cut(toColumns: rect.width - 6, glyphs), isFocused: scene.isFocused, in: rect)
    var lines = Self.lines(matters, scene, width: width, glyphs)
    if lines.count > room.height { lines = Self.shortened(lines, matters, height: room.height, glyphs) }
    for (row, line) in lines.prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
    // Where to read on, when there is room for it.
    if lines.count + 1 < room.height { canvas.writeHints(offers, row: room.height - 1, in: room) }
  }

  /// What has no room loses its air first, then the single voters of rivals, then its end. A sign says that there is more.
  private static func shortened(_ lines: [StyledText], _ matters: [Matter], height: Int, _ glyphs: GlyphSet) -> [StyledText] {
    var lines = lines.filter { !$0.isEmpty }
    if lines.count <= height { return lines }
    let rivals = matters.filter { !$0.rivalLines.isEmpty }
    if rivals.count > 1 { lines = Array(rivals.flatMap { [$0.title] + $0.rivalLines }.dropFirst()) }
    lines = Array(lines.prefix(height))
    if lines.count > 1, matters.contains(where: { $0.title == lines.last }) { lines[lines.count - 1] = StyledText() }
    if let last = lines.popLast() { lines.append(last + StyledText((last.isEmpty ? "" : " ") + glyphs.ellipsis, .dim)) }
    return lines
  }

  /// The counts would answer a lesson's question.
  private func drawCover(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let room = canvas.panel(.tally, StyledText("Votes", .title, .bold), isFocused: scene.isFocused, in: rect)
    for (row, line) in Self.cover(width: room.width).prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
  }

  private static func cover(width: Int) -> [StyledText] {
    StyledText("The votes are covered until you answer the question.", .dim).wrapped(toColumns: max(width, 1))
  }

  /// Everything that is counted, with the first matter's name above it.
  static func text(_ scene: Scene, width: Int, _ glyphs: GlyphSet) -> [StyledText] {
    if scene.isQuestionOpen { return cover(width: width) }
    let matters = Matter.all(scene.view, width: width, glyphs)
    return (matters.first.map { [$0.title] } ?? []) + lines(matters, scene, width: width, glyphs)
  }

  /// The matters, all but the first under their names.
  private static func lines(_ matters: [Matter], _ scene: Scene, width: Int, _ glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = []
    for (position, matter) in matters.enumerated() {
      if position > 0 { lines += [StyledText(), matter.title] }
      lines += matter.lines
    }
    let rest = closing(scene, scene.view).flatMap { glyphs.show($0).wrapped(toColumns: width, hangingIndent: 2) }
    return rest.isEmpty ? lines : lines + (lines.isEmpty ? [] : [StyledText()]) + rest
  }

  /// What else there is to know: who could count, and whether the fast track is open.
  private static func closing(_ scene: Scene, _ view: ClusterView) -> [StyledText] {
    var lines: [StyledText] = []
    if view.leader == nil && !view.counts.contains(where: \.isElection) {
      lines.append(
        StyledText("Nobody leads. \(scene.keys.name(of: .campaign)) lets the selected node start an election.", .warning))
    }
    if case .closed(let reason) = view.fastTrack { lines.append(StyledText("The fast track is closed: \(reason).", .warning)) }
    return lines
  }
}
