/// Finds the public declarations in a source file and reports which of them lack a documentation comment. Initializers don't need one.
/// The scan assumes that the formatter indents members by two spaces.
struct PublicDeclarations {
  struct Declaration: Equatable {
    /// The line number, starting at 1.
    var line: Int
    /// The declaration's first line, without indentation.
    var text: String
  }

  /// All public declarations, in source order.
  private(set) var all: [Declaration] = []
  private(set) var undocumented: [Declaration] = []

  private let lines: [Substring]
  /// The enclosing public enum or protocol, if any.
  private var open: (indentation: Int, isProtocol: Bool)?

  init(in source: String) {
    lines = source.split(separator: "\n", omittingEmptySubsequences: false)
    for position in lines.indices { look(at: position) }
  }

  private mutating func look(at position: Int) {
    let line = lines[position]
    let indentation = line.prefix { $0 == " " }.count
    let text = line.dropFirst(indentation)
    if let open, indentation <= open.indentation, !text.isEmpty { self.open = nil }
    let isMember = open.map { indentation == $0.indentation + 2 } ?? false
    let isRequirement = isMember && open?.isProtocol == true && Self.startsRequirement(text)
    let isCase = isMember && open?.isProtocol == false && (text.hasPrefix("case ") || text.hasPrefix("indirect case "))
    let isPublic = text.hasPrefix("public ")
    guard isPublic || isRequirement || isCase, !text.hasPrefix("public init(") else { return }
    all.append(Declaration(line: position + 1, text: String(text)))
    if !isDocumented(position) { undocumented.append(Declaration(line: position + 1, text: String(text))) }
    let words = text.split(separator: " ")
    guard isPublic, line.hasSuffix("{") else { return }
    if words.contains("enum") { open = (indentation, false) }
    if words.contains("protocol") { open = (indentation, true) }
  }

  private static func startsRequirement(_ text: Substring) -> Bool {
    ["func ", "mutating func ", "static ", "var ", "init", "associatedtype ", "subscript"].contains { text.hasPrefix($0) }
  }

  /// Whether a documentation comment precedes the declaration, ignoring attributes.
  private func isDocumented(_ position: Int) -> Bool {
    var above = position - 1
    while above >= 0 {
      let text = lines[above].drop { $0 == " " }
      if text.hasPrefix("///") { return true }
      guard text.hasPrefix("@") || text.hasPrefix("// swift-format-ignore") else { return false }
      above -= 1
    }
    return false
  }
}
