import TextFormats

/// Watches for mistakes in the way a program prints its events. They would make a verdict worthless.
struct PrintingMistakes: Sendable {
  private struct Count: Sendable {
    var valid: Int = 0
    var damaged: Int = 0
    var firstProblem: String?
  }

  private static let sampleCount: Int = 12

  static let indexesFromZero: String = "the log indexes seem to begin at 0; print them from 1, with 0 for an empty log"

  /// The first sign that the trace numbers its log wrongly, as `file:line: cause`. No finding can be trusted then.
  private(set) var numbering: String?
  /// The first line that is valid JSON but not a valid event. Its print statement is wrong, so more is missing than this line.
  private var invalid: String?
  /// The lines of each kind of event. The last element counts damaged lines of unknown kind.
  private var counts: [Count] = Array(repeating: Count(), count: EventDecoder.Name.allCases.count + 1)
  private var hasSeen: (commit: Bool, prevIndex: Bool, stateField: Bool, result: Bool) = (false, false, false, false)
  private var longestLog: Int = 0
  private var hasSeenEmptyLog: Bool = false
  /// Whether a real entry has been printed at index 1. One of term 0 is then the traced program's own bug.
  private var hasSeenFirstEntry: Bool = false
  /// Mistakes that a later line can disprove.
  private var emptyState: String?
  private var failedReturn: (problem: String, count: Int)?

  /// For each field that no `state` event has had yet, a key that seems meant as it.
  private var misnamed: [Field: String] = [:]
  private var stateFields: Set<Field> = []
  /// The first few events other than `state`, which a program may repeat on purpose.
  private var sample: [[UInt8]] = []

  private mutating func add(_ problem: String) { numbering = numbering ?? problem }

  mutating func addDamaged(_ name: EventDecoder.Name?, _ error: LineError, at place: String) {
    let problem: String = "\(place): \(error.cause)"
    // An index of 0 after valid ones is the traced program's own bug.
    if error.isIndexBelowOne && (name == .log || counts[name?.rawValue ?? 0].valid == 0) { add(problem) }
    if !error.isGarbled { invalid = invalid ?? problem }
    let kind: Int = name?.rawValue ?? counts.count - 1
    counts[kind].damaged += 1
    counts[kind].firstProblem = counts[kind].firstProblem ?? problem
  }

  mutating func inspect(_ event: ParsedEvent, _ name: EventDecoder.Name, _ fields: Fields, place: () -> String) {
    counts[name.rawValue].valid += 1
    if name != .state && name != .note && sample.count < Self.sampleCount { checkDoubled(fields, place) }
    // Only the first value gives the numbering away. A later -1 is the traced program's own bug.
    func checkFirst(_ field: Field, _ isSeen: inout Bool) -> String? {
      guard !isSeen, let span = fields[field], let value = fields.scanner.integer(span) else { return nil }
      isSeen = true
      return value < 0 ? "\(place()): \"\(field.key)\" is \(value), so \(Self.indexesFromZero)" : nil
    }
    switch event.body {
    case .state(let report):
      if let problem = checkFirst(.commit, &hasSeen.commit) { add(problem) }
      checkKeys(of: report, fields, place)
      if report != StateReport() { hasSeen.stateField = true }
      if !hasSeen.stateField && emptyState == nil { emptyState = "\(place()): no state event has a role, term, vote or commit" }
    case .send(let send):
      guard send.details.entryCount ?? 0 > 0, let problem = checkFirst(.prevIndex, &hasSeen.prevIndex) else { return }
      // A leader that sends more entries than any log has is sending its placeholder, which is its own bug.
      if longestLog == 0 || send.details.entryCount ?? 0 <= longestLog { add(problem) }
    case .log(let from, let entries):
      longestLog = max(longestLog, from + entries.count - 1)
      if from == 1 && entries.isEmpty { hasSeenEmptyLog = true }
      if from == 1 && entries.first?.term ?? 0 > 0 { hasSeenFirstEntry = true }
      guard !hasSeenFirstEntry else { return }
      // A node that appends a command before any election really has an entry of term 0.
      guard from == 1, let first = entries.first, first.term == 0, !hasSeenEmptyLog || first.value == nil else { return }
      add("\(place()): entry 1 has term 0, so it seems to be a placeholder; leave it out, and print the first real entry at index 1")
    case .return(let report):
      if !report.hasFailed || fields[.error]?.kind != .string { hasSeen.result = true }
      guard !hasSeen.result, let error = fields[.error] else { return }
      let problem: String = "\(place()): every return has an error, such as \"\(fields.scanner.string(error).prefix(40))\""
      failedReturn = (failedReturn?.problem ?? problem + "; leave \"error\" out of a successful one", (failedReturn?.count ?? 0) + 1)
    default: break
    }
  }

  /// Finds a program that prints every event twice, as a logger with two handlers does.
  private mutating func checkDoubled(_ fields: Fields, _ place: () -> String) {
    sample.append(Array(fields.scanner.slice(fields.start, fields.end)))
    guard sample.count == Self.sampleCount, Set(sample).count > 2,
      stride(from: 0, to: sample.count, by: 2).allSatisfy({ sample[$0] == sample[$0 + 1] })
    else { return }
    add("\(place()): every event seems to be printed twice, as by a logger with two handlers; print each once")
  }

  /// Looks for a field of `state` under a name that the format does not have, such as `cur_term`.
  private mutating func checkKeys(of report: StateReport, _ fields: Fields, _ place: () -> String) {
    guard stateFields.count < 4 else { return }
    if report.role != nil { stateFields.insert(.role) }
    if report.term != nil { stateFields.insert(.term) }
    if report.vote != nil { stateFields.insert(.vote) }
    if report.commit != nil { stateFields.insert(.commit) }
    guard counts[EventDecoder.Name.state.rawValue].valid <= Self.sampleCount else { return }
    let scanner: JSONScanner = fields.scanner
    for case (let key?, let value) in scanner.children(of: JSONSpan(kind: .object, start: fields.start, end: fields.end)) {
      let letters: [UInt8] = scanner.text(key).letters
      let isNumber: Bool = value.kind == .number
      guard !["last", "prev", "log", "snap", "old", "time"].contains(where: letters.includes) else { continue }
      var meant: Field?
      if isNumber && letters.includes("term") { meant = .term }
      if isNumber && letters.includes("commit") { meant = .commit }
      if letters.includes("votedf") || letters.includes("votedto") || letters.includes("myvote") { meant = .vote }
      if value.kind == .string && scanner.text(value).letters.elementsEqual("follower".utf8) { meant = .role }
      guard let meant, misnamed[meant] == nil, !stateFields.contains(meant) else { continue }
      misnamed[meant] = "\(place()): no state event has \"\(meant.key)\"; print \"\(scanner.string(key).prefix(40))\" under that name"
    }
  }

  /// Why a complete trace cannot pass: too much of it could not be read. Violations in the rest are still certain.
  var unchecked: String? {
    if let invalid { return invalid }
    let total: Int = counts.reduce(0) { $0 + $1.valid }
    // Threads may garble a few lines. More than that means that a print statement is wrong.
    for (kind, count) in counts.enumerated() {
      let valid: Int = kind == counts.count - 1 ? total : count.valid
      guard let problem = count.firstProblem, valid == 0 || (count.damaged > 1 && count.damaged * 10 > valid) else { continue }
      return problem + (count.damaged > 1 ? "; \(count.damaged) such lines are damaged, too many to check the rest" : "")
    }
    if !hasSeen.stateField, let emptyState { return emptyState }
    for field in [Field.term, .role, .commit, .vote] where !stateFields.contains(field) {
      if let problem = misnamed[field] { return problem }
    }
    return hasSeen.result || failedReturn?.count ?? 0 < 2 ? nil : failedReturn?.problem
  }
}
