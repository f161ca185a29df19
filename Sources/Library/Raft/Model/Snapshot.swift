/// The application's state at an index, which replaces the log up to that index (Raft thesis, section 5.1).
///
/// The content is stored out of line and shared between copies, so that types with an optional snapshot stay small.
public struct Snapshot: Hashable, Sendable {
  /// The last index that the snapshot covers.
  public var index: LogIndex
  /// The term of the entry at ``index``.
  public var term: Term
  private var content: SnapshotContent

  /// Creates a snapshot. The default arguments produce the empty snapshot.
  public init(data: [UInt8] = [], confState: ConfState = ConfState(), index: LogIndex = 0, term: Term = 0) {
    content = data.isEmpty && confState == ConfState() ? .none : SnapshotContent(data: data, confState: confState)
    self.index = index
    self.term = term
  }

  /// The application's serialized state.
  public var data: [UInt8] {
    get { content.data }
    set { content = SnapshotContent(data: newValue, confState: content.confState) }
  }

  /// The membership at ``index``.
  public var confState: ConfState {
    get { content.confState }
    set { content = SnapshotContent(data: content.data, confState: newValue) }
  }

  /// Whether this is the empty snapshot, which covers no entries.
  public var isEmpty: Bool { index == 0 }

  /// The term and index of the last entry that the snapshot covers.
  public var position: EntryPosition { EntryPosition(term: term, index: index) }
}

extension Snapshot: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(term)
    encoder.encode(confState)
    encoder.encode(data)
  }
}
