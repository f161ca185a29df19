import ClusterView
import ClusterViewBuilder
import Narration
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// A frame of all the panes. It fits any size, so the other modes fall back on it.
struct PanesFrame: ModeFrame {
  let plan: FramePlan
  private let input: FrameInput

  init(_ input: FrameInput) {
    self.input = input
    var needs = ScreenLayout.Requirements(input)
    if input.session.trace?.hasVerdict == true {
      let verdictRows = HeadlineText(input.context).height(inWidth: input.size.width, glyphs: input.glyphs)
      needs.headlineRows = max(needs.headlineRows, verdictRows)
    }
    var plan = FramePlan(layout: ScreenLayout(panes: needs), look: needs.paintsVectors ? .presenting : nil)
    if input.showsOpeningFilm {
      plan.look = StageLook(showsTerms: true, showsSelection: true, traits: .audience)
      plan.look?.isAtRest = true
      plan.allowsKeyHints = false
    }
    self.plan = plan
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    let layout = plan.layout
    statusLine.draw(in: layout.status, on: &canvas)
    // The user's cluster has neither the film's messages nor its entries.
    if input.showsOpeningFilm { canvas.hit(layout[.cluster], .nothing) }
    if layout.kind == .tiny {
      guard let notice = input.session.shownNotice, !notice.isBareCommand else { return canvas.drawSizeNotice(in: layout.notice) }
      return canvas.draw(notice, in: layout.notice)
    }
    if input.focus.showsWelcome {
      WelcomePanel.draw(in: layout.lower, context, on: &canvas)
    } else if layout.kind == .compact {
      drawTabs(on: &canvas)
    }
    canvas.drawNews(layout, context)
    canvas.drawNoticeLine(of: input.session, layout, context)
    drawOccasionalKeys(on: &canvas, context)
  }

  /// These go in the room that the notice leaves, so that the footer holds still.
  private func drawOccasionalKeys(on canvas: inout Canvas, _ context: RenderContext) {
    let isFreePlay = !input.session.isReadOnly && context.ui.viewer.showsSuggestions && !input.focus.showsWelcome
    guard isFreePlay, !input.hasDialog, !plan.layout.lacksNews else { return }
    let noticeWidth = input.session.shownNotice.map { canvas.glyphs.show($0.text).columns } ?? 0
    canvas.writeHintsAtEnd(MainKeyHints.occasional(context), of: plan.layout.notice.columns(noticeWidth + 2))
  }

  private func drawTabs(on canvas: inout Canvas) {
    let layout = plan.layout
    guard !layout.tabs.isEmpty else { return }
    let order = input.focus.order(in: input.session)
    let current = order.firstIndex(of: input.focus.pane) ?? 0
    let upcoming = order.dropFirst(current + 1) + order.prefix(current)
    let isRoomy = layout.tabs != layout[.results].row(0) && layout.tabs.width >= Canvas.widthForAllTabs
    let count = isRoomy ? upcoming.count : Canvas.tabCountMin
    canvas.drawTabs(Array(upcoming.prefix(count)), on: layout.tabs)
  }

  private var statusLine: StatusLine {
    let session = input.session
    let context = input.context
    let seed = context.source.run.flatMap { $0.settings.isRecorded ? nil : $0.settings.seed }
    // The position is the one at which the next key acts.
    let source = input.showsOpeningFilm ? session.source : context.source
    return StatusLine(
      view: context.cluster, event: source.bookmark.event, eventCount: source.eventCount,
      mode: input.showsOpeningFilm ? "demo" : session.playback.status(idle: session.liveText), isLive: session.isLive, count: input.count,
      seed: seed, rules: session.trace.map { [$0.origin] } ?? context.source.run?.modeNames ?? [],
      followed: session.followed?.life.name, watched: context.source.run?.watched?.description,
      showsPosition: !context.ui.viewer.prefersLargePictures)
  }
}
