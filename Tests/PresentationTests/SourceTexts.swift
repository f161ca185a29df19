/// The string literals of a Swift source that have three words or more, with … for what is put in.
struct SourceTexts {
  private(set) var sentences: [String] = []
  private var rest: ArraySlice<UInt8>

  init(_ source: String) {
    rest = Array(source.utf8)[...]
    while !rest.isEmpty { readCode() }
  }

  private mutating func take(_ text: String) -> Bool {
    guard rest.starts(with: text.utf8) else { return false }
    rest = rest.dropFirst(text.utf8.count)
    return true
  }

  /// Reads up to the bracket that closes.
  private mutating func readCode() {
    while let byte = rest.popFirst(), byte != UInt8(ascii: ")") {
      switch byte {
      case UInt8(ascii: "("): readCode()
      case UInt8(ascii: "/") where take("/"): skipLine()
      case UInt8(ascii: "#") where take("\""): skipLine()
      case UInt8(ascii: "\""): readText()
      default: break
      }
    }
  }

  private mutating func skipLine() { rest = rest.drop { $0 != UInt8(ascii: "\n") } }

  private mutating func readText() {
    var text: [UInt8] = []
    repeat {
      text += readLiteral(until: take("\"\"") ? "\"\"\"" : "\"")
      if take(" //") { skipLine() }
      rest = rest.drop { $0 <= UInt8(ascii: " ") }
    } while take("+ \"")
    for line in text.split(separator: UInt8(ascii: "\n")) {
      let words = line.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
      if words.count(where: { $0.contains(where: \.isLetter) }) >= 3 { sentences.append(words.joined(separator: " ")) }
    }
  }

  private mutating func readLiteral(until end: String) -> [UInt8] {
    var text: [UInt8] = []
    while !(rest.first == UInt8(ascii: "\"") && take(end)), let byte = rest.popFirst() {
      if byte != UInt8(ascii: "\\") {
        text.append(byte)
      } else if take("(") {
        readCode()
        text += "…".utf8
      } else if !take("\n"), let escaped = rest.popFirst() {
        text.append(escaped == UInt8(ascii: "n") ? UInt8(ascii: "\n") : escaped)
      }
    }
    return text
  }
}
