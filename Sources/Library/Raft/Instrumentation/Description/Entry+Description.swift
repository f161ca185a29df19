extension Entry {
  /// Returns the entry in etcd/raft's format, such as `1/4 EntryNormal "x"`. A content ID is appended as `id=2.1.7`.
  public func describe(_ formatter: EntryFormatter? = nil) -> String {
    var text = "\(term)/\(index) \(kind)"
    let payload = describePayload(formatter)
    if !payload.isEmpty { text += " " + payload }
    if !content.isNone { text += " id=\(content)" }
    return text
  }

  private func describePayload(_ formatter: EntryFormatter?) -> String {
    if lacksPayload { return "digest=" + String(payloadDigest, radix: 16) }
    do throws(RaftError) {
      guard let change = try confChange() else { return formatter?(data) ?? quotedText(data) }
      return change.asV2.changes.text
    } catch {
      return error.description
    }
  }
}

extension Array where Element == Entry {
  /// Returns one newline-terminated line per entry.
  public func describe(_ formatter: EntryFormatter? = nil) -> String {
    reduce(into: "") { $0 += $1.describe(formatter) + "\n" }
  }
}

extension SlotWrite {
  /// Returns `+` followed by the inserted entry, or `-` followed by the cleared index.
  public func describe(_ formatter: EntryFormatter? = nil) -> String {
    switch self {
    case .insert(let entry): "+\(entry.describe(formatter))"
    case .remove(let index): "-\(index)"
    }
  }
}
