/// Merges the queued messages that have the same recipient and kind (`ProtocolRules.mergesMessages`).
///
/// A merged message carries the same information as its parts, and takes the place of the first part in the queue. This reorders only
/// messages of different kinds or to different peers, which the network may do anyway. Messages that wait for a write are in a separate
/// queue, so merging never sends one too early.
struct MessageMerger {
  /// The maximum size of the entries in a merged message.
  let sizeMax: UInt64
  /// Enables the `mergesAcrossTerms` mutant.
  let ignoresTerms: Bool

  /// Merges `messages` in place. Complexity: linear in the number of messages and entries, times the number of peers.
  @inline(__always)
  func merge(_ messages: inout [Message]) {
    if messages.count > 1 && Self.mayHavePair(messages) { mergePairs(in: &messages) }
  }

  /// A cheap filter: false only if no two messages have the same recipient and kind, as is usual under a light load.
  private static func mayHavePair(_ messages: [Message]) -> Bool {
    var seen: UInt64 = 0
    for position in messages.indices {
      let bit: UInt64 = 1 &<< (messages[position].to.value &+ 8 &* UInt64(messages[position].kind.rawValue))
      if seen & bit != 0 { return true }
      seen |= bit
    }
    return false
  }

  /// Merges an acknowledgement into one that ends the queue, and returns whether it did. A leader that decides a batch index by index
  /// would otherwise queue two for each: its own, and the proposer's copy.
  @inline(__always)
  static func absorb(acknowledgement later: borrowing Message, into queue: inout [Message]) -> Bool {
    for position in (max(queue.count - 2, 0)..<queue.count).reversed() where queue[position].to == later.to {
      let isAlike: Bool = queue[position].kind == .appendResponse && queue[position].isCopy == later.isCopy
      let arePlain: Bool = !queue[position].reject && !queue[position].hasAttachments && !later.reject && !later.hasAttachments
      guard isAlike, arePlain, queue[position].term == later.term else { return false }
      queue[position].index = max(queue[position].index, later.index)
      return true
    }
    return false
  }

  /// Merges each message with the later ones of its recipient and kind, and removes the placeholders that those leave behind.
  private func mergePairs(in messages: inout [Message]) {
    var keptCount: Int = 0
    for position in messages.indices where messages[position].to != noNode {
      if Self.isMergeable(messages[position]) { absorbSuccessors(of: position, in: &messages) }
      if keptCount != position { messages.swapAt(keptCount, position) }
      keptCount += 1
    }
    if keptCount < messages.count { messages.removeLast(messages.count - keptCount) }
  }

  @inline(__always)
  private static func isMergeable(_ message: borrowing Message) -> Bool {
    let kind: MessageKind = message.kind
    return (kind == .append || kind == .appendResponse || kind == .fastProposal || kind == .fastVote) && !message.reject
      && (!message.hasAttachments || message.release != nil)
  }

  /// Merges later messages into the one at `head`, stopping at the first that cannot be merged. Each absorbed message is replaced by a
  /// placeholder with no recipient.
  private func absorbSuccessors(of head: Int, in messages: inout [Message]) {
    let (recipient, kind): (NodeID, MessageKind) = (messages[head].to, messages[head].kind)
    var size: UInt64?
    for next in head + 1..<messages.count where messages[next].to == recipient && messages[next].kind == kind {
      guard Self.isMergeable(messages[next]), messages[next].term == messages[head].term || ignoresTerms else { return }
      if !messages[next].entries.isEmpty && !messages[head].entries.isEmpty {
        let total: UInt64 = (size ?? messages[head].entries.sizeInBytes) + messages[next].entries.sizeInBytes
        guard total <= sizeMax else { return }
        size = total
      }
      // Swap the message for a placeholder to avoid copying it.
      var later: Message = Message(kind: kind)
      swap(&later, &messages[next])
      guard Self.absorb(later, into: &messages[head]) else { return swap(&later, &messages[next]) }
    }
  }

  /// Merges `later` into `message`.
  ///
  /// - Returns: False if the entries in `later` don't follow those in `message`. In that case `message` is unchanged.
  @inline(__always)
  private static func absorb(_ later: Message, into message: inout Message) -> Bool {
    guard later.isCopy == message.isCopy, later.wantsDirectCommit == message.wantsDirectCommit else { return false }
    switch message.kind {
    case .append:
      guard later.index == message.index + LogIndex(message.entries.count) else { return false }
      concatenate(later.entries, to: &message.entries)
      (message.commit, message.fastCommit) = (later.commit, later.fastCommit)
      message.allowsMoves = later.allowsMoves
      if let release: DirectRelease = later.release { message.release = message.release?.merged(with: release) ?? release }
    case .appendResponse: message.index = max(message.index, later.index)
    case .fastProposal:
      guard later.moveTerm == message.moveTerm else { return false }
      guard later.entries[0].index > message.entries[message.entries.count - 1].index else { return false }
      concatenate(later.entries, to: &message.entries)
    default:
      for position in later.entries.indices { addVote(later.entries[position], to: &message.entries) }
      message.index = max(message.index, later.index)
    }
    message.term = later.term
    return true
  }

  @inline(__always)
  private static func concatenate(_ later: [Entry], to entries: inout [Entry]) {
    if entries.isEmpty {
      entries = later
    } else if later.count == 1 {
      entries.append(later[0])
    } else if !later.isEmpty {
      entries.append(contentsOf: later)
    }
  }

  /// Inserts a vote in index order. A repeated vote is dropped, unless it adds the payload (rule E2).
  private static func addVote(_ vote: Entry, to votes: inout [Entry]) {
    if vote.index > votes[votes.count - 1].index { return votes.append(vote) }
    var (low, high): (Int, Int) = (0, votes.count - 1)
    while low < high {
      let middle: Int = (low + high) / 2
      if votes[middle].index < vote.index { low = middle + 1 } else { high = middle }
    }
    if votes[low].index != vote.index {
      votes.insert(vote, at: low)
    } else if votes[low].lacksPayload && !vote.lacksPayload {
      votes[low] = vote
    }
  }
}
