import TextFormats

/// Turns the fields of a JSON object into an event.
enum EventDecoder {
  enum Name: Int, CaseIterable {
    case state, log, slot, snapshot, send, receive, config, apply, crash, restart, call, `return`, reset, note

    private static let words: [String] = [
      "state", "log", "slot", "snapshot", "send", "receive", "config", "apply", "crash", "restart", "call", "return", "reset", "note",
    ]

    var word: String { Self.words[rawValue] }

    /// Returns the event that a word may be meant as: one that it differs from by one typo, or by its ending.
    static func similar(to word: String) -> Name? {
      let letters: [UInt8] = Array(word.utf8).letters
      let forms: [String: Name] = ["recv": .receive, "rcv": .receive, "applied": .apply, "crashed": .crash, "restarted": .restart]
      return forms[String(decoding: letters, as: UTF8.self)] ?? allCases.first { areOneTypoApart(letters, Array($0.word.utf8)) }
    }

    private static func areOneTypoApart(_ first: [UInt8], _ second: [UInt8]) -> Bool {
      let head: Int = zip(first, second).prefix { $0 == $1 }.count
      let tail: Int = zip(first[head...].reversed(), second[head...].reversed()).prefix { $0 == $1 }.count
      let left: ArraySlice<UInt8> = first[head...].dropLast(tail)
      let right: ArraySlice<UInt8> = second[head...].dropLast(tail)
      return max(left.count, right.count) <= 1 || (left.count == 2 && left.elementsEqual(right.reversed()))
    }

    /// Whether an object with a similar name has the fields of this event, and so is a misspelling rather than an event of the user's own.
    func fits(_ fields: Fields) -> Bool {
      let needed: [[Field]] =
        switch self {
        case .state: [[.role], [.term], [.vote], [.commit]]
        case .log: [[.entries]]
        case .slot, .snapshot, .apply: [[.index]]
        case .send: [[.to]]
        case .receive, .return: [[.id]]
        case .call: [[.id, .op]]
        case .config: [[.voters]]
        case .crash, .restart, .reset: [[]]
        case .note: []
        }
      return needed.contains { $0.allSatisfy { fields.raw($0) != nil } }
    }

    /// The information that is lost if an event of this kind is damaged.
    var loss: ParsedEvent.Loss? {
      switch self {
      case .note: nil
      case .send, .receive, .apply: .message
      case .call, .return: .clientOperation
      case .reset: .anything
      case .state, .log, .slot, .snapshot, .config, .crash, .restart: .nodeState
      }
    }
  }

  private static let names: WordTable<Name> = WordTable(Name.allCases.map { ($0.word, $0) })
  private static let roles: WordTable<TraceRole> = WordTable(TraceRole.allCases.map { ($0.name, $0) })
  private static let deadRoles: [String] = ["dead", "shutdown", "stopped", "killed", "crashed"]
  /// The letters of an `error` field that reports success.
  private static let noErrors: [String] = ["", "ok", "success", "none", "nil", "null", "false", "noerror", "errnone", "errok", "statusok"]

  static func name(in fields: Fields) -> Name? { fields[.event].flatMap { names[$0, in: fields.scanner] } }

  static func event(_ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> ParsedEvent {
    if let error = fields.error { throw error }
    guard let name = name(in: fields) else {
      let word: String = fields.scanner.string(try fields.require(.event, fields[.event]))
      throw LineError("unknown event \(SourceText.excerpt(word)); did you mean \"\(Name.similar(to: word)?.word ?? "note")\"?")
    }
    var event = ParsedEvent(body: try body(name, fields, &symbols), node: symbols.intern(.node, of: fields))
    if name != .call && name != .return && name != .reset && name != .note { _ = try fields.require(.node, event.node) }
    event.time = microseconds(fields, .time, unit: 1000)
    // An incarnation identifies one lifetime of a node, from start to crash. If the trace gives it as text, use the text's symbol number.
    // Symbols are numbered in order of first appearance, so later incarnations get higher numbers.
    if let span = fields[.incarnation] {
      event.incarnation = fields.scanner.integer(span).flatMap { Int(exactly: $0) } ?? Int(symbols.intern(span, in: fields.scanner).number)
    }
    return event
  }

  static func microseconds(_ fields: Fields, _ field: Field, unit: Double) -> Int64? {
    guard let span = fields[field], let time = fields.scanner.double(span), abs(time * unit) < 0x1p61 else {
      return nil
    }
    return Int64(time * unit)
  }

  private static func body(_ name: Name, _ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> ParsedEvent.Body {
    switch name {
    case .state:
      if let span = roleSpan(fields), roles[span, in: fields.scanner] == nil,
        deadRoles.contains(where: fields.scanner.text(span).letters.includes)
      {
        return .crash
      }
      let vote: Symbol?? = fields.raw(.vote).map { _ in symbols.intern(.vote, of: fields) }
      return .state(StateReport(role: try role(fields), term: try fields.number(.term), vote: vote, commit: try fields.number(.commit)))
    case .log:
      var entries: [TraceEntry] = []
      for span in try fields.list(.entries) {
        guard span.kind == .object else { throw LineError("each entry must be an object with \"term\" and an optional \"value\"") }
        let entry = Fields(fields.scanner, at: span.start)
        let value: Symbol? = self.value(entry, &symbols)
        let contentID: Symbol? = symbols.intern(.contentID, of: entry)
        entries.append(TraceEntry(term: try entry.number(.term), value: value, contentID: contentID))
      }
      _ = try fields.require(.entries, fields.raw(.entries))
      // A log that begins with a placeholder at index 0 has its real entries in the right places.
      if try fields.number(.from) == 0, let first = entries.first, first.term == 0 { return .log(from: 1, Array(entries.dropFirst())) }
      return .log(from: try index(.from, fields), entries)
    case .slot: return .slot(index: try index(.index, fields), value: symbols.intern(.value, of: fields))
    case .snapshot:
      let term: Int? = try fields.number(fields[.lastIncludedTerm] == nil ? .term : .lastIncludedTerm)
      let index: Int = try fields.require(.index, try fields.number(.index))
      // No entry has term 0, so that is a field that was never set.
      return .snapshot(TraceEntry(term: term == 0 && index > 0 ? nil : term), index: index)
    case .send:
      let to: Symbol = try fields.require(.to, symbols.intern(.to, of: fields))
      let id: Symbol? = symbols.intern(.id, of: fields)
      return .send(SendReport(id: id, to: to, type: symbols.intern(.type, of: fields), details: try details(fields, &symbols)))
    case .receive: return .receive(id: try fields.require(.id, symbols.intern(.id, of: fields)))
    case .config:
      _ = try fields.require(.voters, fields.raw(.voters))
      let voters: [Symbol] = try fields.list(.voters).map { symbols.intern($0, in: fields.scanner) }
      return .config(Membership(voters: voters, outgoing: try fields.list(.outgoing).map { symbols.intern($0, in: fields.scanner) }))
    case .apply:
      if fields.flag(.snapshot) == true { return .applySnapshot(index: try fields.require(.index, try fields.number(.index))) }
      // Some programs apply the placeholder at index 0.
      if try fields.number(.index) == 0, fields.raw(.value)?.kind == .null { return .note(nil) }
      return .apply(index: try index(.index, fields), value: value(fields, &symbols))
    case .crash: return .crash
    case .restart: return .restart
    case .call: return .call(try client(fields, &symbols))
    case .return: return .return(try client(fields, &symbols))
    case .reset: return .reset(nil)
    case .note: return .note(symbols.intern(.text, of: fields))
    }
  }

  private static func index(_ field: Field, _ fields: Fields) throws(LineError) -> Int {
    let index: Int = try fields.require(field, try fields.number(field))
    guard index > 0 else { throw LineError("\"\(field.key)\" is below 1, so \(PrintingMistakes.indexesFromZero)", isIndexBelowOne: true) }
    return index
  }

  private static func value(_ fields: Fields, _ symbols: inout SymbolTable) -> Symbol? {
    symbols.intern(fields.raw(.value) == nil ? .command : .value, of: fields)
  }

  private static func roleSpan(_ fields: Fields) -> JSONSpan? { fields[.role] ?? fields[.state].flatMap { $0.kind == .object ? nil : $0 } }

  /// Parses a role, which may be decorated as in `Role.LEADER` and `StateLeader`.
  static func role(_ fields: Fields) throws(LineError) -> TraceRole? {
    guard let span = roleSpan(fields), span.start < span.end else { return nil }
    if let role = roles[span, in: fields.scanner] { return role }
    let word: String = fields.scanner.string(span)
    let letters: [UInt8] = fields.scanner.text(span).letters
    if letters.includes("precandidate") { return .preCandidate }
    let named: [TraceRole] = TraceRole.allCases.filter { letters.includes($0.name) }
    if named.count == 1 && !letters.includes("not") && !letters.includes("non") { return named[0] }
    if letters.isEmpty {
      throw LineError("the role is the number \(SourceText.excerpt(word)); print its name instead: follower, candidate or leader")
    }
    throw LineError("unknown role \(SourceText.excerpt(word)); \(Keyword.hint(for: word, in: TraceRole.allCases.map { $0.name }))")
  }

  /// Decodes the optional fields of a `send` event. A traced program may add fields of its own, so a number with an unexpected type is
  /// ignored.
  private static func details(_ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> SendReport.Details {
    var details = SendReport.Details()
    // Treat term 0 as unknown: no message is sent in it, and Go prints 0 for an unset field.
    details.term = (try? fields.number(.term)).flatMap { $0 == 0 ? nil : $0 }
    details.prevIndex = try? fields.number(.prevIndex)
    details.prevTerm = try? fields.number(.prevTerm)
    details.lastIndex = try? fields.number(.lastIndex)
    details.lastTerm = try? fields.number(.lastTerm)
    details.commit = try? fields.number(.commit)
    if fields.raw(.entries) != nil { details.entryCount = (try? fields.number(.entries)) ?? (try? fields.list(.entries))?.count }
    details.granted = fields.flag(.granted)
    details.success = fields.flag(.success)
    if details.granted == nil && fields[.granted] != nil { throw LineError("\"granted\" must be true or false") }
    if details.success == nil && fields[.success] != nil { throw LineError("\"success\" must be true or false") }
    details.replyTo = symbols.intern(.replyTo, of: fields)
    details.acknowledgesNothing = (try? fields.number(.index)) == 0
    details.isPreVote = fields.flag(.preVote) == true || fields.flag(.isPreVote) == true
    return details
  }

  private static func client(_ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> ClientReport {
    let error: [UInt8] = fields[.error].map(fields.scanner.text) ?? []
    let isErrorCode: Bool = error.contains { $0 &- 0x31 < 9 || $0 >= 0x80 }
    let hasError: Bool = isErrorCode || !noErrors.contains(String(decoding: error.letters, as: UTF8.self))
    return ClientReport(
      id: try fields.require(.id, symbols.intern(.id, of: fields)), client: symbols.intern(.client, of: fields),
      operation: symbols.intern(.op, of: fields), key: symbols.intern(.key, of: fields),
      value: fields.raw(.value).map { _ in symbols.intern(.value, of: fields) },
      hasError: hasError, isNotOK: fields.flag(.ok) == false || fields.flag(.success) == false,
      isKeyMissing: ["nokey", "nosuchkey", "keynotfound"].contains(where: error.letters.includes))
  }
}
