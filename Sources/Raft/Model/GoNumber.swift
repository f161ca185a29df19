/// Numbers as Go's `strconv` reads them, with what it says of a text that is none: etcd/raft passes that on.
package enum GoNumber {
  /// Why a text is no number.
  package struct Problem: Error, CustomStringConvertible {
    /// The words of Go's `strconv.NumError`.
    package let description: String
  }

  /// A number without a sign, in decimal (`strconv.ParseUint`).
  package static func unsigned(_ text: some StringProtocol) throws(Problem) -> UInt64 {
    guard !text.isEmpty, text.utf8.allSatisfy(isDigit) else { throw problem("ParseUint", text, "invalid syntax") }
    guard let number = UInt64(text) else { throw problem("ParseUint", text, "value out of range") }
    return number
  }

  /// A truth value in any spelling that Go takes (`strconv.ParseBool`).
  package static func boolean(_ text: String) throws(Problem) -> Bool {
    switch text {
    case "1", "t", "T", "true", "TRUE", "True": return true
    case "0", "f", "F", "false", "FALSE", "False": return false
    default: throw problem("ParseBool", text, "invalid syntax")
    }
  }

  /// Whether a byte is a decimal digit.
  package static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

  private static func problem(_ function: String, _ text: some StringProtocol, _ what: String) -> Problem {
    Problem(description: "strconv.\(function): parsing \(quotedText(Array(text.utf8))): \(what)")
  }
}
