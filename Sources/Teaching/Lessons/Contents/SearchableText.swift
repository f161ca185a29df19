/// Text that is prepared for searching. Case, spaces and punctuation are left out, so `matchIndex` and `match index` are the same.
package struct SearchableText: Sendable {
  private var letters: [UInt8] = []
  /// The positions in `letters` at which a word starts, or a part of one such as the `Vote` of `RequestVote`.
  private var starts: [Int] = []

  package init(_ text: String) {
    var previous = UInt8(ascii: " ")
    // Curly quotes and dashes are punctuation too, but other characters beyond ASCII may be letters.
    for scalar in text.unicodeScalars {
      if !scalar.isASCII && scalar.properties.isAlphabetic {
        if !previous.isInWord { starts.append(letters.count) }
        letters += String(scalar).lowercased().utf8
        previous = UInt8(ascii: "a")
        continue
      }
      let byte = scalar.isASCII ? UInt8(scalar.value) : UInt8(ascii: " ")
      if byte.isInWord {
        if !previous.isInWord || (byte.isUppercase && !previous.isUppercase) { starts.append(letters.count) }
        letters.append(byte.isUppercase ? byte + UInt8.caseOffset : byte)
      }
      previous = byte
    }
  }

  package var isEmpty: Bool { letters.isEmpty }

  /// Whether the phrase occurs, starting at a word. It may end within one, because the user may still be typing.
  package func contains(_ phrase: SearchableText) -> Bool {
    guard let first = phrase.letters.first else { return false }
    return starts.contains { letters[$0] == first && letters[$0...].starts(with: phrase.letters) }
  }
}

extension UInt8 {
  fileprivate static let caseOffset: UInt8 = UInt8(ascii: "a") - UInt8(ascii: "A")

  fileprivate var isUppercase: Bool { self >= UInt8(ascii: "A") && self <= UInt8(ascii: "Z") }

  fileprivate var isInWord: Bool {
    let isLowercase = self >= UInt8(ascii: "a") && self <= UInt8(ascii: "z")
    let isDigit = self >= UInt8(ascii: "0") && self <= UInt8(ascii: "9")
    return isLowercase || isUppercase || isDigit
  }
}
