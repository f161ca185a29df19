import ClusterView
import Pictures
import RaftSession
import RaftSimulation
import TerminalUI

/// A frame of all the panes. It fits any size, so the other modes fall back on it.
struct PanesFrame: ModeFrame {
  let plan: FramePlan
  private let input: FrameInput

  init(_ input: FrameInput) {
    self.input = input
    let needs = ScreenLayout.Requirements(input)
    var layout = ScreenLayout(upright: needs) ?? ScreenLayout(panes: needs)
    if input.session.trace?.hasVerdict == true {
      layout.growHeadline(to: HeadlineText(input.context).height(inWidth: layout.headline.width, glyphs: input.glyphs))
    }
    let paintsVectors = input.context.ui.paintsVectors
    if paintsVectors { layout.shareRoomBesideCluster() }
    if input.focus.showsWelcome { layout.timeline = .empty }
    plan = FramePlan(layout: layout, look: layout.isSmallStage || paintsVectors ? .presenting : nil)
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    let layout = plan.layout
    statusLine.draw(in: layout.status, on: &canvas)
    if layout.kind == .tiny { return canvas.drawSizeNotice(in: layout.notice) }
    if !layout.inspector.isEmpty {
      canvas.paint { InspectorDrawing(view: context.inspector(isBrief: true)).drawPane(in: layout.inspector, on: &$0) }
    }
    if input.focus.showsWelcome {
      WelcomePanel.draw(in: layout.lower, context, on: &canvas)
    } else {
      canvas.drawVotesLine(in: layout.votesLine, context)
      if layout.kind == .compact, let shown = layout.lowerPanes.last(where: { !layout[$0].isEmpty }) {
        canvas.drawTabs(layout.lowerPanes, besides: shown, on: layout[shown])
      }
      canvas.drawNews(layout, context)
    }
    canvas.drawNoticeLine(of: input.session, layout, context)
  }

  private var statusLine: StatusLine {
    let session = input.session
    let context = input.context
    let seed = context.source.run.flatMap { $0.settings.isRecorded ? nil : $0.settings.seed }
    return StatusLine(
      view: context.cluster, event: context.cursor, eventCount: context.source.eventCount,
      mode: session.playback.status(idle: session.liveText), isLive: session.isLive, count: input.count,
      seed: seed, source: session.trace?.origin)
  }
}
