/// Searches by UTF-8 bytes. The standard library's versions compare characters, so a combining mark can hide a match, and they are part of
/// its regex engine, which Embedded Swift lacks.
extension StringProtocol {
  /// Returns the range of the first occurrence of `text`, or nil if there is none or `text` is empty.
  package func firstRange(ofText text: String) -> Range<String.Index>? { firstRange(ofText: text, from: startIndex) }

  package func contains(text: String) -> Bool { text.isEmpty || firstRange(ofText: text) != nil }

  package func split(atText separator: String, omittingEmptySubsequences: Bool = true) -> [Substring] {
    let bytes: Substring.UTF8View = Substring(self).utf8
    var parts: [Substring] = []
    var start: String.Index = bytes.startIndex
    while let found: Range<String.Index> = Substring(bytes).firstRange(ofText: separator, from: start) {
      parts.append(Substring(bytes[start..<found.lowerBound]))
      start = found.upperBound
    }
    parts.append(Substring(bytes[start...]))
    return omittingEmptySubsequences ? parts.filter { !$0.isEmpty } : parts
  }

  package func replacing(text: String, with replacement: String) -> String {
    split(atText: text, omittingEmptySubsequences: false).joined(separator: replacement)
  }

  /// Returns what follows `prefix`, or the whole string if it does not start with `prefix`.
  package func droppingPrefix(_ prefix: String) -> Substring {
    let bytes: Substring.UTF8View = Substring(self).utf8
    return Substring(bytes.starts(with: prefix.utf8) ? bytes.dropFirst(prefix.utf8.count) : bytes)
  }

  private func firstRange(ofText text: String, from start: String.Index) -> Range<String.Index>? {
    guard let first: UInt8 = text.utf8.first else { return nil }
    let bytes: UTF8View = utf8
    var next: String.Index = start
    while let found: String.Index = bytes[next...].firstIndex(of: first) {
      if bytes[found...].starts(with: text.utf8) { return found..<bytes.index(found, offsetBy: text.utf8.count) }
      next = bytes.index(after: found)
    }
    return nil
  }
}
