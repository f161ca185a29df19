/// The proposals of one node that a leader has moved or refused to move. It does either only once (rules E10.4, E10.6).
struct MoveMemory: Hashable, Sendable {
  enum Verdict {
    case open, moved, refused
    /// The proposal may have had either verdict, so it is left to expire.
    case forgotten
  }

  /// Four times the proposals that a node has in flight by default.
  static let countMax: Int = 1024

  var proposer: NodeID
  /// The IDs in the order of their proposals. Those that were moved have the mark.
  var contents = FrontTrimmedArray<ContentID>()

  init(proposer: NodeID) { self.proposer = proposer }

  /// Looks up whether a proposal was moved to a later index or refused. One that is older than all in a full memory is `forgotten`.
  func verdict(on content: ContentID) -> Verdict {
    let position: Int = contents.partitionPoint { $0.original < content }
    if position < contents.count && contents[position].original == content { return contents[position].isMoved ? .moved : .refused }
    return position == 0 && contents.count >= Self.countMax ? .forgotten : .open
  }

  mutating func insert(_ content: ContentID) {
    contents.insert(content, at: contents.partitionPoint { $0.original < content.original })
    if contents.count > Self.countMax { contents.removeFirst(1) }
  }
}
