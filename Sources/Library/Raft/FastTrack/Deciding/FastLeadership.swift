/// The leader's volatile fast-track state.
package struct FastLeadership: Hashable, Sendable {
  /// The index of the leader's no-op. The fast track stays closed until the no-op is classically committed (rule R3).
  package internal(set) var noop: LogIndex
  /// The index of the no-op that the leader appended after the last configuration change. The fast track stays closed until this index is
  /// classically committed (rule R14.3).
  package var barrier: LogIndex = 0
  /// The fast votes received in this term (rule R4).
  package var possibleEntries = PossibleEntries()
  /// The index up to which the leader should fill its log. When the leader rejects a proposal that is beyond the fast window, this is set
  /// to the end of the window. The proposal cannot move to another index (rule L1), so the log must grow until the window includes the
  /// proposal's index.
  package var wantedThrough: LogIndex = 0
  /// Tracks how long each undecided index has waited for votes, so that the leader can decide it after a timeout (rule L3).
  package var undecided = UndecidedClock()
  /// Whether the fast track was open at the last check, used to detect transitions.
  var wasOpen = false
  /// For each proposer, the highest content ID that this leader has decided. It tells who won a compacted index (rule E7.3).
  var newestDecided: [ContentID] = []

  init(noop: LogIndex) { self.noop = noop }

  /// Whether the leader's own no-op is classically committed (rules R3, R14.1, R16).
  @inline(__always)
  func isNoopCommitted(_ committed: LogIndex) -> Bool { committed >= noop }

  /// Remembers the newest proposal of each node that this leader has appended, for ``rulesOutWin(of:)``.
  ///
  /// - Parameter entries: Entries of one proposer.
  mutating func noteDecided(_ entries: [Entry]) {
    var content: ContentID = entries[0].content
    for position in 1..<entries.count { content = max(content, entries[position].content) }
    if let position: Int = newestDecided.firstIndex(where: { $0.node == content.node }) {
      newestDecided[position] = max(newestDecided[position], content)
    } else {
      newestDecided.append(content)
      newestDecided.sort()
    }
  }

  /// Whether a proposal has certainly lost its index, although that is compacted: this leader filled the index, and has appended neither
  /// this proposal nor a later one of the same node (rule E7.3).
  func rulesOutWin(of proposal: Entry) -> Bool {
    let mayHaveDecided: Bool = newestDecided.contains { $0.node == proposal.content.node && $0 >= proposal.content }
    return proposal.index >= noop && !mayHaveDecided
  }
}
