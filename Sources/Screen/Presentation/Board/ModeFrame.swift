import Pictures
import Raft
import TerminalUI

/// The one value from which a mode lays out a frame.
struct FrameInput {
  let size: Size
  @Boxed private(set) var session: Session
  let focus: Focus
  let context: RenderContext
  let hasDialog: Bool
  /// Whether a dialog needs the rows below the board.
  let hasDockedDialog: Bool
  let views: OpenViews
  /// The number that is being typed.
  let count: Int?
  let canStackPanes: Bool
  let hasPlayButtons: Bool
  /// Whether the context has the first screen's film in place of the session's run.
  let showsOpeningFilm: Bool

  var glyphs: GlyphSet { context.ui.glyphs }
  /// The rows that the views need in cells.
  var viewRows: Int { hasDockedDialog || context.ui.paintsVectors ? 0 : views.height }
}

/// What the screen needs to know of a mode's layout, in order to draw the panes and the dialogs.
struct FramePlan {
  var layout: ScreenLayout
  var look: StageLook?
  /// The panes that are drawn if the layout has a place for them.
  var panes: [Pane] = Pane.allCases
  var allowsKeyHints: Bool = true
  var isOnPlayStage: Bool = false

  var shownPanes: [Pane] { panes.filter { $0 != .lesson && !layout[$0].isEmpty } }

  func applied(to context: RenderContext) -> RenderContext {
    var context = context
    context.ui.layout = layout
    context.ui.stage = look
    context.ui.isOnPlayStage = isOnPlayStage
    return context
  }
}

/// One frame of a mode, laid out and ready to draw.
protocol ModeFrame {
  var plan: FramePlan { get }
  /// Draws what the mode has besides the panes, the timeline and the footer.
  func draw(on canvas: inout Canvas, _ context: RenderContext)
}

/// A frame of any mode. It stands in for `any ModeFrame`, which Embedded Swift lacks.
struct AnyModeFrame: ModeFrame {
  let plan: FramePlan
  private let drawing: (inout Canvas, RenderContext) -> Void

  init(_ frame: some ModeFrame) {
    plan = frame.plan
    drawing = { canvas, context in frame.draw(on: &canvas, context) }
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) { drawing(&canvas, context) }
}
