/// Separates the string literals of a Swift file from its code. Literals that are joined by `+` count as one.
struct SwiftLiterals {
  struct Literal {
    /// The literal's position in `code`.
    var position: Int
    var line: Int
    /// The text, with `0` in place of each interpolation.
    var text: [UInt8]
  }

  /// The source without comments, and with a single `"` in place of each literal.
  private(set) var code: [UInt8] = []
  private(set) var literals: [Literal] = []
  /// The literals inside interpolations.
  private(set) var nested: [[UInt8]] = []

  private let source: [UInt8]
  private var position = 0
  private var line = 1

  init(_ text: String) {
    source = Array(text.utf8)
    while position < source.count {
      let byte = source[position]
      if byte == .quote || (byte == .hash && isAt("#\"")) {
        addLiteral()
      } else if byte == .slash && isAt("//") {
        while position < source.count && source[position] != .newline { position += 1 }
      } else {
        code.append(next())
      }
    }
  }

  private mutating func addLiteral() {
    let (firstLine, text) = (line, readLiteral())
    let isCode: (UInt8) -> Bool = { $0 != .space && $0 != .newline }
    if let plus = code.lastIndex(where: isCode), code[plus] == UInt8(ascii: "+"), let previous = code[..<plus].lastIndex(where: isCode),
      code[previous] == .quote
    {
      code.removeSubrange((previous + 1)...)
      literals[literals.count - 1].text += text
    } else {
      literals.append(Literal(position: code.count, line: firstLine, text: text))
      code.append(.quote)
    }
  }

  private mutating func readLiteral() -> [UInt8] {
    let hashes = skip("#") ? "#" : ""
    let isMultiline = skip("\"\"\"")
    if !isMultiline { position += 1 }
    var text: [UInt8] = []
    // A quote in a regex literal looks like the start of a string, so stop at the end of the line.
    while position < source.count && (isMultiline || source[position] != .newline) {
      let byte = source[position]
      if byte == .quote && skip((isMultiline ? "\"\"\"" : "\"") + hashes) { break }
      if byte == .backslash && skip("\\" + hashes) { text += readEscape() } else { text.append(next()) }
    }
    return text
  }

  private mutating func readEscape() -> [UInt8] {
    switch next() {
    case UInt8(ascii: "("):
      var depth = 1
      while depth > 0 && position < source.count {
        if source[position] == .quote {
          let text = readLiteral()
          nested.append(text)
        } else {
          depth += next().nesting
        }
      }
      return [.zeroDigit]
    case .newline:
      while skip(" ") {}
      return []
    case UInt8(ascii: "n"): return [.newline]
    case let byte: return [byte]
    }
  }

  private mutating func next() -> UInt8 {
    defer { position += 1 }
    if source[position] == .newline { line += 1 }
    return source[position]
  }

  private func isAt(_ text: String) -> Bool { source[position...].starts(with: text.utf8) }

  private mutating func skip(_ text: String) -> Bool {
    guard isAt(text) else { return false }
    position += text.utf8.count
    return true
  }
}

extension UInt8 {
  static let backslash = UInt8(ascii: "\\")
  static let hash = UInt8(ascii: "#")
  static let newline = UInt8(ascii: "\n")
  static let quote = UInt8(ascii: "\"")
  static let slash = UInt8(ascii: "/")
  static let space = UInt8(ascii: " ")
  static let zeroDigit = UInt8(ascii: "0")

  /// 1 for an opening bracket of any kind, -1 for a closing one, and otherwise 0.
  var nesting: Int {
    switch self {
    case 0x28, 0x5B, 0x7B: 1
    case 0x29, 0x5D, 0x7D: -1
    default: 0
    }
  }
}
