import ClusterView
import ClusterViewBuilder
import RaftExplanation
import RaftSession
import TerminalUI

/// Caches the rendered panes, so that a pane whose inputs haven't changed isn't redrawn.
///
/// The cache must not store the `Run`. A second reference would trigger a copy-on-write of the run at the next step.
struct PaneCache: Sendable {
  /// The cache key: every input that affects how a pane is drawn.
  struct Key: Sendable {
    /// The pane, including state such as its scroll position.
    var component: AnyComponent
    var rect: Rect
    var viewModel: CachedViewModel.Key
    /// The parts of the render context that don't come from the run, such as the selection.
    var ui: RenderContext.UIState

    /// Whether the two cache keys would produce the same drawing.
    func isSame(as other: Key) -> Bool {
      rect == other.rect && viewModel == other.viewModel && ui == other.ui && component.isSame(as: other.component)
    }
  }

  private struct Picture: Sendable {
    var key: Key
    var cells: CellBuffer
    var hits: [HitArea]
    var scenes: [HostedParts.PlacedPicture]
  }

  private var pictures: [Pane: Picture] = [:]
  /// The naming scheme for message types that the cached panes were drawn with.
  var names: MessageNames?
  /// The number of cache misses.
  var drawingCount = 0

  /// Copies a cached pane to the canvas.
  ///
  /// - Returns: Whether the cache had an entry for `key`.
  func put(_ pane: Pane, from key: Key, on canvas: inout Canvas) -> Bool {
    guard let picture = pictures[pane], picture.key.isSame(as: key) else { return false }
    canvas.buffer.put(picture.cells, at: key.rect.origin)
    canvas.hits += picture.hits
    canvas.hosted.pictures += picture.scenes
    return true
  }

  /// Caches a pane's cells and clickable areas.
  mutating func keep(
    _ pane: Pane, from key: Key, on canvas: Canvas, hits: ArraySlice<HitArea>, scenes: ArraySlice<HostedParts.PlacedPicture>
  ) {
    pictures[pane] = Picture(key: key, cells: canvas.buffer.part(key.rect), hits: Array(hits), scenes: Array(scenes))
  }
}

/// The results that a frame can reuse from the previous frame.
struct FrameCache: Sendable {
  var viewModel: CachedViewModel?
  var history = RecentHistory()
  var answeredResults = AnsweredResults()
  var panes: PaneCache = PaneCache()
  /// A long run has tens of thousands of milestones, too many to go through in every frame of an animation.
  var timeline: (position: CachedViewModel.Position, resolution: Int, hidesFuture: Bool, view: TimelineView)?
}
