#if RealNodes
  import Raft

  /// A node's log and snapshot as they were before a leader replaced them, or when a voter admitted that it had lost state.
  ///
  /// Such a voter may have helped to elect a leader that lacks acknowledged writes. So the node keeps the copy until every voter has
  /// answered it without a loss, and for good unless the leader is known to have its committed entries.
  ///
  /// To read a copy, open its ``path`` with `WriteAheadLog.openReadOnly`, and make a ``Backup`` from that.
  public struct SetAsideCopy: Hashable, Sendable, CustomStringConvertible {
    /// The ID counts too, because a voter that has lost state can elect a second leader in one term.
    struct Leader: Hashable {
      let term: Term
      let id: NodeID
    }

    private static let firstLine: String = "fastraft set-aside 1"

    /// The copy's directory. An operator may delete it at any time.
    public let path: String
    /// The last entry of its log.
    public private(set) var end = EntryPosition(term: 0, index: 0)
    /// The voters that have admitted a loss.
    public internal(set) var votersWithLostState: Set<NodeID> = []
    /// Whether a leader's log contradicted entries that this node had committed or that were of the same term, which proves a loss.
    public internal(set) var hasConflict: Bool = false
    /// Whether a leader's snapshot replaced committed entries, and did not say enough about its history to show that it has them.
    public internal(set) var isUnconfirmed: Bool = false
    /// The voters that have not answered since.
    var awaited: Set<NodeID> = []
    /// The leader that has replaced the data, unless the copy was made for an admission or a conflict.
    var leader: Leader?

    /// The voters that have neither answered nor admitted a loss since the copy was made.
    public var awaitedVoters: [NodeID] { awaited.subtracting(votersWithLostState).sorted() }

    /// Whether only an operator may delete the copy. That includes one whose note is unreadable.
    public var isKept: Bool { hasConflict || isUnconfirmed || !votersWithLostState.isEmpty || end.index == 0 }

    /// What is known about the copy, in one line.
    public var description: String {
      func names(_ nodes: [NodeID]) -> String { nodes.map { "node \($0)" }.joined(separator: " and ") }
      var facts: [String] = end.index == 0 ? [] : ["its log ends at index \(end.index) in term \(end.term)"]
      if hasConflict { facts.append("a leader's log contradicted it") }
      if isUnconfirmed { facts.append("the leader's snapshot may lack its committed entries") }
      if !votersWithLostState.isEmpty { facts.append("\(names(votersWithLostState.sorted())) lost acknowledged state") }
      facts.append(isKept ? "it stays until you delete it" : "it stays until this node hears from \(names(awaitedVoters))")
      return "\(path): \(facts.joined(separator: "; "))"
    }

    init(path: String, end: EntryPosition, awaited: Set<NodeID>) {
      self.path = path
      self.end = end
      self.awaited = awaited
    }

    /// The text of the file `note` in the copy's directory.
    var note: [UInt8] {
      var lines: [String] = [Self.firstLine, "end \(end.term) \(end.index)"]
      if let leader { lines.append("leader \(leader.term) \(leader.id)") }
      lines += awaited.sorted().map { "awaits \($0)" }
      lines += votersWithLostState.sorted().map { "lost \($0)" }
      if hasConflict { lines.append("conflict") }
      // Release 0.13 stops reading at a line that it does not know, and keeps the copy.
      if isUnconfirmed { lines.append("unconfirmed") }
      return Array(lines.map { "\($0)\n" }.joined().utf8)
    }

    init(path: String, note: [UInt8]) {
      self.path = path
      let lines: [Substring] = String(decoding: note, as: UTF8.self).split(separator: "\n")
      guard lines.first == Self.firstLine[...] else { return }
      for line in lines.dropFirst() {
        let words: [Substring] = line.split(separator: " ")
        let numbers: [UInt64] = words.compactMap { UInt64($0) }
        switch (words.first, numbers.count) {
        case ("end"?, 2): end = EntryPosition(term: Term(numbers[0]), index: numbers[1])
        case ("leader"?, 2): leader = Leader(term: Term(numbers[0]), id: NodeID(numbers[1]))
        case ("awaits"?, 1): awaited.insert(NodeID(numbers[0]))
        case ("lost"?, 1): votersWithLostState.insert(NodeID(numbers[0]))
        case ("conflict"?, 0): hasConflict = true
        case ("unconfirmed"?, 0): isUnconfirmed = true
        default:
          end.index = 0
          return
        }
      }
    }
  }
#endif
