import ClusterView
import HistoryChecker

/// The client operations of a run, and whether they are linearizable.
struct ClientCalls: Sendable {
  private struct Call: Sendable {
    var report: ClientReport
    let start: Int
    var end: Int?
    /// The value that a get returned: nil if unknown, or `.some(nil)` if the key did not exist.
    var result: Symbol??
    /// For a get, a return that says `"ok": false` but names no error, and the value that it would have read.
    var doubtfulReturn: (position: Int, value: Symbol?)?
  }

  private var calls: [Call] = []
  private var culprits: Set<Int> = []
  /// The reason why linearizability was not checked for some or all keys, or nil if it was fully checked.
  private(set) var skipReason: String?

  init(_ replay: Replay, _ findings: inout Findings) {
    let isWhole: Bool = pair(replay)
    guard !calls.isEmpty else {
      skipReason = "needs call, return"
      return
    }
    func allEvents(_ condition: (ParsedEvent) -> Bool) -> Bool {
      calls.allSatisfy { condition(replay.events[$0.start]) && condition(replay.events[$0.end ?? $0.start]) }
    }
    let file: Int32 = replay.events[calls[0].start].line.file
    let isOneFile: Bool = !replay.events.spansFiles || allEvents { $0.line.file == file }
    if !isWhole {
      skipReason = "a call is missing, or its line is damaged"
    } else if !isOneFile && !allEvents({ $0.time != nil }) {
      skipReason = "needs the calls and returns of all clients in one file, or a timestamp on each of them"
    } else {
      // If the calls come from several files, report a non-linearizable history only as a warning, because the processes' clocks may
      // disagree.
      check(replay, certainty: isOneFile ? .violation : .warning, &findings)
      if culprits.isEmpty { checkDoubtfulReturns(replay, &findings) }
    }
  }

  /// Warns if the history is linearizable only because gets with `"ok": false` count as failed.
  private func checkDoubtfulReturns(_ replay: Replay, _ findings: inout Findings) {
    let doubtful = calls.indices.filter { calls[$0].end == nil && calls[$0].doubtfulReturn != nil }
    if doubtful.isEmpty { return }
    var answered = self
    for number in doubtful {
      answered.calls[number].end = calls[number].doubtfulReturn?.position
      answered.calls[number].result = .some(calls[number].doubtfulReturn?.value)
    }
    let remark =
      " This takes a get that returns \"ok\": false as answered. If it failed, print an \"error\"; if the key was missing, leave out \"ok\"."
    answered.check(replay, certainty: .warning, remark: remark, &findings)
  }

  /// Pairs each `call` event with its `return` event. Returns false if a call is missing from the trace.
  private mutating func pair(_ replay: Replay) -> Bool {
    var open: [Symbol: [Int]] = [:]
    var isWhole: Bool = true
    var answered: Set<Symbol> = []
    for position in replay.events.indices {
      switch replay.events[position].body {
      case .call(let report):
        // A call that repeats an unanswered request with the same ID is a retry, not a new operation.
        let isRetry: Bool = open[report.id]?.suffix(64).contains { calls[$0].report.isSameRequest(as: report) } ?? false
        if isRetry { continue }
        open[report.id, default: []].append(calls.count)
        calls.append(Call(report: report, start: position))
      case .return(let report):
        let waiting: [Int] = (open[report.id] ?? []).suffix(64).filter {
          report.client == nil || calls[$0].report.client ?? report.client == report.client
        }
        guard let number = waiting.last, report.client != nil || waiting.count == 1 else {
          if waiting.isEmpty && !answered.contains(report.id) { isWhole = false }
          continue
        }
        let isGet = Self.kind(of: calls[number], replay.events.source.symbols) == .get
        if isGet && report.isNotOK && !report.hasError { calls[number].doubtfulReturn = (position, report.value ?? nil) }
        let isMiss = isGet && report.isKeyMissing
        guard !report.hasFailed || isMiss else { continue }
        calls[number].end = position
        calls[number].result = isMiss ? .some(nil) : report.value
        answered.insert(report.id)
        open[report.id]?.removeAll { $0 == number }
        if open[report.id]?.isEmpty == true { open[report.id] = nil }
      case .gap(.clientOperation), .gap(.anything): isWhole = false
      default: break
      }
    }
    return isWhole
  }

  private mutating func check(_ replay: Replay, certainty: Finding.Certainty, remark: String = "", _ findings: inout Findings) {
    let symbols: SymbolTable = replay.events.source.symbols
    var histories: [Int32: [KeyOperation]] = [:]
    var unknown: Set<Int32> = []
    var kinds: [Symbol?: KeyOperation.Kind] = [:]
    for (number, call) in calls.enumerated() {
      let key: Int32 = call.report.key?.number ?? -1
      if kinds[call.report.operation] == nil { kinds[call.report.operation] = Self.kind(of: call, symbols) }
      let kind: KeyOperation.Kind? = kinds[call.report.operation]
      guard let kind, let value = kind == .get ? call.result : call.report.value, kind != .get || call.end != nil else {
        // A get without a result can be ignored. A write of an unknown value could explain any result of a get, so the key that was written
        // cannot be checked for linearizability.
        if kind != .get { unknown.insert(key) }
        continue
      }
      histories[key, default: []].append(
        KeyOperation(number: number, kind: kind, value: value.map(symbols.bytes) ?? [], start: call.start, end: call.end))
    }
    let check = HistoryCheck(histories.keys.sorted().compactMap { unknown.contains($0) ? nil : histories[$0] })
    let earliest: [KeyOperation] = check.culprits
    let unchecked: Int = unknown.count { histories[$0] != nil }
    if unchecked > 0 { skipReason = "keys with an operation other than get, put and append, or a write without a value: \(unchecked)" }
    skipReason = check.skipReason ?? skipReason
    if histories.isEmpty { skipReason = "needs get, put or append with a value" }
    guard let last = earliest.filter({ $0.kind == .get }).compactMap({ $0.end }).max() else { return }
    culprits = Set(earliest.map { $0.number })
    findings.add(.linearizable, certainty, at: Int32(last), node: nil) {
      let shown: [String] = earliest.suffix(8).map { (operation: KeyOperation) -> String in
        let call: Call = calls[operation.number]
        let end: String = call.end.map { "returned at \(replay.place(Int32($0)))" } ?? "no return"
        return "\(Self.text(of: call, replay)) (called at \(replay.place(Int32(call.start))), \(end))"
      }
      let more: String = earliest.count > shown.count ? "\(earliest.count - shown.count) earlier ones; " : ""
      return "These client operations cannot be linearized: \(more)\(shown.joined(separator: "; ")).\(remark)"
    }
  }

  private static func kind(of call: Call, _ symbols: SymbolTable) -> KeyOperation.Kind? {
    call.report.operation.flatMap { KeyOperation.Kind(rawValue: symbols[$0].lowercased()) }
  }

  private static func text(of call: Call, _ replay: Replay) -> String {
    let name: String = [call.report.operation.map(replay.text) ?? "call", call.report.key.map(replay.text)].compactMap { $0 }.joined(
      separator: " ")
    func text(_ value: Symbol?) -> String { value.map(replay.text).flatMap { $0.isEmpty ? nil : $0 } ?? "nothing" }
    switch kind(of: call, replay.events.source.symbols) {
    case .get: return name + (call.result.map { "→" + text($0) } ?? "")
    case .put: return name + (call.report.value.map { "=" + text($0) } ?? "")
    case .append: return name + (call.report.value.map { "+=" + text($0) } ?? "")
    case nil: return name + (call.report.value.map { " " + text($0) } ?? "")
    }
  }

  /// Returns the operations for display, using event numbers as times. The caller adds markers for crashes, restarts and elections.
  func view(_ replay: Replay) -> ClientHistoryView {
    var view = ClientHistoryView()
    view.verdict =
      calls.isEmpty ? "The run has no call events." : HistoryCheck.verdict(culpritCount: culprits.count, skipReason: skipReason)
    for (number, call) in calls.enumerated() {
      var operation = ClientHistoryView.Operation(
        client: call.report.client.map(replay.text) ?? "?", text: Self.text(of: call, replay), start: call.start + 1,
        end: call.end.map { $0 + 1 })
      operation.isCulprit = culprits.contains(number)
      view.operations.append(operation)
    }
    return view
  }
}

extension ClientReport {
  fileprivate func isSameRequest(as other: ClientReport) -> Bool {
    client == other.client && operation == other.operation && key == other.key && value == other.value
  }
}
