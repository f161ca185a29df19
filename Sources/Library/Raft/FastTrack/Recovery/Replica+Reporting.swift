/// A node that votes for a candidate *reports* every entry that it holds beyond the candidate's log (rule R9). The Fast Raft paper calls
/// these reports hints.
extension Replica {
  /// Returns the entries that a voter reports to a candidate whose log ends at `index`, so that it can recover fast commits: all later ones
  /// in the log and the slots, except for membership changes and moved entries.
  ///
  /// - Throws: Any storage error. A node that cannot report its entries must not grant its vote.
  func hints(above index: LogIndex) throws(StorageError) -> [Entry] {
    var held: [Entry] = try log.entries(from: max(index + 1, log.firstIndex), sizeInBytesMax: .max)
    held.removeAll { !$0.isAllowedInSlot(broken) }
    held.append(contentsOf: slots.entries.filter { $0.index > index })
    return mutated(hints: held, above: index)
  }

  /// Grants a vote and attaches the recovery hints (the entries that this node holds beyond the end of the candidate's log). Hints that
  /// exceed the size limit are split across messages, never truncated (rule R9).
  mutating func grantVote(to candidate: NodeID, term grantTerm: Term, hints: [Entry]) {
    var rest = hints
    var parts: [[Entry]] = []
    while !rest.isEmpty {
      let part = rest.prefix(sizeInBytesMax: config.sizePerMessageMax)
      rest.removeFirst(part.count)
      parts.append(part)
      if broken.contains(.hintsCutBySize) { break }
    }
    if parts.count <= 1 {
      send(Message(kind: .voteResponse, to: candidate, term: grantTerm, entries: parts.first ?? []))
      return
    }
    for (number, part) in parts.enumerated() {
      var message = Message(kind: .voteResponse, to: candidate, term: grantTerm, entries: part)
      message.hintPart = UInt32(number)
      message.hintPartCount = UInt32(parts.count)
      send(message)
    }
  }
}
