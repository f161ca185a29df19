import Raft

/// Something that a disk did and no disk may do. Raft takes for granted that what a disk has acknowledged stays there.
public struct DiskFault: Hashable, Sendable {
  /// What the disk did.
  public enum Kind: Hashable, Sendable {
    /// It had said that it had written what it had not.
    case lied
    /// It was replaced by an empty one.
    case wiped
    /// It was replaced by a copy that was made in this event.
    case old(event: Int?)
  }

  /// Whose disk.
  public var node: NodeID
  /// What it did.
  public var kind: Kind
  /// Where the log on it ended before.
  public var lastBefore: LogIndex
  /// Where it ends now.
  public var last: LogIndex
  /// The event in which it did: of a disk that lied, the first in which it acknowledged what it did not write.
  public var event: Int
  /// What it held in slots, and holds neither there nor in its log any more: votes on the fast track.
  public var lostSlots: [Entry]
  /// Its vote and the term of that, where they are lost.
  public var lostVote: HardState?
  /// The terms in which it may have voted and does not know any more; nil when it knows all its votes.
  public var doubtfulTerms: ClosedRange<Term>?

  init(node: NodeID, kind: Kind, event: Int, before: KeptDisk, after: KeptDisk) {
    (self.node, self.kind, self.event) = (node, kind, event)
    (lastBefore, last) = (before.storage.lastIndex(), after.storage.lastIndex())
    lostSlots = before.storage.slots.filter { slot in
      let log = after.storage
      let isInLog =
        slot.index >= log.firstIndex() && slot.index <= log.lastIndex()
        && log.entry(at: slot.index)?.content == slot.content
      return !isInLog && !after.storage.slots.contains { $0.index == slot.index && $0.content == slot.content }
    }
    let (vote, now) = (before.storage.hardState, after.storage.hardState)
    doubtfulTerms = Self.doubtfulTerms(from: now, to: vote)
    lostVote = vote.vote != nil && (vote.term != now.term || vote.vote != now.vote) ? vote : nil
  }

  /// The terms of which a node that has gone back from one state to an older one no longer knows whether it voted.
  private static func doubtfulTerms(from now: HardState, to former: HardState) -> ClosedRange<Term>? {
    guard now.term < former.term || now.term == former.term && now.vote != former.vote else { return nil }
    // Who has voted in the term that it is back in votes for nobody else there.
    let first = now.vote == nil ? now.term : now.term + 1
    return first <= former.term ? first...former.term : nil
  }

  /// Whether what a node acknowledged at an index may be lost.
  package func concerns(_ index: LogIndex) -> Bool { last < index && index <= lastBefore || !lostSlots.isEmpty }

  /// `S2's disk came back empty (event 12); its log ended at 5, and ends at 0 now`, or what else is lost
  ///
  /// - Parameter event: the event that is told of, which needs no number.
  package func words(in event: Int) -> String {
    var losses =
      lostSlots.isEmpty
      ? [] : ["its fast vote for \(lostSlots.map { "\(EntryValue($0).quoted) at \($0.index)" }.joined(separator: ", ")) is lost"]
    if let lostVote, let candidate = lostVote.vote { losses.append("its vote for \(nodeName(candidate)) in term \(lostVote.term) is lost") }
    if last != lastBefore || losses.isEmpty { losses.insert("its log ended at \(lastBefore), and ends at \(last) now", at: 0) }
    return "\(deed(in: event)); \(losses.joined(separator: "; "))"
  }

  /// `S2's disk came back empty (event 12)`
  ///
  /// - Parameter told: the event that is told of, which needs no number.
  package func deed(in told: Int) -> String {
    let what =
      switch kind {
      case .lied: "had not written what it had acknowledged"
      case .wiped: "came back empty"
      case .old(let copied): "came back as it had been \(copied.map { "in event \($0)" } ?? "earlier")"
      }
    return "\(nodeName(node))'s disk \(what)" + (event == told ? "" : " (event \(event))")
  }
}
