import ClusterView
import ClusterViewBuilder
import Pictures
import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Draws the screen, and remembers its clickable areas.
  public mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    if cache.panes.names != names { clearCaches() }
    cache.panes.names = names
    if playback.news.at(bookmark) == nil, let run = simulatedRun { playback.news.tell(since: run.cursor, in: run) }
    guard let motion = playback.motion, stack.isEmpty, let now = simulatedRun else { return picture(size: size, glyphs: glyphs) }
    // While a message delivery is animated, draw the run as it was before that delivery.
    content.simulation?.run = motion.before
    defer { content.simulation?.run = now }
    return picture(size: size, glyphs: glyphs)
  }

  private mutating func picture(size: Size, glyphs: GlyphSet) -> CellBuffer {
    var canvas: Canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    canvas.isHosted = isHosted
    canvas.showsKeyHints = !isExported
    let lowest: Int? = stack.lastIndex { $0.isFullScreen }
    var context: RenderContext = lowest == nil ? drawMain(on: &canvas) : context()
    context.ui.glyphs = glyphs
    if lowest != nil { prepareForFullScreenMode(&context, size: size) }
    canvas.showsSheets = context.ui.paintsVectors
    for position in stack.indices.dropFirst(lowest ?? 0) { canvas.draw(overlay: &stack[position], at: position, context) }
    canvas.mark(markedNodes)
    if canvas.hosted.play != nil {
      finishPlayCard(on: &canvas)
    } else if stack.last?.isFullScreen == true, let notice {
      canvas.write(StyledText(" " + notice.text, notice.role).padded(toColumns: size.width), row: size.height - 2, in: canvas.bounds)
    }
    drawTalkStatus(context, on: &canvas)
    drawFooter(context, on: &canvas)
    input.hits = canvas.hits
    input.hosted = canvas.hosted
    return canvas.buffer
  }

  private func prepareForFullScreenMode(_ context: inout RenderContext, size: Size) {
    context.ui.paintsVectors = isHosted
    guard isOnPlayStage, let layout = ScreenLayout(playStageOfSize: size, results: .race) else { return }
    context.ui.layout = layout
    context.ui.isOnPlayStage = true
  }

  /// Draws everything except the overlays and the footer, and returns the render context that it used.
  private mutating func drawMain(on canvas: inout Canvas) -> RenderContext {
    let viewModel: CachedViewModel = updateViewModel(size: canvas.buffer.size)
    var context: RenderContext = context(viewModel)
    context.ui.selectedNode = shownSelection
    context.ui.glyphs = canvas.glyphs
    context.ui.time = playback.shownTime(at: bookmark)
    context.ui.paintsVectors = isHosted && (isOnStage || isOnPlayStage || presenter.isOn)
    if drawStage(&context, on: &canvas) || drawSlide(&context, on: &canvas) || drawPlayStage(&context, on: &canvas) { return context }
    let onlyPane = source.traits.panes.count == 1 ? focus.pane : nil
    focus.isCompact = onlyPane == nil && ScreenLayout.Kind(canvas.buffer.size, isPresenting: presenter.isOn) == .compact
    let lowerPane: Pane = hasDockedDialog && focus.lowerPane == .results ? .messages : focus.lowerPane
    let needs = ScreenLayout.Requirements(
      nodeCount: viewModel.cluster.nodes.count, logRows: LogsDrawing.height(for: viewModel.cluster), lowerPane: lowerPane,
      focusedPane: focus.pane, hasMembershipNote: viewModel.cluster.membership != nil,
      tallyOptionCount: VotesDrawing(view: viewModel.cluster, glyphs: canvas.glyphs).contestantCount, hasResults: focus.hasResults,
      isPresenting: presenter.isOn, enlargesMessages: focus.enlargesMessages, onlyPane: onlyPane,
      resultRows: ResultsPane.preferredHeight(requestCount: viewModel.cluster.requestCount))
    var layout = ScreenLayout(stacking: self, size: canvas.buffer.size, needs) ?? ScreenLayout(size: canvas.buffer.size, needs)
    if trace?.hasVerdict == true {
      layout.growHeadline(to: HeadlineText(context).height(inWidth: layout.headline.width, glyphs: canvas.glyphs))
    }
    if context.ui.paintsVectors { layout.shareRoomBesideCluster() }
    context.ui.layout = layout
    context.ui.stage = layout.isSmallStage || context.ui.paintsVectors ? .presenting : nil
    let modeText = playback.status ?? liveText ?? "paused"
    StatusLine(
      view: viewModel.cluster, event: cursor, eventCount: eventCount, mode: modeText, isLive: isLive, count: input.count,
      seed: source.run.flatMap { $0.settings.isRecorded ? nil : $0.settings.seed }, source: trace?.origin
    ).draw(in: layout.status, on: &canvas)
    drawPanes(layout, context, on: &canvas)
    if !layout.inspector.isEmpty {
      canvas.paint { InspectorDrawing(view: context.inspector(isBrief: true)).drawPane(in: layout.inspector, on: &$0) }
    }
    if layout.kind == .tiny {
      canvas.drawSizeNotice(in: layout.notice)
      return context
    }
    if focus.showsWelcome { WelcomePanel.draw(in: layout.lower, context, on: &canvas) } else { drawLines(layout, context, on: &canvas) }
    drawNoticeLine(layout, context, on: &canvas)
    return context
  }

  /// The notice to show. An audience is not shown the commands behind the keys.
  var shownNotice: Notice? { presenter.isOn && notice?.kind == .command ? standingNotice : notice ?? standingNotice }

  func drawNoticeLine(_ layout: ScreenLayout, _ context: RenderContext, on canvas: inout Canvas) {
    if let notice = shownNotice {
      canvas.write(StyledText(" " + notice.text, notice.role), row: 0, in: layout.notice)
    } else if let line = trace?.sourceLine {
      canvas.write(StyledText(" " + line, .dim), row: 0, in: layout.notice)
    } else if !layout.banner.isEmpty && layout.headline.isEmpty {
      HeadlineText(context).draw(in: layout.notice, includesLead: false, on: &canvas)
    }
  }

  /// Draws a lesson's stage, if it has the focus and fits, and returns whether it did.
  private mutating func drawStage(_ context: inout RenderContext, on canvas: inout Canvas) -> Bool {
    guard isOnStage, var reader = lesson else { return false }
    var card = isHosted ? nil : lessonCard(context)
    if isExported { card?.buttons = [] }
    let drawing = card.map { LessonCardDrawing($0, screenWidth: canvas.bounds.width, glyphs: canvas.glyphs) }
    var page = ScreenLayout.Page(pictures: reader.pictures(at: bookmark), nodeCount: context.cluster.nodes.count, cardRows: drawing?.height)
    page.widensLogs = reader.widensLogs(at: bookmark)
    page.keepsSecondPlace = reader.steadiness.keepsSecondPlace(at: reader.position)
    if shownExhibit != nil { page.pictures = [.results] }
    guard let layout = ScreenLayout(size: canvas.buffer.size, page) else { return false }
    context.ui.stage?.smallestPane = ScreenLayout.smallestClusterPane(in: canvas.buffer.size, page, reader.steadiness)
    context.ui.layout = layout
    if shownExhibit == nil { drawPanes(layout, context, on: &canvas) }
    canvas.drawPaneSummaries(context, layout, lowerPane: nil)
    drawing?.drawHeader(in: layout.status, on: &canvas)
    drawing?.draw(in: layout[.lesson], scroll: &reader.scroll, on: &canvas)
    lesson = reader
    if let exhibit = shownExhibit { draw(exhibit, in: layout[.results], layout, context, on: &canvas) }
    if let notice = shownNotice { canvas.write(StyledText(" " + notice.text, notice.role), row: 0, in: layout.notice) }
    return true
  }

  mutating func drawPanes(_ layout: ScreenLayout, _ context: RenderContext, on canvas: inout Canvas) {
    playback.hasAnimatedPane = !layout[.cluster].isEmpty || !layout[.messages].isEmpty
    let shown: [Pane] = focus.showsWelcome ? [.logs, .cluster] + (layout.isOverview ? [.votes] : []) : Pane.allCases
    for pane in shown where pane != .lesson { draw(pane, in: layout[pane], context, on: &canvas) }
  }

  private mutating func draw(_ pane: Pane, in rect: Rect, _ context: RenderContext, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    var component = panes[pane]
    var context: RenderContext = context
    context.ui.isFocused = pane == focus.pane
    context.ui.hideAll(but: component.kind.observedAspects)
    // If the cluster pane is visible, move the messages only there, so that the other panes can be drawn from the cache.
    if pane != .cluster && context.ui.layout?[.cluster].isEmpty == false { context.ui.time = nil }
    let key = cache.viewModel.map {
      PaneCache.Key(component: component, rect: rect, viewModel: $0.key, ui: context.ui)
    }
    if let key, cache.panes.put(pane, from: key, on: &canvas) { return }
    cache.panes.drawingCount += 1
    let hitCount: Int = canvas.hits.count
    let pictureCount = canvas.hosted.pictures.count
    canvas.owner = .pane(pane)
    component.draw(in: rect, on: &canvas, context)
    canvas.owner = .main
    panes[pane] = component
    // Don't cache a pane that changed its own state while drawing, because it would look different the next time.
    if let key, component.isSame(as: key.component) {
      cache.panes.keep(pane, from: key, on: canvas, hits: canvas.hits[hitCount...], scenes: canvas.hosted.pictures[pictureCount...])
    }
  }

  /// - Parameter width: The width of the logs pane.
  func viewModelKey(width: Int) -> CachedViewModel.Key {
    let source = source
    let indexes =
      isOnStage || isOnPlayStage
      ? LogsPane.stageWindow(lastIndex: source.lastIndex, highlights: lesson?.stop.highlights ?? [])
      : panes.logs.window(width: width, lastIndex: source.lastIndex)
    return CachedViewModel.Key(position: CachedViewModel.Position(source), indexes: indexes)
  }

  /// Returns the view model at the cursor, reusing the cached one if nothing has changed.
  private mutating func updateViewModel(size: Size) -> CachedViewModel {
    var key: CachedViewModel.Key = viewModelKey(width: ScreenLayout.logsWidth(in: size, isPresenting: presenter.isOn))
    // A complete view model also serves the overview.
    if let cached = cache.viewModel, cached.key == key { return cached }
    key.isOverview = hidesMessagesIfCompact && ScreenLayout.Kind(size, isPresenting: presenter.isOn) == .compact
    if let cached = cache.viewModel, cached.key == key { return cached }
    let viewModel = makeViewModel(key)
    cache.viewModel = viewModel
    return viewModel
  }

  private mutating func makeViewModel(_ key: CachedViewModel.Key) -> CachedViewModel {
    let source = source
    guard let run = source.run, !run.isAtLiveHead else { return CachedViewModel(source, key) }
    cache.answeredResults.update(for: run)
    let history = cache.history.history(of: run)
    let view =
      key.isOverview ? run.overview(indexes: key.indexes, history: history) : run.clusterView(indexes: key.indexes, history: history)
    return CachedViewModel(view, key)
  }

  /// Whether a compact screen would show the overview, with no pane or dialog that reads the sequence diagram.
  var hidesMessagesIfCompact: Bool {
    focus.lowerPane == .results && focus.pane != .messages && !isOnStage && !hasDockedDialog
  }

  /// A dialog that refers to the logs needs them at full width, and the rows below them.
  private var hasDockedDialog: Bool { stack.contains { $0.backdrop == .logs } }

  /// How many times a pane was drawn instead of copied from the cache.
  package var drawingCount: Int { cache.panes.drawingCount }

  /// Empties the caches, so that the next frame is drawn from scratch.
  package mutating func clearCaches() { cache = FrameCache() }

  /// Draws everything outside the panes: the vote summary, the banner, the headline and the timeline.
  mutating func drawLines(_ layout: ScreenLayout, _ context: RenderContext, on canvas: inout Canvas) {
    canvas.drawPaneSummaries(context, layout, lowerPane: focus.enlargesMessages ? nil : layout.lowerPanes.last { !layout[$0].isEmpty })
    let text: HeadlineText = HeadlineText(context)
    Banner(text: text.headline.lead, role: text.headline.tone.role).draw(in: layout.banner, on: &canvas)
    text.draw(in: layout.headline, includesLead: layout.banner.isEmpty, on: &canvas)
    guard !layout.timeline.isEmpty else { return }
    Timeline(view: timeline(of: context.source, resolution: layout.timeline.width - 2)).draw(in: layout.timeline, on: &canvas)
  }

  private mutating func timeline(of source: any EventSource, resolution: Int) -> TimelineView {
    let (position, hidesFuture): (CachedViewModel.Position, Bool) = (CachedViewModel.Position(source), lesson != nil)
    if let known = cache.timeline, (known.position, known.resolution, known.hidesFuture) == (position, resolution, hidesFuture) {
      return known.view
    }
    let view: TimelineView = source.timeline(resolution: resolution, hidesFuture: hidesFuture)
    cache.timeline = (position, resolution, hidesFuture, view)
    return view
  }
}
