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

  private var entries: [LogIndex: Applied] = [:]
  private var memberships: [LogIndex: ConfState] = [:]
  /// The payload of the client that was told that it committed at each index.
  private var answers: [LogIndex: [UInt8]] = [:]
  /// The highest index that anyone has seen committed.
  private(set) var completed: LogIndex = 0

  mutating func noteApplied(_ entry: Entry, by node: NodeID) throws(LoopFailure) {
    completed = max(completed, entry.index)
    if let answer: [UInt8] = answers[entry.index], answer != entry.data {
      throw LoopFailure("a client's write was reported as committed at index \(entry.index), where node \(node) applies another")
    }
    guard let first: Applied = entries[entry.index] else {
      entries[entry.index] = Applied(data: entry.data, node: node)
      return
    }
    if first.data != entry.data { throw LoopFailure("nodes \(first.node) and \(node) apply different values at index \(entry.index)") }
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
