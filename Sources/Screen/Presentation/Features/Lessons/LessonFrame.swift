import ClusterView
import Pictures
import Runs
import TerminalUI

/// A frame of a lesson: a few large pictures, and the card.
struct LessonFrame: ModeFrame {
  private(set) var plan: FramePlan
  /// The lesson's reader, with its scroll positions fitted to this frame.
  private(set) var reader: LessonReader
  private let input: FrameInput
  private let exhibit: ExhibitPicture?
  /// Nil if the web page shows the card itself.
  private let card: LessonCardDrawing?
  private let exhibitRect: Rect

  /// Returns nil if the screen is too small.
  init?(_ lesson: LessonMode, _ input: FrameInput, exhibit: ExhibitPicture?) {
    self.input = input
    self.exhibit = exhibit
    reader = lesson.reader
    let context = input.context
    var text = input.session.preferences.isHosted ? nil : lesson.card(in: input.session, context)
    if !context.ui.showsKeyHints { text?.buttons = [] }
    card = text.map { LessonCardDrawing($0, screenWidth: input.size.width, glyphs: input.glyphs) }

    let place = context.source.bookmark
    let page = ScreenLayout.Page(
      size: input.size, pictures: exhibit == nil ? reader.pictures(at: place) : [.results],
      nodeCount: context.cluster.nodes.count, cardRows: card?.height, viewRows: input.viewRows)
    guard let layout = ScreenLayout(lesson: page) else { return nil }
    exhibitRect = layout[.results]
    plan = FramePlan(layout: layout, look: context.ui.stage)
    if layout.views.isEmpty { card?.fit(&reader.scroll, in: layout[.lesson]) }
    exhibit?.place(in: exhibitRect, of: &plan, scroll: &reader.exhibitScroll, context)
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    let layout = plan.layout
    card?.drawHeader(in: layout.status, on: &canvas)
    if layout.views.isEmpty { card?.draw(in: layout[.lesson], scroll: reader.scroll, on: &canvas) }
    exhibit?.draw(in: exhibitRect, scroll: reader.exhibitScroll, on: &canvas, context)
    canvas.drawNoticeLine(of: input.session, layout, context)
  }
}
