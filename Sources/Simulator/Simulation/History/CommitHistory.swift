import Raft

/// The committed indexes and how each was committed.
package struct CommitHistory: Sendable {
  /// The commit records, sorted by log index. The first record may be for any index, so array positions do not equal log indexes.
  package private(set) var records = PagedArray<CommitRecord>()

  package subscript(index: LogIndex) -> CommitRecord? {
    position(of: index).map { records[$0] }
  }

  /// The highest committed index, or 0.
  package var lastIndex: LogIndex { records.isEmpty ? 0 : records[records.count - 1].index }

  /// The track of a committed index. Unlike the subscript, this copies no record.
  package func track(of index: LogIndex) -> CommitTrack? { position(of: index).map { records[$0].track } }

  /// The first commits of the latest event, in order.
  package func made(in event: Int) -> [CommitRecord] {
    var first = records.count
    while first > 0 && records[first - 1].event == event { first -= 1 }
    return (first..<records.count).map { records[$0] }
  }

  /// The event in which an index was first committed.
  package func event(of index: LogIndex) -> Int? { position(of: index).map { records[$0].event } }

  /// Returns the number of message delays from the proposal until all of `nodes` knew that the index was committed. Returns nil if any of
  /// them does not know yet, or learned it through an unrelated message.
  package func delays(of index: LogIndex, at nodes: [NodeID]) -> Int? {
    guard let position = position(of: index) else { return nil }
    var most = 0
    for node in nodes {
      guard let delays = records[position].delays(at: node) else { return nil }
      most = max(most, delays)
    }
    return most
  }

  /// Records the votes or acknowledgements behind each first commit and each direct commit in the event.
  mutating func noteCounts(of event: EventRecord, voters: (NodeID) -> [NodeID]) {
    for case .decision(let node, let decision) in event.facts { noteDirectCommit(decision, at: node, event) }
    guard !records.isEmpty, records[records.count - 1].event == event.number else { return }
    for fact in event.facts {
      switch fact {
      case .decision(let node, .committedFast(let index, _, let holders, _, let quorum, _)):
        note(QuorumCount(incoming: QuorumCount.Half(voters: voters(node), agreeing: holders, needed: quorum)), index...index, .fast, event)
      case .decision(_, .committedClassic(let from, let to, let count)): note(count, from + 1...max(to, from + 1), .classic, event)
      default: break
      }
    }
  }

  private mutating func noteDirectCommit(_ decision: Decision, at node: NodeID, _ event: EventRecord) {
    guard let commit = decision.directCommit else { return }
    note(commit.count, commit.indexes, commit.track, event)
    let direct = CommitRecord.DirectCommit(node: node, track: commit.track, count: commit.count, event: event.number)
    for position in commit.indexes.compactMap({ position(of: $0) }) { records[position].directCommits.append(direct) }
  }

  private mutating func note(_ count: QuorumCount, _ indexes: ClosedRange<LogIndex>, _ track: CommitTrack, _ event: EventRecord) {
    for index in indexes {
      guard let position = position(of: index), records[position].event == event.number, records[position].track == track else { continue }
      records[position].count = count
    }
  }

  mutating func setRequestPosition(_ requestPosition: Int, at index: LogIndex) {
    if let position = position(of: index) { records[position].requestPosition = requestPosition }
  }

  private func position(of index: LogIndex) -> Int? {
    // `records.first` and `records.last` would copy a record.
    guard !records.isEmpty, index >= records[0].index, index <= lastIndex else { return nil }
    return Int(index - records[0].index)
  }

  /// Records that a node knows the entry is committed. Returns true if it is the first node to know.
  mutating func note(_ entry: Entry, track: CommitTrack, node: NodeID, isLeader: Bool, isDirect: Bool, event: Int, cause: Cause) -> Bool {
    if let position = position(of: entry.index) {
      let request = records[position].request
      let delays = request != nil && request == cause.request ? cause.delay : nil
      if !records[position].delaysAtNodes.contains(where: { $0.node == node }) {
        records[position].delaysAtNodes.append(CommitRecord.NodeDelay(node: node, delays: delays))
        if isLeader && records[position].isDirect && records[position].delaysAtLeader == nil { records[position].delaysAtLeader = delays }
      }
      return false
    }
    guard records.isEmpty || entry.index == lastIndex + 1 else { return false }
    let request = ApplicationCommand(decoding: entry.data)?.request
    let delays = request != nil && request == cause.request ? cause.delay : nil
    records.append(
      CommitRecord(
        index: entry.index, entry: entry, track: track, committedBy: node, isDirect: isDirect, event: event, request: request,
        delaysAtLeader: isDirect ? nil : delays, delaysAtNodes: [CommitRecord.NodeDelay(node: node, delays: delays)]))
    return true
  }
}
