/// Tracks the configuration and each member's progress (etcd/raft's `tracker.ProgressTracker`, except that votes are stored by the
/// candidate).
package struct ProgressTracker: Hashable, Sendable {
  /// The current membership configuration.
  @Boxed package var config = TrackerConfig()
  /// The progress of each voter and learner.
  package var progress = ProgressMap()
  /// The maximum number of in-flight messages per member.
  package let inflightMessagesMax: Int
  /// The maximum number of in-flight bytes per member. 0 means no limit.
  package let inflightBytesMax: UInt64

  /// Creates a tracker with no members. Use a ``Changer`` to add them.
  package init(inflightMessagesMax: Int, inflightBytesMax: UInt64 = 0) {
    self.inflightMessagesMax = inflightMessagesMax
    self.inflightBytesMax = inflightBytesMax
  }

  /// An empty in-flight window with the tracker's limits.
  package var emptyInflights: Inflights { Inflights(messagesMax: inflightMessagesMax, bytesMax: inflightBytesMax) }

  /// The configuration in its stored form.
  package var confState: ConfState { config.confState }

  /// Whether the configuration has exactly one voter and is not joint.
  package var isSingleton: Bool { config.voters.incoming.voters.count == 1 && !config.voters.isJoint }

  /// The incoming and outgoing voters, sorted by ID.
  package var voterNodes: [NodeID] { config.voters.voters.ids }

  /// The learners, sorted by ID.
  package var learnerNodes: [NodeID] { config.learners.ids }

  /// Calls `body` for each member in ID order.
  package func visit(_ body: (NodeID, PeerProgress) -> Void) {
    for position in progress.indices { body(progress.ids[position], progress[at: position]) }
  }

  /// Calls `body` for each member in ID order, allowing its progress to be mutated in place.
  package mutating func updateEach(_ body: (NodeID, inout PeerProgress) -> Void) {
    for position in progress.indices { body(progress.ids[position], &progress[at: position]) }
  }

  /// Mutates a node's progress in place. Returns nil if the node is not a member.
  @discardableResult
  package mutating func withProgress<Result>(_ id: NodeID, _ change: (inout PeerProgress) -> Result) -> Result? {
    progress.withProgress(id, change)
  }
}

extension ProgressTracker {
  /// The highest index replicated on a quorum of voters.
  ///
  /// Complexity: quadratic in the number of voters for a small, non-joint configuration. Otherwise the voters' match indexes are sorted.
  /// Does not allocate for up to 128 voters.
  package var committedIndex: LogIndex {
    let voters = config.voters.incoming.voters.count
    if config.voters.isJoint || voters == 0 || voters > Self.smallClusterMax { return committedIndex { $0.match } }
    return progress.indexMatched(byAtLeast: QuorumSize.classic(voters: voters))
  }

  /// The maximum number of voters for which the quorum index is found by counting rather than sorting.
  private static let smallClusterMax = 16

  /// A cheap, conservative check of whether ``committedIndex`` may exceed `index`. It has no false negatives.
  ///
  /// Complexity: linear, with no copying.
  func mayCommit(beyond index: LogIndex) -> Bool {
    if config.voters.isJoint { return true }
    return progress.countMatching(beyond: index) >= QuorumSize.classic(voters: config.voters.incoming.voters.count)
  }

  /// Returns the highest log index that a quorum of voters has reached. The `index` closure returns the log index that a voter has reached.
  @inline(__always)
  package func committedIndex(by index: (PeerProgress) -> LogIndex) -> LogIndex {
    // The incoming and outgoing voters are each queried in ID order, which is also the order of the progress map, so a cursor avoids a
    // lookup per voter.
    var cursor = 0
    return config.voters.committedIndex { id in
      if cursor >= progress.count || progress.ids[cursor] > id { cursor = 0 }
      while cursor < progress.count && progress.ids[cursor] < id { cursor += 1 }
      guard cursor < progress.count && progress.ids[cursor] == id else { return nil }
      return index(progress[at: cursor])
    }
  }

  /// Whether a quorum of voters has responded within the last election timeout.
  package var quorumActive: Bool {
    config.voters.voteResult { id in
      guard let position = progress.position(of: id), !progress[at: position].isLearner else { return nil }
      return progress[at: position].recentActive
    } == .won
  }
}

extension ProgressTracker: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&config)
    let emptyInflights = emptyInflights
    progress.serialize(with: &archive, emptyInflights: emptyInflights)
  }
}
