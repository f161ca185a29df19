/// The JSON keys that the trace reader recognizes.
enum Field: Int, CaseIterable {
  case node, event, time, incarnation, role, term, vote, commit, from, entries, index, value, id, to, type
  case prevIndex, prevTerm, lastIndex, lastTerm, granted, success, preVote, isPreVote, voters, outgoing, client, op, key, text, ok, error
  case contentID
  // Keys that only occur in etcd/raft's state traces.
  case ts, name, nid, state, log, conf, msg, logTerm, reject

  fileprivate static let table: WordTable<Field> = WordTable(allCases.map { ("\($0)", $0) })
}

extension Field: CustomStringConvertible {
  var description: String {
    switch self {
    case .node: "node"
    case .event: "event"
    case .time: "time"
    case .incarnation: "incarnation"
    case .role: "role"
    case .term: "term"
    case .vote: "vote"
    case .commit: "commit"
    case .from: "from"
    case .entries: "entries"
    case .index: "index"
    case .value: "value"
    case .id: "id"
    case .to: "to"
    case .type: "type"
    case .prevIndex: "prevIndex"
    case .prevTerm: "prevTerm"
    case .lastIndex: "lastIndex"
    case .lastTerm: "lastTerm"
    case .granted: "granted"
    case .success: "success"
    case .preVote: "preVote"
    case .isPreVote: "isPreVote"
    case .voters: "voters"
    case .outgoing: "outgoing"
    case .client: "client"
    case .op: "op"
    case .key: "key"
    case .text: "text"
    case .ok: "ok"
    case .error: "error"
    case .contentID: "contentID"
    case .ts: "ts"
    case .name: "name"
    case .nid: "nid"
    case .state: "state"
    case .log: "log"
    case .conf: "conf"
    case .msg: "msg"
    case .logTerm: "logTerm"
    case .reject: "reject"
    }
  }
}

/// A table of keywords that is looked up by hash, without allocating a string. It ignores letter case, hyphens, underscores and spaces.
struct WordTable<Value: Sendable>: Sendable {
  private let values: [UInt64: Value]

  init(_ words: [(String, Value)]) {
    values = Dictionary(uniqueKeysWithValues: words.map { word, value in (Array(word.utf8).withUnsafeBytes(Self.hash), value) })
  }

  subscript(span: JSONSpan, in scanner: JSONScanner) -> Value? {
    span.kind == .string ? values[Self.hash(scanner.slice(span.start, span.end))] : nil
  }

  /// Returns the FNV-1a hash of the lowercased bytes, skipping hyphens, underscores and spaces.
  private static func hash(_ bytes: UnsafeRawBufferPointer) -> UInt64 {
    var (hash, position): (UInt64, Int) = (0xCBF2_9CE4_8422_2325, 0)
    while position < bytes.count {
      let byte: UInt8 = bytes[position]
      if byte != 0x2D && byte != 0x5F && byte != 0x20 { hash = (hash ^ UInt64(byte | 0x20)) &* 0x100_0000_01B3 }
      position += 1
    }
    return hash
  }
}

/// The recognized fields of one JSON object. Keys that the trace reader does not know are ignored.
struct Fields {
  private static let count: Int = Field.allCases.count

  let scanner: JSONScanner
  /// The byte offset just after the object's closing brace.
  private(set) var end: Int = 0
  /// The syntax error, if there is one. The members before it are still available.
  private(set) var error: LineError?
  private var spans: [JSONSpan?] = Array(repeating: nil, count: Fields.count)

  init(_ scanner: JSONScanner, at start: Int) {
    self.scanner = scanner
    do throws(LineError) {
      end = try scanner.scan(at: start) { key, value in
        if let key, let field = Field.table[key, in: scanner] { spans[field.rawValue] = value }
      }
    } catch { self.error = error }
  }

  /// Returns the field's value, even if it is JSON `null`, or nil if the field is missing.
  func raw(_ field: Field) -> JSONSpan? { spans[field.rawValue] }

  /// Returns the field's value, or nil if it is missing or JSON `null`.
  subscript(field: Field) -> JSONSpan? {
    guard let span = spans[field.rawValue], span.kind != .null else { return nil }
    return span
  }

  func object(_ field: Field) -> Fields? { self[field].flatMap { $0.kind == .object ? Fields(scanner, at: $0.start) : nil } }

  func flag(_ field: Field) -> Bool? { self[field].flatMap { $0.kind == .true ? true : $0.kind == .false ? false : nil } }

  /// Parses a term or a log index. Some programs use -1 for "none yet", so negative numbers become 0.
  func number(_ field: Field) throws(LineError) -> Int? {
    guard let span = self[field] else { return nil }
    guard let number = scanner.integer(span), number <= TraceLimits.number else {
      throw LineError("\"\(field)\" must be a whole number below 2^61")
    }
    return max(number, 0)
  }

  func require<Value>(_ field: Field, _ value: Value?) throws(LineError) -> Value {
    guard let value else { throw LineError("this event needs \"\(field)\"") }
    return value
  }

  /// Returns the elements of an array field. A missing or `null` field counts as an empty array.
  func list(_ field: Field) throws(LineError) -> [JSONSpan] {
    guard let span = self[field] else { return [] }
    guard span.kind == .array else { throw LineError("\"\(field)\" must be a list") }
    return scanner.children(of: span).map { $0.value }
  }
}

extension SymbolTable {
  mutating func intern(_ span: JSONSpan, in scanner: JSONScanner) -> Symbol {
    var isPlain: Bool = span.kind == .string && !span.hasEscapes
    if span.kind == .number {
      var position: Int = span.start
      while scanner[position] &- 0x30 < 10 { position += 1 }
      isPlain = position == span.end
    }
    return isPlain ? intern(scanner.slice(span.start, span.end)) : intern(scanner.text(span))
  }

  mutating func intern(_ field: Field, of fields: Fields) -> Symbol? { fields[field].map { intern($0, in: fields.scanner) } }
}
