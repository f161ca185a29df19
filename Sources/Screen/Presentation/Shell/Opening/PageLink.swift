import Races
import TextFormats

/// What a link to the web page opens. It is the part of the link after `#`.
package enum PageLink: Hashable, Sendable {
  case lesson(String)
  case scenario(String)
  case token(String)

  private static let lessonPrefix: String = "lesson/"

  /// Parses the text after `#`. Returns nil if it is empty.
  package init?(fragment: String) {
    var bytes: ArraySlice<UInt8> = SourceText.trimmed(Self.percentDecoded(fragment)).utf8.map { $0 }.drop { $0 == UInt8(ascii: "/") }
    // A link at the end of a sentence often takes the punctuation with it.
    while let last = bytes.last, "/.,;)>".utf8.contains(last) { bytes.removeLast() }
    if bytes.isEmpty { return nil }
    let text = String(decoding: bytes, as: UTF8.self)
    if Keyword.folded(text).utf8.starts(with: Self.lessonPrefix.utf8) {
      self = .lesson(String(decoding: bytes.dropFirst(Self.lessonPrefix.utf8.count), as: UTF8.self))
    } else {
      self = Self.isToken(text) ? .token(text) : .scenario(text)
    }
  }

  /// Parses a whole link. Returns nil for any other text, such as a file's name, and for a link with nothing after `#`.
  package init?(address: String) {
    let bytes: ArraySlice<UInt8> = SourceText.trimmed(address).utf8.map { $0 }.drop { $0 == UInt8(ascii: "<") }
    guard let mark: Int = bytes.firstIndex(of: UInt8(ascii: "#")) else { return nil }
    let page: [UInt8] = Array(Keyword.folded(String(decoding: bytes[..<mark], as: UTF8.self)).utf8)
    let hasScheme: Bool = ["http://", "https://", "file://"].contains { page.starts(with: $0.utf8) }
    guard hasScheme || page.suffix(5).elementsEqual(".html".utf8) else { return nil }
    self.init(fragment: String(decoding: bytes[(mark + 1)...], as: UTF8.self))
  }

  /// Splits a share token from the description of a race that may follow it.
  package static func tokenAndRace(in text: String) -> (token: String, race: String?) {
    let token = text.utf8.prefix { $0 != UInt8(ascii: "/") }
    let rest = text.utf8.dropFirst(token.count)
    guard rest.starts(with: RaceLink.marker.utf8) else { return (text, nil) }
    return (String(decoding: token, as: UTF8.self), String(decoding: rest.dropFirst(RaceLink.marker.utf8.count), as: UTF8.self))
  }

  /// Splits a path such as `fast-commit/3`. Slides count from 1.
  package static func scenarioAndSlide(in path: String) -> (name: String, slide: Int?) {
    let parts = path.utf8.split(separator: UInt8(ascii: "/")).map { String(decoding: $0, as: UTF8.self) }
    guard parts.count == 2, let slide = Int32(parts[1]), slide > 0 else { return (path, nil) }
    return (parts[0], Int(slide))
  }

  /// Whether the text starts as a share token of any format does: with `fastraft`, a number and a full stop.
  private static func isToken(_ text: String) -> Bool {
    let bytes: [UInt8] = Array(Keyword.folded(text).utf8)
    let version: ArraySlice<UInt8> = bytes.dropFirst(8).prefix { (0x30...0x39).contains($0) }
    return bytes.starts(with: "fastraft".utf8) && !version.isEmpty && bytes[version.endIndex...].first == UInt8(ascii: ".")
  }

  static func percentDecoded(_ text: String) -> String {
    var rest: ArraySlice<UInt8> = Array(text.utf8)[...]
    var bytes: [UInt8] = []
    while let byte = rest.popFirst() {
      let digits: [Int] = byte == UInt8(ascii: "%") ? rest.prefix(2).compactMap { Character(Unicode.Scalar($0)).hexDigitValue } : []
      bytes.append(digits.count == 2 ? UInt8(digits[0] * 16 + digits[1]) : byte)
      if digits.count == 2 { rest.removeFirst(2) }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
