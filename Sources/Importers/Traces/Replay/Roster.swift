/// The nodes of a run and the kinds of information that the trace has for each.
struct Roster {
  private(set) var numbers: [Symbol: Node] = [:]
  private(set) var names: [String] = []
  private(set) var reported: [Reported] = []
  private(set) var eventCounts: [Int] = []
  /// For each node, whether its first `log` event starts at index 1, which implies that its log was empty until then. That does
  /// not follow if the node has restarted first, or if the beginning of the run is missing.
  private(set) var startsEmpty: [Bool] = []
  /// The trace positions of the crashes that are followed by a `restart` event.
  private(set) var crashesWithRestart: Set<Int> = []

  private struct Survey {
    var reported: Reported = []
    var eventCount: Int = 0
    var startsEmpty: Bool = false
    var hasRestarted: Bool = false
    var crashes: [Int] = []
  }

  /// Scans a run to find its nodes. Throws if there are too many.
  init(_ events: RunEvents) throws(TraceError) {
    let symbols: SymbolTable = events.source.symbols
    var surveys: [Symbol: Survey] = [:]
    var named: Set<Symbol> = []
    var votes: Set<Symbol> = []
    for position in events.indices {
      let event: ParsedEvent = events[position]
      guard let node = event.node else { continue }
      switch event.body {
      case .note, .reset, .gap, .call, .return: continue
      case .state(let report): if let vote = report.vote ?? nil { votes.insert(vote) }
      case .send(let send): named.insert(send.to)
      case .config(let membership): named.formUnion(membership.voters + membership.outgoing)
      case .log(let from, _):
        let hasRestarted: Bool = surveys[node]?.hasRestarted ?? false
        if surveys[node]?.reported.contains(.log) != true { surveys[node, default: Survey()].startsEmpty = from == 1 && !hasRestarted }
      case .crash: surveys[node, default: Survey()].crashes.append(position)
      case .restart:
        crashesWithRestart.formUnion(surveys[node]?.crashes ?? [])
        surveys[node]?.crashes = []
        surveys[node]?.hasRestarted = true
      default: break
      }
      surveys[node, default: Survey()].eventCount += 1
      surveys[node]?.reported.formUnion(Self.reported(by: event))
    }
    named.formUnion(surveys.keys)
    named.formUnion(votes.filter { !Self.meansNoVote(symbols[$0]) })
    guard named.count <= TraceLimits.nodes else {
      let file: String = events.source.files[Int(events[0].line.file)]
      throw TraceError("\(file): the run names \(named.count) nodes, but the limit is \(TraceLimits.nodes)")
    }
    // Sort by length first, so that node 10 follows node 9.
    let sorted: [Symbol] = named.sorted { left, right in
      let first: ArraySlice<UInt8> = symbols.bytes(of: left)
      let second: ArraySlice<UInt8> = symbols.bytes(of: right)
      return first.count != second.count ? first.count < second.count : first.lexicographicallyPrecedes(second)
    }
    let lacksBeginning: Bool = Self.lacksBeginning(events)
    for symbol in sorted {
      let survey: Survey = surveys[symbol] ?? Survey()
      numbers[symbol] = Node(names.count)
      names.append(symbols[symbol])
      reported.append(survey.reported)
      eventCounts.append(survey.eventCount)
      startsEmpty.append(survey.startsEmpty && !lacksBeginning)
    }
  }

  /// Whether the first events speak of entries that no `log` event has shown, as in the last lines of a longer file.
  private static func lacksBeginning(_ events: RunEvents) -> Bool {
    for event in events {
      switch event.body {
      case .log(let from, _): return from > 1
      case .state(let report): if let commit = report.commit { return commit > 0 }
      case .send(let send): if let index = send.details.prevIndex ?? send.details.lastIndex { return index > 0 }
      default: break
      }
    }
    return false
  }

  /// Whether the text stands for "no vote". Call it only if the text is not the name of a node.
  private static func meansNoVote(_ text: String) -> Bool {
    ["", "0", "none", "null", "nil", "false"].contains(text.lowercased()) || (Int64(text) ?? 0) < 0
  }

  private static func reported(by event: ParsedEvent) -> Reported {
    var reported: Reported = event.incarnation == nil ? [] : .restart
    switch event.body {
    case .state(let report):
      if let role = report.role {
        reported.insert(role == .learner ? [.role, .learner] : role == .preCandidate ? [.role, .preCandidate] : .role)
      }
      if report.term != nil { reported.insert(.term) }
      if report.vote != nil { reported.insert(.vote) }
      if report.commit != nil { reported.insert(.commit) }
    case .log(_, let entries): reported.insert(entries.first?.term == nil ? .log : [.log, .entryTerms])
    case .slot: reported.insert(.slot)
    case .snapshot: reported.insert(.snapshot)
    case .send: reported.insert(.send)
    case .receive: reported.insert(.receive)
    case .config: reported.insert(.config)
    case .apply(_, let value): if value != nil { reported.insert(.appliedValues) }
    case .crash, .restart: reported.insert(.restart)
    case .applySnapshot, .call, .return, .note, .reset, .gap: break
    }
    return reported
  }
}
