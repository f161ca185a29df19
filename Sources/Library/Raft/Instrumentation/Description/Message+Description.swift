extension Message {
  /// Returns the message in etcd/raft's format, such as `1->2 MsgApp Term:1 Log:1/3 Commit:3 Entries:[1/4 EntryNormal "x"]`.
  ///
  /// Fast-track fields appear only when set. `Fast:`, `Incarnation:`, `SlotSequence:` and `Hints:` come after the commit index, and
  /// `SlotWrites:` comes after the entries. `Hints:` gives the part number of a vote response that is split into several messages.
  public func describe(_ formatter: EntryFormatter? = nil) -> String { describe(formatter, indentation: "") }

  private func describe(_ formatter: EntryFormatter?, indentation: String) -> String {
    var text = indentation + "\(from.targetName)->\(to.targetName) \(kind) Term:\(term) Log:\(logTerm)/\(index)"
    text += describeScalars()
    if !entries.isEmpty { text += " Entries:" + bracketed(entries.map { $0.describe(formatter) }, indentation) }
    if !slotWrites.isEmpty { text += " SlotWrites:" + bracketed(slotWrites.map { $0.describe(formatter) }, indentation) }
    if let snapshot, !snapshot.isEmpty { text += "\n\(indentation)  Snapshot: \(snapshot)" }
    if !responses.isEmpty {
      text += " Responses:["
      for response in responses { text += "\n" + response.describe(formatter, indentation: indentation + "  ") }
      text += "\n\(indentation)]"
    }
    return text
  }

  private func describeScalars() -> String {
    if let hidden: EntryPosition = hiddenCommitPosition { return " Committed:\(hidden.term)/\(hidden.index)" }
    var text = ""
    if reject { text += " Rejected (Hint: \(rejectHint))" }
    if commit != 0 { text += " Commit:\(commit)" }
    if let commitPosition { text += " Committed:\(commitPosition.term)/\(commitPosition.index)" }
    if fastCommit != 0 { text += " Fast:\(fastCommit)" }
    if wantsDirectCommit { text += " Direct" }
    if isCopy { text += " Copy" }
    if allowsMoves { text += " Moves" }
    if let release { text += " Released:\(release.index) Waiting:\(release.waiting)" }
    if let vote { text += " Vote:\(vote)" }
    if incarnation != 0 { text += " Incarnation:\(incarnation)" }
    if slotSequence != 0 { text += " SlotSequence:\(slotSequence)" }
    if hintPartCount != 0 { text += " Hints:\(hintPart + 1)/\(hintPartCount)" }
    return text
  }

  /// Encloses the items in brackets. A single item stays on the same line, and several items get one line each.
  private func bracketed(_ items: [String], _ indentation: String) -> String {
    if items.count == 1 { return "[\(items[0])]" }
    return "[" + items.reduce(into: "") { $0 += "\n\(indentation)  \($1)" } + "\n\(indentation)]"
  }
}

extension Message: CustomStringConvertible {
  /// The message in etcd/raft's format, with quoted payloads.
  public var description: String { describe() }
}
