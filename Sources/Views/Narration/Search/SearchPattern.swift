/// Text to look for among events. Quotation marks and the case of letters are ignored, so `commits x` finds `commits ‘x’`.
package struct SearchPattern: Sendable {
  /// Best first.
  package enum Fit: Comparable, Sendable {
    case wholeWords, partOfWord
  }

  private static let quote: Unicode.Scalar = "'"

  private let scalars: [Unicode.Scalar]

  package init(_ text: String) {
    scalars = text.unicodeScalars.map(Self.folded).filter { $0 != Self.quote }
  }

  /// The best fit in any of the texts. Nil if none contains the pattern.
  package func fit(in texts: [String]) -> Fit? {
    guard let first = scalars.first, let last = scalars.last else { return nil }
    var best: Fit?
    for text in texts {
      var rest = text.unicodeScalars.makeIterator()
      var previous: Unicode.Scalar = " "
      while let scalar = rest.next() {
        defer { previous = scalar }
        guard Self.folded(scalar) == first, let following = scalarAfterMatch(in: rest) else { continue }
        let cutsWord = Self.areInOneWord(previous, first) || Self.areInOneWord(last, following)
        if !cutsWord { return .wholeWords }
        best = .partOfWord
      }
    }
    return best
  }

  /// Nil unless the text goes on as the pattern does after its first scalar. The end of the text counts as a space.
  private func scalarAfterMatch(in text: String.UnicodeScalarView.Iterator) -> Unicode.Scalar? {
    var rest = text
    var position = 1
    while position < scalars.count {
      guard let scalar = rest.next().map(Self.folded) else { return nil }
      if scalar == Self.quote { continue }
      guard scalar == scalars[position] else { return nil }
      position += 1
    }
    return rest.next() ?? " "
  }

  private static func folded(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
    let isUppercase = scalar >= "A" && scalar <= "Z"
    if isUppercase { return Unicode.Scalar(UInt8(scalar.value) - UInt8(ascii: "A") + UInt8(ascii: "a")) }
    if scalar == "‘" || scalar == "’" || scalar == "\"" { return quote }
    if scalar.isASCII { return scalar }
    // Greek has a second small sigma, for the end of a word.
    if scalar == "ς" { return "σ" }
    return String(scalar).lowercased().unicodeScalars.first ?? scalar
  }

  private static func areInOneWord(_ one: Unicode.Scalar, _ other: Unicode.Scalar) -> Bool {
    [one, other].allSatisfy { $0.properties.isAlphabetic || ($0 >= "0" && $0 <= "9") }
  }
}
