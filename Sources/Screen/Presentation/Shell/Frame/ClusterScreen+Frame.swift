import ClusterView
import ClusterViewBuilder
import Lessons
import Narration
import Races
import Raft
import Runs
import Simulation
import TerminalUI

extension ClusterScreen {
  /// Lays out the screen, fits the focus and the scroll positions to that layout, and draws it.
  package mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    if session.playback.news.at(session.bookmark) == nil { session.tellEvent() }
    panes.keepFollowing(in: &session)
    let input = frameInput(size: size, glyphs: glyphs)
    return mode.frame(input, of: &self) ?? show(PanesFrame(input), input)
  }

  /// The read-only state for a pane or a dialog that handles a key.
  func context(isNodeNamed: Bool = false) -> RenderContext {
    var context = context(of: session, cache.viewModel(at: session.source, allowsOverview: allowsOverview))
    context.isNodeNamed = isNodeNamed
    for case .cell(_, let index) in input.hits.map({ $0.target }) { context.lastDrawnIndex = max(context.lastDrawnIndex ?? 0, index) }
    return context
  }

  func context(of session: Session, _ viewModel: CachedViewModel?) -> RenderContext {
    var context = session.context(viewModel, keys: keyMap)
    context.answeredResults = cache.answeredResults
    context.ui.selectedMessage = panes.contents.messages.selectedMessage
    context.ui.marksMessage = panes.focus.pane == .messages || context.source.subject != nil
    if traits.hasPanes { context.ui.scrolledIndex = panes.contents.logs.lastShown }
    context.ui.lessonProgress = progress
    context.ui.showsKeyHints = !isExported
    lesson?.describe(in: &context, isShown: traits.showsPage, session.selection)
    if let news = talk?.news(at: session.bookmark, isMoving: session.playback.movement != nil) {
      context.stepNews = news
      context.ui.changesStart = talk?.reader.movementStart(at: session.bookmark) ?? context.ui.changesStart
    }
    return context
  }

  /// The log indexes that may be shown in a pane of this width.
  func shownIndexes(width: Int, lastIndex: LogIndex) -> ClosedRange<LogIndex> {
    if traits.hasPanes {
      return panes.contents.logs.window(width: width, lastIndex: lastIndex, committed: session.run?.cluster.commits.lastIndex)
    }
    return LogsPane.stageWindow(lastIndex: lastIndex, highlights: lesson?.reader.stop.highlights ?? [])
  }

  private var hasDockedDialog: Bool { stack.contains { $0.backdrop == .logs } }
  /// Whether a compact screen would have no pane or dialog that reads the sequence diagram.
  private var allowsOverview: Bool { panes.focus.hasResults && panes.focus.list == nil && !traits.showsPage && !hasDockedDialog }

  private mutating func frameInput(size: Size, glyphs: GlyphSet) -> FrameInput {
    let shown = isCovered ? session : session.beforeMotion
    let source = shown.source
    let prefersLargePictures = shown.presenter.viewer.prefersLargePictures
    let indexes = shownIndexes(
      width: panes.focus.pane == .logs ? size.width : ScreenLayout.logsWidthMax(in: size), lastIndex: source.lastIndex)
    let isOverview = allowsOverview && ScreenLayout.Kind(size, prefersLargePictures: prefersLargePictures) == .compact
    let viewModel = cache.updateViewModel(
      of: source, names: shown.names, followed: shown.followed, indexes: indexes, overviewWidth: isOverview ? size.width : nil)
    var context = context(of: shown, viewModel)
    // A number, or a prompt that a number has opened, takes the mark without moving the selection.
    let named = input.number.nodes(in: numberScope)
    if let node = named.count == 1 ? named[0] : stack.last?.unwrapped(as: PromptOverlay.self)?.node { context.ui.selectedNode = node }
    context.ui.glyphs = glyphs
    context.ui.time = shown.playback.shownTime(at: shown.bookmark)
    context.ui.paintsVectors = isHosted && traits.prefersVectors
    if context.ui.paintsVectors, let own = shown.followed?.life.messages {
      context.ui.highlights.formUnion(context.cluster.messages.filter { own.contains($0.number) }.map { Highlight.message($0.number) })
    }
    context.ui.subject = traits.showsPage ? nil : context.news?.lead
    let exhibit = traits.showsExhibit ? reader?.exhibit(at: shown.bookmark) : nil
    return FrameInput(
      size: size, session: shown, focus: panes.focus, context: context, hasDialog: !stack.isEmpty || !panes.views.isEmpty,
      hasDockedDialog: hasDockedDialog,
      views: panes.views, count: input.number.value, exhibit: exhibit.flatMap { cache.picture(of: $0, context) })
  }

  mutating func show(_ frame: some ModeFrame, _ frameInput: FrameInput) -> CellBuffer {
    var context = frame.plan.applied(to: frameInput.context)
    panes.fit(to: frame.plan, &session.playback, context)
    cache.showsSummary = frame.plan.shownPanes.contains(.results) && panes.contents.results.showsSummary
    if cache.showsSummary, let run = context.source.run {
      if isExported { cache.backgroundRace.finish(run) } else { cache.backgroundRace.finishIfShort(run) }
      context.backgroundRace = cache.backgroundRace
    }

    var canvas = Canvas(size: frameInput.size, glyphs: frameInput.glyphs, keys: keyMap)
    canvas.isHosted = isHosted
    canvas.showsKeyHints = !isExported
    canvas.showsSheets = context.ui.paintsVectors
    canvas.tokenPlaces = input.tokenPlaces
    cache.draw(frame, panes, hidesFuture: session.isLesson, on: &canvas, context)
    if traits.showsRun { panes.drawViews(of: session.selection, hasKeys: stack.isEmpty, on: &canvas, context) }
    for position in stack.indices {
      let dialog = stack[position].layOut(in: canvas.bounds, over: canvas, context)
      canvas.draw(dialog, over: stack[position].backdrop, at: position, context)
    }
    canvas.mark(input.number.nodes(in: numberScope))
    ScreenEdges(screen: self, shown: frameInput.session, layout: frame.plan.layout).draw(on: &canvas, context)
    input.remember(canvas)
    return canvas.buffer
  }

  /// How many times a pane was drawn instead of copied from the cache.
  package var drawingCount: Int { cache.drawingCount }
  /// Empties the caches, so that the next frame is drawn from scratch.
  package mutating func clearCaches() { cache = FrameCache() }
}
