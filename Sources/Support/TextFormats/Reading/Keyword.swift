/// Matches keywords leniently, ignoring case and punctuation variants, and suggests corrections for typos. Never use it on user values.
package enum Keyword {
  /// Lowercases a word, replaces typographic dashes, arrows and full-width forms by ASCII, and drops invisible characters.
  package static func folded(_ word: String) -> String {
    // Parsers call this for every keyword that they try, and almost all words need no change.
    if word.utf8.allSatisfy(isFolded) { return word }
    var result = String.UnicodeScalarView()
    for scalar in word.unicodeScalars where !SourceText.isInvisible(scalar) {
      switch scalar {
      case "A"..."Z": result.append(Unicode.Scalar(UInt8(scalar.value + 32)))
      case "\u{2010}"..."\u{2015}", "−", "─", "↔", "⟷", "⇄", "⇆", "⇔": result.append("-")
      case "→", "⟶", "⇒", "➔", "➜", "➝", "▸", "▶", "►": result.append(">")
      case "←", "⟵", "⇐": result.append("<")
      case "│", "¦": result.append("|")
      case "\u{FF01}"..."\u{FF5E}": result.append(contentsOf: folded(String(Unicode.Scalar(UInt8(scalar.value - 0xFEE0)))).unicodeScalars)
      default: result.append(scalar)
      }
    }
    return String(result)
  }

  /// Normalizes a word with `folded` and removes hyphens and underscores, so that `Pre-Vote`, `pre_vote` and `prevote` compare equal.
  package static func key(_ word: String) -> String {
    let word: String = folded(word)
    guard word.utf8.contains(where: isSeparator) else { return word }
    return String(decoding: word.utf8.filter { !isSeparator($0) }, as: UTF8.self)
  }

  private static func isFolded(_ byte: UInt8) -> Bool {
    let isUppercase: Bool = byte >= UInt8(ascii: "A") && byte <= UInt8(ascii: "Z")
    return UTF8.isASCII(byte) && !isUppercase
  }

  private static func isSeparator(_ byte: UInt8) -> Bool { byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_") }

  /// Returns the candidate that equals `word` apart from case, hyphens and underscores, if there is one.
  package static func match(_ word: String, in candidates: [String]) -> String? {
    if candidates.contains(word) { return word }
    let wanted: String = key(word)
    return candidates.first { key($0) == wanted }
  }

  /// Returns the candidate that the user most likely meant by a mistyped or abbreviated `word`. Ties go to a candidate that starts with
  /// `word`, and then to the earliest candidate.
  package static func suggestion(for word: String, in candidates: [String]) -> String? {
    guard word.utf8.count <= 100 else { return nil }
    let typed: [Unicode.Scalar] = Array(key(word).unicodeScalars)
    var best: (candidate: String?, distance: Int) = (nil, typed.count < 2 ? 1 : typed.count < 6 ? 2 : 3)
    let completions: [String] = candidates.filter { key($0).unicodeScalars.starts(with: typed) }
    for candidate in completions + candidates {
      let found: Int = distance(typed, Array(key(candidate).unicodeScalars))
      if found < best.distance { best = (candidate, found) }
    }
    return best.candidate ?? (typed.count < 3 ? nil : completions.first)
  }

  /// Returns the hint to append to an "unknown keyword" error: a "did you mean" suggestion if a candidate is similar to `word`. If none is,
  /// returns `fallback`, or the list of candidates if `fallback` is nil.
  package static func hint(for word: String, in candidates: [String], otherwise fallback: String? = nil) -> String {
    suggestion(for: word, in: candidates).map { "did you mean \"\($0)\"?" }
      ?? fallback ?? "expected one of \(candidates.joined(separator: ", "))"
  }

  /// The edit distance, where swapping two adjacent letters is one edit.
  private static func distance(_ left: [Unicode.Scalar], _ right: [Unicode.Scalar]) -> Int {
    var rows: [[Int]] = [Array(0...right.count)]
    for i in left.indices {
      var row: [Int] = [i + 1]
      for j in right.indices {
        var cost: Int = min(rows[i][j + 1] + 1, row[j] + 1, rows[i][j] + (left[i] == right[j] ? 0 : 1))
        if i > 0 && j > 0 && left[i] == right[j - 1] && left[i - 1] == right[j] { cost = min(cost, rows[i - 1][j - 1] + 1) }
        row.append(cost)
      }
      rows.append(row)
    }
    return rows[left.count][right.count]
  }
}
