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
  /// Fits the screen's state to a size, and then draws it. Only the first half can change that state.
  package mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    let frame = layOut(size: size, glyphs: glyphs)
    let canvas = frame.draw(reusing: &cache)
    input.remember(canvas)
    return canvas.buffer
  }

  /// The read-only state for a pane or a dialog that handles a key.
  func context(isNodeNamed: Bool = false) -> RenderContext {
    let viewModel = cache.isOfOpeningFilm ? nil : cache.viewModel(at: session.source, allowsOverview: allowsOverview)
    var context = context(of: session, viewModel)
    context.isNodeNamed = isNodeNamed
    context.isButton = input.isButton
    for case .cell(_, let index) in input.hits.map({ $0.target }) { context.lastDrawnIndex = max(context.lastDrawnIndex ?? 0, index) }
    return context
  }

  func context(of session: Session, _ viewModel: CachedViewModel?) -> RenderContext {
    var context = session.context(viewModel, keys: keyMap)
    context.answeredResults = cache.answeredResults
    context.ui.selectedMessage = panes.contents.messages.selectedMessage
    context.ui.marksMessage = panes.focus.pane == .messages || context.source.subject != nil
    if traits.hasPanes { context.ui.scrolledIndex = panes.contents.logs.lastShown }
    context.ui.showsKeyHints = !isExported
    context.ui.placeBehind = places.behind.last?.name
    let front = frontPosition
    for (position, mode) in modes.all.enumerated() { mode.describe(in: &context, of: session, isInFront: position == front) }
    return context
  }

  /// The log indexes that may be shown in a pane of this width.
  func shownIndexes(width: Int, lastIndex: LogIndex) -> ClosedRange<LogIndex> {
    if traits.hasPanes {
      return panes.contents.logs.window(width: width, lastIndex: lastIndex, committed: session.run?.cluster.commits.lastIndex)
    }
    return LogsPane.stageWindow(lastIndex: lastIndex, highlights: rules.highlights)
  }

  /// Whether a compact screen would have no pane or dialog that reads the sequence diagram.
  var allowsOverview: Bool { panes.focus.hasResults && panes.focus.list == nil && !traits.showsPage && !hasDockedDialog }

  /// How many times a pane was drawn instead of copied from the cache.
  package var drawingCount: Int { cache.drawingCount }
  /// Empties the caches, so that the next frame is drawn from scratch.
  package mutating func clearCaches() { cache = FrameCache() }
}
