import ClusterView
import TerminalUI

/// The counts towards a quorum: those that are open, then those that were decided last.
struct VotesPane: Component, Hashable {
  static let place: String = "the votes"
  static let sees: Scene.Aspects = []
  static let allOffers: [KeyOffer] = [KeyOffer(.whyNot, label: "what is missing").asInTable]

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? { nil }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let room: Rect = canvas.panel(.votes, StyledText("Votes", .title, .bold), isFocused: scene.isFocused, in: rect)
    for (row, line) in Self.lines(scene, size: room.size).enumerated() { canvas.write(line, row: row, in: room) }
    if !scene.isQuestionOpen { canvas.writeLegend(VotesDrawing(view: scene.cluster, glyphs: canvas.glyphs).key, below: rect) }
  }

  static func lines(_ scene: Scene, size: Size) -> [StyledText] {
    // The counts would give away the answer to a lesson's question.
    if scene.isQuestionOpen {
      return StyledText("The votes are hidden until you answer the question.", .dim).wrapped(toColumns: size.width)
    }
    var closing: [StyledText] = []
    if case .closed(let reason?) = scene.cluster.fastTrack {
      closing = scene.glyphs.show(StyledText("The leader has closed the fast track: \(reason).", .dim)).wrapped(toColumns: size.width)
    }
    if closing.count > size.height / 4 { closing = [] }
    return VotesDrawing(view: scene.cluster, glyphs: scene.glyphs).lines(width: size.width, height: size.height - closing.count) + closing
  }
}
