import TerminalUI

/// A frame of a race. It has none of the panes, and ``RaceLayout`` divides its room.
struct RaceFrame: ModeFrame {
  let plan: FramePlan
  private let race: RaceMode
  private let play: PlayState

  init(_ race: RaceMode, _ input: FrameInput, prefersStage: Bool) {
    self.race = race
    play = input.session.playback.play
    let stage = prefersStage ? ScreenLayout(playStageOfSize: input.size, results: .race) : nil
    var cells = ScreenLayout()
    cells.notice = Rect(input.size).row(input.size.height - 2)
    plan = FramePlan(layout: stage ?? cells, panes: [], isOnPlayStage: stage != nil)
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    var drawing = RaceDrawing(race, on: canvas, context)
    if plan.isOnPlayStage { drawing.draw(onStage: plan.layout) } else { drawing.draw(in: canvas.bounds, play) }
    canvas = drawing.canvas
  }
}
