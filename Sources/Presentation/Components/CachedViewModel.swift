import ClusterView
import Raft
import RaftExplanation
import RaftSession

/// The view model of a run at its cursor, computed once for all panes.
///
/// This type must not store the `Run`. A second reference would trigger a copy-on-write of the run at the next step.
struct CachedViewModel: Sendable {
  /// The inputs that the view model was computed from, which serve as the cache key.
  struct Source: Hashable, Sendable {
    var position: RunPosition
    /// The log indexes that may be shown.
    var indexes: ClosedRange<LogIndex>
  }

  let source: Source
  @Boxed private(set) var cluster: ClusterView
  let headline: Headline?

  /// Computes the view model at the run's cursor.
  ///
  /// - Parameter history: The recent messages of a live cluster. Heartbeats are excluded because they would crowd out all other messages.
  init(_ run: Run, _ source: Source, history: MessageHistory? = nil) {
    let view: ClusterView = run.clusterView(indexes: source.indexes, history: history)
    self.source = source
    cluster = view
    headline = run.headline(view)
  }
}
