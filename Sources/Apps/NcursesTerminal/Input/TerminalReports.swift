import TerminalUI

/// The terminal's responses to queries.
package struct TerminalReports: Hashable, Sendable {
  package internal(set) var background: RGB?
  /// Whether the terminal has answered the device attributes query. All terminals support this query, and they answer queries in order.
  /// Once this answer has arrived, any earlier query that is still unanswered is therefore known to be unsupported.
  package internal(set) var hasAttributes = false

  /// Whether the terminal has reported its background colour or is known not to support that query.
  var isComplete: Bool { background != nil || hasAttributes }

  /// Parses an `OSC 11` response such as `11;rgb:ffff/ffff/ffff`. Each component has one to four hex digits.
  mutating func take(operatingSystemCommand bytes: [UInt8]) {
    let text = String(decoding: bytes, as: UTF8.self)
    guard text.hasPrefix("11;rgb"), let colon = text.firstIndex(of: ":") else { return }
    let parts = text[text.index(after: colon)...].split(separator: "/").prefix(3).map(Self.byte)
    guard parts.count == 3, let red = parts[0], let green = parts[1], let blue = parts[2] else { return }
    background = RGB(red: red, green: green, blue: blue)
  }

  /// Scales a component of one to four hex digits to 8 bits.
  private static func byte(_ digits: Substring) -> UInt8? {
    guard (1...4).contains(digits.count), let value = Int(digits, radix: 16) else { return nil }
    return UInt8(value * 255 / ((1 << (4 * digits.count)) - 1))
  }
}
