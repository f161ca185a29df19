/// Consumes a string's Unicode scalars from either end. A method that finds no match consumes nothing.
package struct ScalarScanner {
  private var scalars: Substring.UnicodeScalarView

  package init(_ text: String) { scalars = text[...].unicodeScalars }

  package var isAtEnd: Bool { scalars.isEmpty }

  /// The text that has not been consumed.
  package var rest: String { String(scalars) }

  package mutating func take(_ text: String) -> Bool {
    guard scalars.starts(with: text.unicodeScalars) else { return false }
    scalars = scalars.dropFirst(text.unicodeScalars.count)
    return true
  }

  /// Consumes the next scalar if it occurs in `choices`.
  package mutating func take(oneOf choices: String) -> Unicode.Scalar? {
    scalars.first.map(choices.unicodeScalars.contains) == true ? scalars.popFirst() : nil
  }

  package mutating func take(while isWanted: (Unicode.Scalar) -> Bool) -> String {
    let taken: Substring.UnicodeScalarView = scalars.prefix(while: isWanted)
    scalars = scalars[taken.endIndex...]
    return String(taken)
  }

  /// Consumes one or more ASCII digits.
  package mutating func takeDigits() -> String? {
    let digits: String = take(while: Self.isDigit)
    return digits.isEmpty ? nil : digits
  }

  @discardableResult
  package mutating func takeLast(_ text: String) -> Bool {
    guard scalars.reversed().starts(with: text.unicodeScalars.reversed()) else { return false }
    scalars = scalars.dropLast(text.unicodeScalars.count)
    return true
  }

  /// Consumes the last scalar if it occurs in `choices`.
  package mutating func takeLast(oneOf choices: String) -> Unicode.Scalar? {
    scalars.last.map(choices.unicodeScalars.contains) == true ? scalars.popLast() : nil
  }

  /// Consumes `prefix` and one or more ASCII digits from the end, such as ` t12`.
  @discardableResult
  package mutating func takeLastNumber(after prefix: String) -> Bool {
    var copy: ScalarScanner = self
    while copy.scalars.last.map(Self.isDigit) == true { copy.scalars = copy.scalars.dropLast() }
    guard copy.scalars.endIndex < scalars.endIndex, copy.takeLast(prefix) else { return false }
    self = copy
    return true
  }

  package static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

  /// Calls `match` at each position of `text`. If it returns a string, that string replaces the scalars that it consumed.
  package static func replacing(in text: String, _ match: (inout ScalarScanner) -> String?) -> String {
    var scanner = ScalarScanner(text)
    var result: String = ""
    while let first: Unicode.Scalar = scanner.scalars.first {
      var attempt: ScalarScanner = scanner
      if let replacement: String = match(&attempt), attempt.scalars.startIndex > scanner.scalars.startIndex {
        result += replacement
        scanner = attempt
      } else {
        result.unicodeScalars.append(first)
        scanner.scalars = scanner.scalars.dropFirst()
      }
    }
    return result
  }
}
