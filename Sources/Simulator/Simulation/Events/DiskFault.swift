import Raft

/// A violation of Raft's assumption that acknowledged writes are durable.
package struct DiskFault: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    /// The disk acknowledged writes without persisting them.
    case lied
    /// The disk was replaced by an empty one.
    case wiped
    /// The disk was replaced by an older copy of itself. `event` is the number of the event at which the copy was saved.
    case old(event: Int?)
  }

  package var node: NodeID
  package var kind: Kind
  /// The node's last log index before the fault.
  package var lastBefore: LogIndex
  /// The node's last log index after the fault.
  package var last: LogIndex
  /// The event in which the fault occurred. If the disk acknowledged writes without persisting them, this is the event of the first such
  /// write.
  package var event: Int
  /// The fast votes that the fault erased. These are the self-approved entries that the disk no longer holds, either as self-approved
  /// entries or in the log.
  package var lostSlots: [Entry]
  /// The node's hard state before the fault, or nil if the fault did not erase a vote.
  package var lostVote: HardState?
  /// The terms in which the node may have cast a vote that it no longer remembers, or nil if there are none.
  package var doubtfulTerms: ClosedRange<Term>?

  init(node: NodeID, kind: Kind, event: Int, before: SavedDisk, after: SavedDisk) {
    self.node = node
    self.kind = kind
    self.event = event
    lastBefore = before.storage.lastIndex()
    last = after.storage.lastIndex()
    lostSlots = before.storage.slots.filter { slot in
      let log = after.storage
      let isInLog =
        slot.index >= log.firstIndex() && slot.index <= log.lastIndex()
        && log.entry(at: slot.index)?.content == slot.content
      return !isInLog && !after.storage.slots.contains { $0.index == slot.index && $0.content == slot.content }
    }
    let vote = before.storage.hardState
    let now = after.storage.hardState
    doubtfulTerms = Self.doubtfulTerms(from: now, to: vote)
    lostVote = vote.vote != nil && (vote.term != now.term || vote.vote != now.vote) ? vote : nil
  }

  /// Returns the terms in which a node may have forgotten a vote after its hard state was rolled back from `former` to `now`.
  private static func doubtfulTerms(from now: HardState, to former: HardState) -> ClosedRange<Term>? {
    guard now.term < former.term || now.term == former.term && now.vote != former.vote else { return nil }
    // If the rolled-back hard state still has a vote, the node has not forgotten its vote for that term, so start at the next term.
    let first = now.vote == nil ? now.term : now.term + 1
    return first <= former.term ? first...former.term : nil
  }

  /// Describes the fault and what was lost: `S2's disk came back empty (see event 12); its last log index went from 5 to 0`.
  ///
  /// - Parameter event: The event being described. The fault's event number is omitted if it is the same.
  package func words(in event: Int) -> String {
    var losses =
      lostSlots.isEmpty
      ? [] : ["its fast vote for \(lostSlots.map { "\(EntryValue($0).quoted) at index \($0.index)" }.joined(separator: ", ")) is lost"]
    if let lostVote, let candidate = lostVote.vote { losses.append("its vote for \(nodeName(candidate)) in term \(lostVote.term) is lost") }
    let change: String = last == lastBefore ? "is still \(last)" : "went from \(lastBefore) to \(last)"
    if last != lastBefore || losses.isEmpty { losses.insert("its last log index \(change)", at: 0) }
    return "\(summaryText(in: event)); \(losses.joined(separator: "; "))"
  }

  /// Describes the fault without listing what was lost. For example: `S2's disk came back empty (see event 12)`.
  ///
  /// - Parameter described: The number of the event being described. If the fault occurred in that event, `(see event …)` is omitted.
  package func summaryText(in described: Int) -> String {
    let what =
      switch kind {
      case .lied: "lost writes that it had acknowledged"
      case .wiped: "came back empty"
      case .old(let copied): "was rolled back to \(copied.map { "its state at event \($0)" } ?? "an earlier state")"
      }
    return "\(nodeName(node))'s disk \(what)" + (event == described ? "" : " (see event \(event))")
  }
}
