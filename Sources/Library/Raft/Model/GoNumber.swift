/// Parses values as Go's `strconv` does. The error messages are the same too, because etcd/raft exposes those messages.
package enum GoNumber {
  /// A parse error.
  package struct Problem: Error, CustomStringConvertible {
    /// The message of Go's `strconv.NumError`.
    package let description: String
  }

  /// Parses an unsigned decimal integer (`strconv.ParseUint`).
  package static func unsigned(_ text: some StringProtocol) throws(Problem) -> UInt64 {
    guard !text.isEmpty, text.utf8.allSatisfy(isDigit) else { throw problem("ParseUint", text, "invalid syntax") }
    guard let number = UInt64(text) else { throw problem("ParseUint", text, "value out of range") }
    return number
  }

  /// Parses a Boolean in any spelling that Go accepts (`strconv.ParseBool`).
  package static func boolean(_ text: String) throws(Problem) -> Bool {
    switch text {
    case "1", "t", "T", "true", "TRUE", "True": return true
    case "0", "f", "F", "false", "FALSE", "False": return false
    default: throw problem("ParseBool", text, "invalid syntax")
    }
  }

  package static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

  private static func problem(_ function: String, _ text: some StringProtocol, _ what: String) -> Problem {
    Problem(description: "strconv.\(function): parsing \(quotedText(Array(text.utf8))): \(what)")
  }
}
