import Raft

/// Why an ``EtcdLoopTrial`` failed.
struct LoopFailure: Error, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }
}

/// What the applications and their clients have seen, against which everything that they see next is checked.
struct LoopRecord {
  private struct Applied {
    let data: [UInt8]
    let node: NodeID
  }

  /// A payload, and the leader that appended it. On the fast track, a later leader may give an entry its own term.
  private struct Appended: Hashable {
    let data: [UInt8]
    let term: Term
    let node: NodeID
    let incarnation: UInt64
  }

  private var uniqueCount: Int = 0
  /// The proposer of each payload whose repeats a leader must recognize.
  private var proposers: [[UInt8]: NodeID] = [:]
  private var uniqueIndexes: [Appended: LogIndex] = [:]
  private var entries: [LogIndex: Applied] = [:]
  private var memberships: [LogIndex: ConfState] = [:]
  /// The payload of the client that was told that it committed at each index.
  private var answers: [LogIndex: [UInt8]] = [:]
  /// The highest index that anyone has seen committed.
  private(set) var completed: LogIndex = 0

  /// Returns a payload that is proposed only once. All others have one byte.
  mutating func uniquePayload(of proposer: NodeID) -> [UInt8] {
    uniqueCount += 1
    let payload = Array("#\(uniqueCount)".utf8)
    proposers[payload] = proposer
    return payload
  }

  /// Allows repeats of what an added node has proposed so far. A leader forgets those, because a new node may have a former one's ID.
  mutating func noteChange(from former: ConfState, to members: ConfState) {
    proposers = proposers.filter { former.names($0.value) || !members.names($0.value) }
  }

  mutating func noteApplied(_ entry: Entry, by node: NodeID) throws(LoopFailure) {
    completed = max(completed, entry.index)
    if let answer: [UInt8] = answers[entry.index], answer != entry.data {
      throw LoopFailure("a client's write was reported as committed at index \(entry.index), where node \(node) applies another")
    }
    guard let first: Applied = entries[entry.index] else {
      entries[entry.index] = Applied(data: entry.data, node: node)
      return try requireFirstCopy(entry)
    }
    if first.data != entry.data { throw LoopFailure("nodes \(first.node) and \(node) apply different values at index \(entry.index)") }
  }

  private mutating func requireFirstCopy(_ entry: Entry) throws(LoopFailure) {
    guard entry.kind == .normal, proposers[entry.data] != nil else { return }
    let appended = Appended(data: entry.data, term: entry.term, node: entry.content.node, incarnation: entry.content.incarnation)
    guard let first: LogIndex = uniqueIndexes.updateValue(entry.index, forKey: appended) else { return }
    throw LoopFailure("one leader has appended one proposal twice, at indexes \(first) and \(entry.index)")
  }

  mutating func noteMembers(_ members: ConfState, at index: LogIndex, of node: NodeID) throws(LoopFailure) {
    if let first: ConfState = memberships[index], first != members {
      throw LoopFailure("node \(node) has the members \(members) at index \(index), and another node \(first)")
    }
    memberships[index] = members
  }

  /// - Parameter completedBefore: The value of ``completed`` when the client proposed.
  mutating func noteCommitted(_ payload: [UInt8], at index: LogIndex, completedBefore: LogIndex) throws(LoopFailure) {
    if answers[index] != nil { throw LoopFailure("two clients are told that their writes are committed at index \(index)") }
    let isOlder: Bool = index <= completedBefore
    let isDifferent: Bool = entries[index].map { $0.data != payload } ?? false
    if isOlder || isDifferent { throw LoopFailure("a client is told that its write is committed at index \(index), which has another") }
    answers[index] = payload
    completed = max(completed, index)
  }
}
