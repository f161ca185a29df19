import TextFormats

/// The JSON keys that the trace reader recognizes.
enum Field: Int, CaseIterable {
  case node, event, time, incarnation, role, term, vote, commit, from, entries, index, value, id, to, type
  case prevIndex, prevTerm, lastIndex, lastTerm, granted, success, preVote, isPreVote, voters, outgoing, client, op, key, text, ok, error
  case contentID, replyTo, snapshot, command, lastIncludedTerm
  // Keys that only occur in etcd/raft's state traces.
  case ts, name, nid, state, log, conf, msg, logTerm, reject
  // Keys that only occur in the records of `go test -json` and Docker.
  case action, package, test, output, stream

  /// The keys, in the order of the cases.
  private static let keys: [String] = [
    "node", "event", "time", "incarnation", "role", "term", "vote", "commit", "from", "entries", "index", "value", "id", "to", "type",
    "prevIndex", "prevTerm", "lastIndex", "lastTerm", "granted", "success", "preVote", "isPreVote", "voters", "outgoing", "client", "op",
    "key", "text", "ok", "error", "contentId", "replyTo", "snapshot", "command", "lastIncludedTerm", "ts", "name", "nid", "state", "log",
    "conf", "msg", "logTerm", "reject", "action", "package", "test", "output", "stream",
  ]

  /// The names in the Raft paper and other common ones. They count only if the object lacks the usual key.
  private static let synonyms: [(String, Field)] = [
    ("currentTerm", .term), ("votedFor", .vote), ("voteFor", .vote), ("commitIndex", .commit), ("leaderCommit", .commit),
    ("prevLogIndex", .prevIndex), ("prevLogTerm", .prevTerm), ("lastLogIndex", .lastIndex), ("lastLogTerm", .lastTerm),
    ("voteGranted", .granted), ("isGranted", .granted), ("succeeded", .success), ("isSuccess", .success), ("lastIncludedIndex", .index),
    ("commandIndex", .index), ("cmd", .command), ("err", .error),
  ]

  fileprivate static let table: WordTable<(field: Field, isSynonym: Bool)> = WordTable(
    allCases.map { ($0.key, ($0, false)) } + synonyms.map { ($0.0, ($0.1, true)) })

  var key: String { Self.keys[rawValue] }
}

/// A table of keywords that is looked up by hash, without allocating a string. It ignores letter case, hyphens, underscores and spaces.
struct WordTable<Value: Sendable>: Sendable {
  private var values: [UInt64: Value] = [:]

  init(_ words: [(String, Value)]) {
    for (word, value) in words { values[Array(word.utf8).withUnsafeBytes(Self.hash)] = value }
  }

  subscript(span: JSONSpan, in scanner: JSONScanner) -> Value? {
    span.kind == .string ? values[Self.hash(scanner.slice(span.start, span.end))] : nil
  }

  /// Returns the FNV-1a hash of the lowercased bytes, skipping hyphens, underscores and spaces.
  private static func hash(_ bytes: UnsafeRawBufferPointer) -> UInt64 {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    var position: Int = 0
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
  private static let flags: WordTable<Bool> = WordTable([
    ("true", true), ("yes", true), ("1", true), ("false", false), ("no", false), ("0", false),
  ])

  let scanner: JSONScanner
  /// The byte offset of the object's opening brace.
  let start: Int
  /// The byte offset just after the object's closing brace.
  private(set) var end: Int = 0
  /// The syntax error, if there is one. The members before it are still available.
  private(set) var error: LineError?
  /// Each field's span in one word, or 0 if it is missing. A larger array would make its allocation the slowest part of reading a line.
  private var spans: [UInt64] = Array(repeating: 0, count: Fields.count)

  init(_ scanner: JSONScanner, at start: Int) {
    self.scanner = scanner
    self.start = start
    do throws(JSONScanner.Problem) {
      end = try scanner.scan(at: start) { key, value in
        guard let key, let (field, isSynonym) = Field.table[key, in: scanner] else { return }
        if !isSynonym || spans[field.rawValue] == 0 { spans[field.rawValue] = value.packed }
      }
    } catch { self.error = LineError(error, in: scanner) }
  }

  /// Returns the field's value, even if it is JSON `null`, or nil if the field is missing.
  func raw(_ field: Field) -> JSONSpan? { JSONSpan(packed: spans[field.rawValue]) }

  /// Returns the field's value, or nil if it is missing or JSON `null`.
  subscript(field: Field) -> JSONSpan? {
    guard let span = raw(field), span.kind != .null else { return nil }
    return span
  }

  func object(_ field: Field) -> Fields? { self[field].flatMap { $0.kind == .object ? Fields(scanner, at: $0.start) : nil } }

  /// Parses a Boolean, which may also be written as 1 or 0, or in quotes.
  func flag(_ field: Field) -> Bool? {
    guard let span = self[field] else { return nil }
    if span.kind == .true || span.kind == .false { return span.kind == .true }
    return Self.flags[JSONSpan(kind: .string, start: span.start, end: span.end), in: scanner]
  }

  /// Parses a term or a log index. Some programs use -1 for "none yet", so negative numbers become 0.
  func number(_ field: Field) throws(LineError) -> Int? {
    guard let span = self[field] else { return nil }
    guard let number = scanner.integer(span), number <= Int64(TraceLimits.number) else {
      throw LineError("\"\(field.key)\" must be a whole number below 2^\(TraceLimits.number.trailingZeroBitCount)")
    }
    return Int(max(number, 0))
  }

  func require<Value>(_ field: Field, _ value: Value?) throws(LineError) -> Value {
    guard let value else { throw LineError("this event needs \"\(field.key)\"") }
    return value
  }

  /// Returns the elements of an array field. A missing or `null` field counts as an empty array.
  func list(_ field: Field) throws(LineError) -> [JSONSpan] {
    guard let span = self[field] else { return [] }
    guard span.kind == .array else { throw LineError("\"\(field.key)\" must be a list") }
    return scanner.children(of: span).map { $0.value }
  }
}

extension JSONSpan {
  /// The span in one word that is never 0. An offset fits into 24 bits, because a line has at most 1 MiB.
  fileprivate var packed: UInt64 { UInt64(kind.rawValue) | (hasEscapes ? 0x100 : 0) | UInt64(start) << 16 | UInt64(end) << 40 }

  fileprivate init?(packed: UInt64) {
    guard let kind = Kind(rawValue: UInt8(packed & 0xFF)) else { return nil }
    self.init(kind: kind, start: Int(packed >> 16 & 0xFF_FFFF), end: Int(packed >> 40), hasEscapes: packed & 0x100 != 0)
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
