import TextFormats

/// Turns the fields of a JSON object into an event.
enum EventDecoder {
  enum Name: String, CaseIterable {
    case state, log, slot, snapshot, send, receive, config, apply, crash, restart, call, `return`, reset, note

    /// The information that is lost if an event of this kind is damaged.
    var loss: TraceEvent.Loss? {
      switch self {
      case .note, .apply: nil
      case .send, .receive: .message
      case .call, .return: .clientOperation
      case .reset: .anything
      case .state, .log, .slot, .snapshot, .config, .crash, .restart: .nodeState
      }
    }
  }

  private static let names: WordTable<Name> = WordTable(Name.allCases.map { ($0.rawValue, $0) })
  static let roles: WordTable<TraceRole> = WordTable(TraceRole.allCases.flatMap { [($0.rawValue, $0), ("State" + $0.rawValue, $0)] })

  static func name(in fields: Fields) -> Name? { fields[.event].flatMap { names[$0, in: fields.scanner] } }

  static func event(_ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> TraceEvent {
    if let error = fields.error { throw error }
    guard let name = name(in: fields) else {
      let word: String = fields.scanner.string(try fields.require(.event, fields[.event]))
      throw LineError("unknown event \(SourceText.excerpt(word)); \(Keyword.hint(for: word, in: Name.allCases.map { $0.rawValue }))")
    }
    var event: TraceEvent = TraceEvent(body: try body(name, fields, &symbols), node: symbols.intern(.node, of: fields))
    if name != .call && name != .return && name != .reset && name != .note { _ = try fields.require(.node, event.node) }
    event.time = microseconds(fields, .time, unit: 1000)
    // An incarnation identifies one lifetime of a node, from start to crash. If the trace gives it as text, use the text's symbol number.
    // Symbols are numbered in order of first appearance, so later incarnations get higher numbers.
    if let span = fields[.incarnation] {
      event.incarnation = fields.scanner.integer(span) ?? Int(symbols.intern(span, in: fields.scanner).number)
    }
    return event
  }

  static func microseconds(_ fields: Fields, _ field: Field, unit: Double) -> Int? {
    guard let span = fields[field], let time = fields.scanner.double(span), abs(time * unit) < Double(TraceLimits.number) else {
      return nil
    }
    return Int(time * unit)
  }

  private static func body(_ name: Name, _ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> TraceEvent.Body {
    switch name {
    case .state:
      let vote: Symbol?? = fields.raw(.vote).map { _ in symbols.intern(.vote, of: fields) }
      return .state(StateReport(role: try role(fields), term: try fields.number(.term), vote: vote, commit: try fields.number(.commit)))
    case .log:
      var entries: [TraceEntry] = []
      for span in try fields.list(.entries) {
        guard span.kind == .object else { throw LineError("each entry must be an object with \"term\" and an optional \"value\"") }
        let entry: Fields = Fields(fields.scanner, at: span.start)
        let (value, contentID): (Symbol?, Symbol?) = (symbols.intern(.value, of: entry), symbols.intern(.contentID, of: entry))
        entries.append(TraceEntry(term: try entry.number(.term), value: value, contentID: contentID))
      }
      _ = try fields.require(.entries, fields.raw(.entries))
      return .log(from: try index(.from, fields), entries)
    case .slot: return .slot(index: try index(.index, fields), value: symbols.intern(.value, of: fields))
    case .snapshot:
      return .snapshot(TraceEntry(term: try fields.number(.term)), index: try fields.require(.index, try fields.number(.index)))
    case .send:
      let to: Symbol = try fields.require(.to, symbols.intern(.to, of: fields))
      let id: Symbol? = symbols.intern(.id, of: fields)
      return .send(SendReport(id: id, to: to, type: symbols.intern(.type, of: fields), details: details(fields)))
    case .receive: return .receive(id: try fields.require(.id, symbols.intern(.id, of: fields)))
    case .config:
      _ = try fields.require(.voters, fields.raw(.voters))
      let voters: [Symbol] = try fields.list(.voters).map { symbols.intern($0, in: fields.scanner) }
      return .config(Membership(voters: voters, outgoing: try fields.list(.outgoing).map { symbols.intern($0, in: fields.scanner) }))
    case .apply: return .apply(index: try index(.index, fields), value: symbols.intern(.value, of: fields))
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
    guard index > 0 else { throw LineError("\"\(field)\" must be at least 1, because log indexes begin at 1") }
    return index
  }

  static func role(_ fields: Fields) throws(LineError) -> TraceRole? {
    guard let span = fields[.role], span.start < span.end else { return nil }
    if let role = roles[span, in: fields.scanner] { return role }
    let word: String = fields.scanner.string(span)
    throw LineError("unknown role \(SourceText.excerpt(word)); \(Keyword.hint(for: word, in: TraceRole.allCases.map { $0.rawValue }))")
  }

  /// Decodes the optional fields of a `send` event. A traced program may add fields of its own, so a field with an unexpected type is
  /// ignored.
  private static func details(_ fields: Fields) -> SendReport.Details {
    var details: SendReport.Details = SendReport.Details()
    // Treat term 0 as unknown: no message is sent in it, and Go prints 0 for an unset field.
    details.term = (try? fields.number(.term)).flatMap { $0 == 0 ? nil : $0 }
    (details.prevIndex, details.prevTerm) = (try? fields.number(.prevIndex), try? fields.number(.prevTerm))
    (details.lastIndex, details.lastTerm) = (try? fields.number(.lastIndex), try? fields.number(.lastTerm))
    details.commit = try? fields.number(.commit)
    if fields.raw(.entries) != nil { details.entryCount = (try? fields.number(.entries)) ?? (try? fields.list(.entries))?.count }
    (details.granted, details.success) = (fields.flag(.granted), fields.flag(.success))
    details.isPreVote = fields.flag(.preVote) == true || fields.flag(.isPreVote) == true
    return details
  }

  private static func client(_ fields: Fields, _ symbols: inout SymbolTable) throws(LineError) -> ClientReport {
    let hasError: Bool = fields[.error].map { $0.kind != .false && $0.start < $0.end } ?? false
    return ClientReport(
      id: try fields.require(.id, symbols.intern(.id, of: fields)), client: symbols.intern(.client, of: fields),
      operation: symbols.intern(.op, of: fields), key: symbols.intern(.key, of: fields),
      value: fields.raw(.value).map { _ in symbols.intern(.value, of: fields) },
      hasFailed: hasError || fields.flag(.ok) == false || fields.flag(.success) == false)
  }
}
