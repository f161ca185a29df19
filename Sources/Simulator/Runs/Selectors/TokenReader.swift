import Raft
import Simulation
import TextFormats

/// A cursor over the tokens of a command line. It accepts any common spelling of keywords, numbers, nodes and links, but reads keys and
/// values exactly as written.
package struct TokenReader {
  private static let synonyms: [String: [String]] = [
    "on": ["true", "yes", "enabled"], "off": ["false", "no", "disabled"], "none": ["nobody"], "up": ["alive"],
    "down": ["dead", "crashed"], "nodes": ["servers"], "at": ["on"],
  ]

  private var tokens: [Token]
  private var position: Int = 0 { didSet { attempted = [] } }
  /// The keywords that were tried against the current token and did not match. They are the candidates for a "did you mean" hint.
  private var attempted: [String] = []
  private let usage: String
  /// Whether the line ends with a comma and a number that could be a node's.
  private let endsLikeNodeList: Bool
  /// Warnings about values that were accepted as written but may be mistakes.
  package private(set) var warnings: [String] = []
  /// The total size of the keys and values read so far.
  private(set) var valueByteCount: Int = 0
  /// Whether a time other than 0 is refused without a unit.
  var requiresTimeUnits: Bool = false

  /// Creates a reader positioned at the first token.
  ///
  /// - Parameter usage: The command's syntax, which is included in error messages if it is short.
  package init(_ tokens: [Token], usage: String = "") {
    self.tokens = tokens
    self.usage = usage
    let hasComma = tokens.dropLast().last?.text.utf8.last == UInt8(ascii: ",")
    endsLikeNodeList = hasComma && (1...ClusterSettings.nodeCountMax).contains(Int(tokens.last?.keyword ?? "") ?? 0)
  }

  package var isAtEnd: Bool { position == tokens.count }

  /// The next token, normalized for keyword matching. Nil if it is quoted or there are no tokens left.
  var keyword: String? { keyword(at: 0) }

  private func keyword(at offset: Int) -> String? { position + offset < tokens.count ? tokens[position + offset].keyword : nil }

  mutating func next() -> Token? {
    guard !isAtEnd else { return nil }
    position += 1
    return tokens[position - 1]
  }

  /// Consumes a keyword if it comes next. The hyphens of a keyword may be left out, or written as spaces or underscores.
  package mutating func take(_ word: String) -> Bool {
    let wanted: String = Keyword.key(word)
    var typed: String = ""
    for offset in 0...word.utf8.count(where: { $0 == UInt8(ascii: "-") }) {
      guard let part: String = keyword(at: offset) else { break }
      typed += Keyword.key(part)
      if typed == wanted || Self.synonyms[wanted]?.contains(typed) == true {
        position += offset + 1
        return true
      }
    }
    attempted.append(word)
    return false
  }

  /// Consumes the next token if it is one of the given optional filler words, such as `to` or `is`.
  mutating func skip(_ words: String...) {
    if words.contains(keyword ?? "") { position += 1 }
  }

  /// Returns a syntax error reporting that the next token, or the end of the line, is not what was expected.
  package func unexpected(_ expected: String) -> CommandSyntaxError {
    let expected: String = usage.isEmpty || usage.count > 90 ? expected : "\(expected): \(usage)"
    guard !isAtEnd else { return CommandSyntaxError("incomplete line", expected: expected) }
    return CommandSyntaxError(
      "unexpected \(SourceText.excerpt(tokens[position].text))", expected: expected,
      suggestion: keyword.flatMap { Keyword.suggestion(for: $0, in: attempted) })
  }

  package mutating func end() throws(CommandSyntaxError) {
    while keyword == "" { position += 1 }
    if !isAtEnd {
      throw unexpected(valueByteCount == 0 ? "the end of the line" : "the end of the line (put \"…\" around text with spaces)")
    }
  }

  /// Splits the remaining tokens at `separators`. Call this only if the rest of the line cannot contain a user's value.
  ///
  /// - Parameter groupEnds: Additional separators, each of which is replaced by a `|` token.
  package mutating func split(at separators: String = ",(){}[]", groupEnds: String = "") {
    let rest: [Token] = tokens[position...].flatMap { (token: Token) -> [Token] in
      guard !token.isQuoted else { return [token] }
      let spaced: String = Keyword.folded(token.text).unicodeScalars.map {
        groupEnds.unicodeScalars.contains($0) ? " | " : separators.unicodeScalars.contains($0) ? " " : String($0)
      }.joined()
      return spaced.unicodeScalars.split(separator: " ").map { Token(String($0)) }.filter { !["", "and", "&"].contains($0.keyword) }
    }
    tokens = tokens[..<position] + rest
  }

  /// Keeps ``split(at:groupEnds:)`` from cutting a number such as `1,000`.
  mutating func joinThousands() { tokens = tokens[..<position] + tokens[position...].map { $0.joiningThousands } }

  /// Throws if the line ends like a list of nodes, as `slow 4, 5` does, where its last word would be read as an amount.
  func rejectNodeList(unit: String) throws(CommandSyntaxError) {
    guard endsLikeNodeList, let word = keyword, position == tokens.count - 1 else { return }
    throw CommandSyntaxError(
      "after a comma, \(word) could mean S\(word) or \(word)\(unit)", expected: "one command for each node, or no comma")
  }

  /// The text of the remaining tokens, as written.
  var remainingWords: [String] { tokens[position...].map { $0.text } }
}

// Reading keys, values, numbers and durations.
extension TokenReader {
  private static let microsecondsPerUnit: [String: UInt64] = [
    "us": 1, "µs": 1, "μs": 1, "microsecond": 1, "microseconds": 1, "ms": 1000, "msec": 1000, "millisecond": 1000, "milliseconds": 1000,
    "s": 1_000_000, "sec": 1_000_000, "second": 1_000_000, "seconds": 1_000_000,
  ]

  /// Reads the next token as a key or a value, exactly as written.
  package mutating func text(_ expected: String) throws(CommandSyntaxError) -> String {
    guard let token: Token = next() else { throw unexpected(expected) }
    let size: Int = token.text.utf8.count
    guard size <= InputLimits.valueBytes else {
      throw CommandSyntaxError("\(expected) of \(size) bytes is too long", expected: "at most \(InputLimits.valueBytes) bytes")
    }
    valueByteCount += size
    if !token.isQuoted, let warning: String = Token.warning(forBare: token.text) { warn(about: token, warning) }
    return token.text
  }

  /// Reads a value, or returns nil for an unquoted `none`. The match is case-sensitive, because `None` is a valid value.
  mutating func textOrNone(_ expected: String) throws(CommandSyntaxError) -> String? {
    if keyword != nil && tokens[position].text == "none" {
      position += 1
      return nil
    }
    if keyword == "none" || keyword == "nothing" { warn(about: tokens[position], "write lowercase none for no value") }
    return try text(expected)
  }

  /// If the next tokens are a log entry pasted from the screen, such as `[ x t1 ]`, `( x )` or `x t1 ✓`, replaces them with its value.
  ///
  /// A single token such as `(x)` is a valid value and is left unchanged.
  mutating func unwrapLogBlock() {
    let words: [String] = tokens[position...].prefix(6).prefix { !$0.isQuoted && $0.text.utf8.count < 1000 }.map { $0.text }
    guard words.count > 1,
      words[0].unicodeScalars.first.map("[({".unicodeScalars.contains) == true || words[1].hasPrefix("t") || words[1] == "✓"
    else { return }
    for count in (2...words.count).reversed() {
      let block: String = words[..<count].joined(separator: " ")
      guard let (value, hasTerm) = Self.logEntry(in: block) else { continue }
      if hasTerm { warnings.append("only the value in \(SourceText.excerpt(block)) is checked; expect log checks terms too") }
      return tokens.replaceSubrange(position..<position + count, with: [Token(value, isQuoted: true)])
    }
  }

  /// Parses a log entry as the screen draws it: a value and an optional term, either in brackets or followed by a check mark.
  private static func logEntry(in block: String) -> (value: String, hasTerm: Bool)? {
    var scanner = ScalarScanner(block)
    if scanner.takeLast("✓") {
      scanner.takeLast(" ")
    } else {
      guard scanner.take(oneOf: "[({") != nil, scanner.takeLast(oneOf: "])}") != nil else { return nil }
      _ = scanner.take(" ")
      scanner.takeLast(" ")
      // A mark with nothing before it is the value itself.
      if scanner.rest.unicodeScalars.count > 1, scanner.takeLast(oneOf: "✓≠") != nil { scanner.takeLast(" ") }
    }
    let hasTerm: Bool = scanner.takeLastNumber(after: " t")
    let value: String = scanner.take { !$0.properties.isWhitespace }
    return value.isEmpty || !scanner.isAtEnd ? nil : (value, hasTerm)
  }

  private mutating func warn(about token: Token, _ reason: String) {
    warnings.append("\(SourceText.excerpt(token.text)) is read as written: \(reason). Use double quotes to be explicit")
  }

  /// Reads an integer, which may contain thousands separators and may be followed by one of `units`.
  package mutating func number<Number: FixedWidthInteger>(
    _ expected: String, in range: ClosedRange<Number>, units: [String] = []
  ) throws(CommandSyntaxError) -> Number {
    guard let word: String = keyword else { throw unexpected(expected) }
    let unit: String = units.first(where: word.hasSuffix) ?? ""
    guard let number = Number.parse(grouped: String(word.dropLast(unit.count))), range.contains(number) else { throw unexpected(expected) }
    position += unit.isEmpty && units.contains(keyword(at: 1) ?? "") ? 2 : 1
    return number
  }

  /// Reads an integer that has no upper limit. It has 64 bits, so that the browser accepts the same numbers as the terminal program.
  package mutating func number(_ expected: String, from lowest: Int64 = 0) throws(CommandSyntaxError) -> Int64 {
    try number(expected, in: lowest...Int64.max)
  }

  package mutating func index(_ expected: String = "an index") throws(CommandSyntaxError) -> LogIndex {
    skip("index")
    return LogIndex(try number(expected, from: 1))
  }

  /// Reads a duration. A bare number counts whole milliseconds; with a unit, as in `0.25ms` or `0.25 ms`, it can be finer.
  mutating func microseconds(from lowest: UInt64 = 0, upToMilliseconds limit: UInt64) throws(CommandSyntaxError) -> UInt64 {
    try rejectNodeList(unit: " ms")
    let expected = "milliseconds (\(lowest) to \(limit))"
    let hasUnit = keyword?.last?.isLetter == true || Self.microsecondsPerUnit[keyword(at: 1) ?? ""] != nil
    if hasUnit { return try duration(expected, unit: 1, in: lowest * 1000...limit * 1000) }
    return try duration(expected, unit: 1000, in: lowest...limit) * 1000
  }

  /// Reads a duration such as `80`, `80ms` or `0.5 s`, and returns it as an integer in the given unit.
  ///
  /// - Parameter unit: The length of the result's unit in microseconds, such as 1000 for milliseconds. A bare number is read in this unit.
  mutating func duration(_ expected: String, unit: UInt64, in range: ClosedRange<UInt64>) throws(CommandSyntaxError) -> UInt64 {
    let word: String = keyword ?? ""
    let digits: Substring = word.prefix { $0.isASCII && $0.isNumber || ".+,_".contains($0) }
    let separateUnit: UInt64? = digits.count == word.count ? Self.microsecondsPerUnit[keyword(at: 1) ?? ""] : nil
    let scale: UInt64? = digits.count == word.count ? separateUnit ?? unit : Self.microsecondsPerUnit[String(word.dropFirst(digits.count))]
    let parts: [Substring] = digits.split(separator: ".", omittingEmptySubsequences: false)
    let isBare: Bool = separateUnit == nil && digits.count == word.count
    // Accept a decimal point only if a unit is given, because a bare 1.000 could mean either one or one thousand.
    let partCountMax: Int = isBare ? 1 : 2
    if requiresTimeUnits && isBare && digits.contains(where: { $0.isNumber && $0 != "0" }) {
      throw CommandSyntaxError("the time \(SourceText.excerpt(word)) has no unit", expected: "ms, us or s after each time, as in 80ms")
    }
    guard let scale, parts.count <= partCountMax, digits.count <= 12 else { throw unexpected(expected) }
    let whole = UInt64.parse(grouped: String(parts[0])).map { "\($0)" } ?? String(parts[0])
    guard let mantissa = UInt64(whole + parts.dropFirst().joined()) else { throw unexpected(expected) }
    let divisor: UInt64 = parts.dropFirst().joined().reduce(unit) { (product: UInt64, _: Character) in product * 10 }
    guard mantissa * scale % divisor == 0, range.contains(mantissa * scale / divisor) else { throw unexpected(expected) }
    position += separateUnit == nil ? 1 : 2
    return mantissa * scale / divisor
  }
}

// Reading nodes, links and message kinds.
extension TokenReader {
  package mutating func node() throws(CommandSyntaxError) -> NodeSelector {
    skip("node", "server", "the")
    guard let selector: NodeSelector = keyword.flatMap({ NodeSelector(keyword: $0[...]) }) else {
      attempted += ["leader", "follower"]
      throw unexpected("a node (1, S1, leader or follower)")
    }
    position += 1
    return selector
  }

  mutating func nodeOrAll() throws(CommandSyntaxError) -> NodeSelector { take("all") ? .all : try node() }

  package mutating func nodeID() throws(CommandSyntaxError) -> NodeID {
    skip("node", "server")
    guard case .id(let id)? = keyword.flatMap({ NodeSelector(keyword: $0[...]) }) else {
      throw unexpected("a node by number")
    }
    position += 1
    return id
  }

  /// Consumes a range of nodes, such as `S2-S5`, if one comes next.
  mutating func nodeRange() -> [NodeSelector]? {
    guard let nodes: [NodeSelector] = keyword.flatMap({ NodeSelector.range(keyword: $0[...]) }) else { return nil }
    position += 1
    return nodes
  }

  /// Consumes a one-way link, such as `1>2` or `1>all`, if one comes next.
  mutating func oneWayLink() -> LinkSelector? {
    guard let found = nextLink, found.link.isOneWay else { return nil }
    position += found.wordCount
    return found.link
  }

  /// Reads a list of links: either `1 2` for both directions between two nodes, or any number of `1-2` and `1>2`.
  ///
  /// - Parameter endsLine: Whether the links are the command's last argument.
  mutating func links(endsLine: Bool = false) throws(CommandSyntaxError) -> [LinkSelector] {
    _ = take("link") || take("between")
    if take("from") {
      let from: NodeSelector = try node()
      guard take("to") else { throw unexpected("to and a node") }
      return [LinkSelector(from: from, to: try node(), isOneWay: true)]
    }
    // Treat `1>2,3` as a list of receivers only if that does not leave a later argument missing. For example, in `loss 1>2,30`, the 30 is
    // the loss percentage.
    let isComplete: Bool = endsLine || keyword(at: 1).map { $0.first?.isNumber == true || MessageNames.kind($0) != nil } == true
    if isComplete, let routed: [LinkSelector] = keyword.flatMap(LinkSelector.links(ofRoute:)) {
      position += 1
      return routed
    }
    // Do not split a trailing number at its commas, so that a malformed number such as `1,5` stays one token and is rejected.
    let tail: [Token] =
      tokens.count - position > 1 && tokens.last?.keyword?.first?.isNumber == true && !endsInLink ? [tokens.removeLast()] : []
    split()
    tokens += tail
    var links: [LinkSelector] = []
    while let found = nextLink {
      links.append(found.link)
      position += found.wordCount
    }
    guard links.isEmpty else { return links }
    guard let word: String = keyword, NodeSelector(keyword: word[...]) != nil || word == "node" else {
      throw unexpected("a link (1 2 or 1-2 for both directions, 1>2 for one)")
    }
    let from: NodeSelector = try node()
    let isOneWay: Bool = take("to")
    return [LinkSelector(from: from, to: try node(), isOneWay: isOneWay)]
  }

  private var endsInLink: Bool { tokens.last?.keyword?.contains(where: "<->".contains) == true }

  /// The link that comes next and the number of tokens it spans, without consuming it. The arrow may have spaces around it.
  var nextLink: (link: LinkSelector, wordCount: Int)? {
    var text: String = ""
    for offset in 0..<3 {
      guard let word: String = keyword(at: offset) else { return nil }
      text += word + " "
      if let link = LinkSelector(keyword: text) { return (link, offset + 1) }
    }
    return nil
  }

  /// Consumes a message kind such as `MsgApp` or `AppendEntries` if one comes next.
  ///
  /// - Throws: If the next word looks like a misspelt kind.
  mutating func messageKind() throws(CommandSyntaxError) -> MessageKind? {
    guard let word: String = keyword else { return nil }
    if let second: String = keyword(at: 1), let kind: MessageKind = MessageNames.kind(word + second) {
      position += 2
      return kind
    }
    if let kind: MessageKind = MessageNames.kind(word) {
      if tokens[position].text == "vote" { warnings.append("\"vote\" means RequestVote here; the fast track's votes are FastVote") }
      position += 1
      return kind
    }
    attempted += MessageNames.networkKindNames
    guard word.hasPrefix("msg") else { return nil }
    throw CommandSyntaxError(
      "unknown message kind \(SourceText.excerpt(tokens[position].text))",
      expected: "one of \(MessageKind.networkKinds.map(MessageNames.etcd.name).joined(separator: ", "))",
      suggestion: Keyword.suggestion(for: word, in: MessageNames.networkKindNames))
  }
}
