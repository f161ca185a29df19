import ClusterView
import Raft
import Runs

/// The view model of a source at its current event, computed once for all panes.
///
/// This type must not store the source. A second reference to a run would trigger a copy-on-write at the next step.
struct CachedViewModel: Sendable {
  /// The inputs that the view model was computed from.
  struct Key: Hashable, Sendable {
    var position: Position
    /// The log indexes that may be shown.
    var indexes: ClosedRange<LogIndex>
    /// Set if the view model has only what a board of this width draws.
    var overviewWidth: Int?
  }

  struct Position: Hashable, Sendable {
    private let bookmark: Bookmark
    /// Changes when a simulation grows.
    private let run: RunPosition?

    init(_ source: any EventSource) {
      bookmark = source.bookmark
      run = source.run?.position
    }
  }

  let key: Key
  @Boxed private(set) var cluster: ClusterView

  /// - Parameter first: The first event whose messages are included. If nil, the most recent messages are.
  init(_ source: any EventSource, _ key: Key, messagesFrom first: Int? = nil) {
    self.init(source.clusterView(indexes: key.indexes, messagesFrom: first), key)
  }

  init(_ view: ClusterView, _ key: Key) {
    self.key = key
    cluster = view
  }
}
