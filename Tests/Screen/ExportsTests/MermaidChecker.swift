import Foundation

/// Checks a sequence diagram against Mermaid's documented syntax, and reports the first invalid statement.
///
/// It is stricter than Mermaid's parser. Each participant must be declared exactly once, because a typo would silently add a lifeline. A bare
/// `#` and the bare word `end`, which the documentation warns about, are refused.
struct MermaidChecker {
  private(set) var participants: [String] = []
  private(set) var arrowCount = 0
  private(set) var noteCount = 0
  private var blocks: [String] = []
  private var active: [String: Int] = [:]

  /// The documented arrows, longest first, because some are prefixes of others.
  private static let arrows = ["<<-->>", "<<->>", "-->>", "->>", "-->", "->", "--x", "-x", "--)", "-)"]
  /// The keywords that open a block, and those that continue one.
  private static let openers = ["loop", "alt", "opt", "par", "critical", "break", "rect", "box"]
  private static let continuations = ["else": "alt", "and": "par", "option": "critical"]

  /// Returns nil for a valid diagram.
  static func problem(in text: String) -> String? {
    var checker = MermaidChecker()
    return checker.read(text)
  }

  /// Reads a whole diagram.
  mutating func read(_ text: String) -> String? {
    guard text.count <= 50_000 else { return "more than 50,000 characters" }
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    guard lines.first?.trimmingCharacters(in: .whitespaces) == "sequenceDiagram" else { return "line 1: expected sequenceDiagram" }
    for (number, line) in lines.enumerated().dropFirst() {
      if let problem = read(line: line.trimmingCharacters(in: .whitespaces)) { return "line \(number + 1): \(problem): \(line)" }
    }
    return blocks.isEmpty ? nil : "the block \(blocks.last ?? "") has no end"
  }

  private mutating func read(line: String) -> String? {
    if line.isEmpty || line.hasPrefix("%%") { return nil }
    if Self.hasBareSemicolon(line) { return "a semicolon ends the statement" }
    let word = String(line.prefix { $0.isLetter }).lowercased()
    let rest = line.dropFirst(word.count).trimmingCharacters(in: .whitespaces)
    switch word {
    case "end" where rest.isEmpty: return blocks.popLast() == nil ? "end without a block" : nil
    case "participant", "actor": return declare(rest)
    case "note": return note(rest)
    case "activate", "deactivate": return activate(rest, isOn: word == "activate")
    case "autonumber": return nil
    case _ where Self.openers.contains(word) && Self.arrow(in: line) == nil:
      blocks.append(word)
      return Self.textProblem(rest)
    case _ where Self.continuations[word] != nil && Self.arrow(in: line) == nil:
      return blocks.last == Self.continuations[word] ? Self.textProblem(rest) : "\(word) is outside \(Self.continuations[word] ?? "")"
    default: return message(line)
    }
  }

  private mutating func declare(_ text: String) -> String? {
    let parts = text.components(separatedBy: " as ")
    let name = parts[0].trimmingCharacters(in: .whitespaces)
    if let problem = Self.nameProblem(name) { return problem }
    if participants.contains(name) { return "\(name) is declared twice" }
    participants.append(name)
    return parts.count < 2 ? nil : parts.count > 2 ? "two aliases" : Self.textProblem(parts[1])
  }

  private mutating func note(_ text: String) -> String? {
    guard let colon = text.firstIndex(of: ":") else { return "a note needs a colon" }
    let place = text[..<colon].trimmingCharacters(in: .whitespaces)
    let isOver = place.lowercased().hasPrefix("over ")
    guard let side = ["over ", "right of ", "left of "].first(where: { place.lowercased().hasPrefix($0) }) else {
      return "a note must be over, right of or left of a participant"
    }
    let names = place.dropFirst(side.count).split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }
    guard !names.isEmpty, names.count <= (isOver ? 2 : 1) else { return "a note must cover one or two participants" }
    if let undeclared = names.first(where: { !participants.contains($0) }) { return "\(undeclared) is not declared" }
    noteCount += 1
    return Self.textProblem(String(text[text.index(after: colon)...]), isRequired: true)
  }

  private mutating func activate(_ name: String, isOn: Bool) -> String? {
    guard participants.contains(name) else { return "\(name) is not declared" }
    active[name, default: 0] += isOn ? 1 : -1
    return (active[name] ?? 0) < 0 ? "\(name) is not active" : nil
  }

  private mutating func message(_ line: String) -> String? {
    guard let arrow = Self.arrow(in: line) else { return "not a sequence diagram statement" }
    let from = line[..<arrow.lowerBound].trimmingCharacters(in: .whitespaces)
    var rest = line[arrow.upperBound...].drop { $0 == " " }
    let mark = rest.first.flatMap { "+-".contains($0) ? $0 : nil }
    if mark != nil { rest = rest.dropFirst() }
    guard let colon = rest.firstIndex(of: ":") else { return "a message needs a colon and text" }
    let to = rest[..<colon].trimmingCharacters(in: .whitespaces)
    for name in [from, to] where !participants.contains(name) { return "\(name) is not declared" }
    if mark == "+", let problem = activate(to, isOn: true) { return problem }
    if mark == "-", let problem = activate(from, isOn: false) { return problem }
    arrowCount += 1
    return Self.textProblem(String(rest[rest.index(after: colon)...]), isRequired: true)
  }

  /// Finds the first arrow that precedes any colon. Everything after a colon is message text.
  private static func arrow(in line: String) -> Range<String.Index>? {
    let head = line[..<(line.firstIndex(of: ":") ?? line.endIndex)]
    var place = head.startIndex
    while place < head.endIndex {
      if let arrow = arrows.first(where: { head[place...].hasPrefix($0) }) { return place..<head.index(place, offsetBy: arrow.count) }
      place = head.index(after: place)
    }
    return nil
  }

  private static func nameProblem(_ name: String) -> String? {
    if name.isEmpty { return "expected a name" }
    if name.lowercased() == "end" { return "end is a reserved word" }
    return name.contains { "+->:;,#<".contains($0) } ? "\(name) is not a valid name" : nil
  }

  /// Text may contain character references, so a bare `#` is invalid. According to Mermaid's documentation, the bare word `end` can also
  /// break a diagram.
  private static func textProblem(_ text: String, isRequired: Bool = false) -> String? {
    if isRequired && text.trimmingCharacters(in: .whitespaces).isEmpty { return "expected text" }
    let bare = text.replacingOccurrences(of: "#([0-9]+|[a-z]+);", with: "", options: .regularExpression)
    if bare.contains("#") { return "a bare # begins a character reference" }
    return text.split(separator: " ").contains { $0.lowercased() == "end" } ? "the bare word end" : nil
  }

  private static func hasBareSemicolon(_ line: String) -> Bool {
    line.replacingOccurrences(of: "#([0-9]+|[a-z]+);", with: "", options: .regularExpression).contains(";")
  }
}
