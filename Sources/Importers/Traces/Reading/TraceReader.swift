import Raft
import TextFormats

/// Reads the events of one or more files, incrementally. It performs no I/O.
package struct TraceReader: Sendable {
  private static let marker: [UInt8] = Array("@raft".utf8)
  private static let problemCountMax: Int = 20

  /// Error messages for the first few damaged lines, each formatted as `file:line: cause`.
  package private(set) var problems: [String] = []
  package private(set) var damagedCount: Int = 0
  /// The number of valid events, not counting notes and resets.
  package private(set) var eventCount: Int = 0
  /// For each file that ends in the middle of an event, the location of its last line as `file:line`.
  package private(set) var cutOffLines: [String] = []
  /// A warning for each kind of event that is not part of the format, and for a marker without an event. Such lines are kept as notes.
  package private(set) var unknownEvents: [String] = []
  /// For each unknown kind of event, the known one that it resembles.
  private var similarNames: [Symbol: EventDecoder.Name?] = [:]
  private(set) var source: ParsedTrace
  private var splitters: [LineSplitter]
  private var records: [OutputRecords]
  private(set) var mistakes = PrintingMistakes()
  private(set) var resetPerNode = ResetPerNode()
  /// The error for the first event that is in another encoding than the start of its file.
  private(set) var encodingProblem: String?
  private var byteCount: Int = 0
  private var etcd = EtcdDecoder()
  private var line = SourceLine()
  /// Whether the current line is the last in its file and has no trailing newline.
  private var isUnterminated: Bool = false

  /// Creates a reader for files with the given names, which are only used in messages.
  package init(files: [String]) {
    source = ParsedTrace(files: files)
    splitters = files.map { _ in LineSplitter() }
    records = files.map { _ in OutputRecords() }
  }

  /// Reads the next bytes of a file.
  ///
  /// - Throws: If the input exceeds a limit, or is compressed.
  package mutating func read(_ bytes: [UInt8], file: Int = 0) throws(TraceError) {
    byteCount += bytes.count
    guard byteCount <= TraceLimits.totalBytes else { throw tooLarge("\(TraceLimits.totalBytes >> 20) MiB", file: file) }
    var splitter = LineSplitter()
    swap(&splitter, &splitters[file])
    splitter.split(bytes) { take($0, file: file, number: $1) }
    splitters[file] = splitter
    if let archive = splitter.archive { throw TraceError("\(source.files[file]): the file \(archive)") }
    guard source.events.count <= TraceLimits.events else { throw tooLarge("\(TraceLimits.events / 1_000_000) million events", file: file) }
  }

  /// Reads a file's last line if it has no line break. Call it once, when no more bytes can arrive.
  package mutating func finish(file: Int = 0) {
    let rest: [UInt8] = splitters[file].pending
    let number: Int = splitters[file].number
    splitters[file] = LineSplitter()
    isUnterminated = true
    rest.withUnsafeBytes { take($0, file: file, number: number) }
    if let last = records[file].pending { last.bytes.withUnsafeBytes { take($0, file: file, number: last.number, isUnwrapped: true) } }
    records[file] = OutputRecords()
    isUnterminated = false
  }

  private func tooLarge(_ limit: String, file: Int) -> TraceError {
    TraceError("\(source.files[file]): the input exceeds the limit of \(limit); split it, or trace a shorter run")
  }

  private mutating func take(_ bytes: UnsafeRawBufferPointer, file: Int, number: Int, isUnwrapped: Bool = false) {
    let scanner = JSONScanner(bytes: bytes)
    let first: Int = scanner.skippingSpace(0)
    guard first < bytes.count, source.events.count <= TraceLimits.events else { return }
    let marked: Int? = Self.eventStart(in: scanner, from: 0)
    // An object without a marker may follow a prefix from a logger, CI or a container.
    let bare: Int? =
      scanner[first] == UInt8(ascii: "{") ? first : bytes.firstObject(before: marked ?? bytes.count)
    if marked == nil, bare == nil, encodingProblem == nil, EncodingChange.hasGarbledEvent(bytes) {
      encodingProblem = "\(source.files[file]):\(number): \(EncodingChange.problem)"
    }
    guard bytes.count <= TraceLimits.lineBytes else {
      line = source.store(scanner.slice(0, 200), file: file, number: number)
      let error = LineError("the line is longer than the limit of \(TraceLimits.lineBytes >> 20) MiB", isGarbled: true)
      return report(error, (marked ?? (bare == first ? first : nil)).map { Fields(scanner, at: $0) })
    }
    let fields: Fields? = bare.map { Fields(scanner, at: $0) }
    if !isUnwrapped, let fields, let lines = records[file].lines(in: fields, number: number) {
      for inner in lines { inner.bytes.withUnsafeBytes { take($0, file: file, number: inner.number, isUnwrapped: true) } }
      return
    }
    line = source.store(bytes, file: file, number: number)
    if let fields, bare == first || (marked == nil && fields.error == nil), takeBareEvent(fields) { return }
    // A test framework may leave its line open, so that an event follows on the same line.
    let isPlainPrefix: Bool = marked.map { !scanner.slice(0, $0).contains(UInt8(ascii: "=")) } ?? false
    let test: TestLine? = isPlainPrefix ? nil : TestLine(scanner, &source.symbols)
    if let test, test.kind == .start {
      add(ParsedEvent(body: .reset(test.name)))
    } else if marked == nil && !takeStrayMarker(scanner) {
      source.testLines[Int32(source.events.count)] = test
      add(ParsedEvent(body: .note(nil)))
    }
    if let marked { takeMarkedEvents(scanner, at: marked) }
  }

  /// Warns of a marker that no JSON object follows. Returns true if the line seems meant as an event, and has been reported as damaged.
  private mutating func takeStrayMarker(_ scanner: JSONScanner) -> Bool {
    guard let start = scanner.bytes.firstPosition(of: Self.marker) else { return false }
    // Skip addresses such as root@raft and @raft-1.
    let end: Int = start + Self.marker.count
    guard !JSONScanner.isWordByte(scanner[end]), start == 0 || !JSONScanner.isWordByte(scanner[start - 1]) else { return false }
    let cause: String = "expected a JSON object after @raft"
    if scanner.bytes[end...].contains(where: { "{[=:".utf8.contains($0) }) {
      report(LineError(cause, isGarbled: true), Fields(JSONScanner(bytes: scanner.slice(0, 0)), at: 0))
      return true
    }
    if unknownEvents.count < Self.problemCountMax {
      unknownEvents.append("\(source.place(of: line)): \(cause); the line is kept as a note")
    }
    return false
  }

  /// Reads a JSON object that has no `@raft` marker. Returns false if the object is not a trace event.
  private mutating func takeBareEvent(_ fields: Fields) -> Bool {
    let scanner: JSONScanner = fields.scanner
    if let record = EtcdDecoder.record(in: fields) {
      do throws(LineError) {
        if let error = fields.error { throw error }
        for var event in try etcd.events(record, &source.symbols) {
          event.time = EventDecoder.microseconds(fields, .ts, unit: 1_000_000)
          add(event)
        }
      } catch { report(error, fields) }
      return true
    }
    let name: EventDecoder.Name? = EventDecoder.name(in: fields)
    let needsNoNode: Bool = name == .reset || name == .call || name == .return
    let isBroken: Bool = fields.error != nil && (name != nil || fields[.node] != nil || fields[.ts] != nil)
    guard isBroken || (name != nil && (fields[.node] != nil || needsNoNode)) else { return false }
    decode(fields)
    if fields.error == nil { takeEvents(scanner, startingAt: Self.adjacentObject(in: scanner, after: fields.end)) }
    return true
  }

  /// The offset of an object that directly follows another, as in a JSON array or when two threads print at once.
  private static func adjacentObject(in scanner: JSONScanner, after end: Int) -> Int? {
    var next: Int = scanner.skippingSpace(end)
    if scanner[next] == UInt8(ascii: ",") { next = scanner.skippingSpace(next + 1) }
    return scanner[next] == UInt8(ascii: "{") ? next : nil
  }

  private mutating func takeMarkedEvents(_ scanner: JSONScanner, at start: Int) {
    // A backslash here means that a logger has wrapped the event in a JSON string, so unescape it first.
    if scanner[scanner.skippingSpace(start + 1)] == 0x5C {
      var position: Int = start - 1
      if let span = try? scanner.string(at: &position) {
        return scanner.text(span).withUnsafeBytes { takeEvents(JSONScanner(bytes: $0), startingAt: 0) }
      }
    }
    takeEvents(scanner, startingAt: start)
  }

  private mutating func takeEvents(_ scanner: JSONScanner, startingAt first: Int?) {
    var next: Int? = first
    var errorCount: Int = 0
    // Limit the number of errors per line, because each failed attempt to parse an event may scan the whole line.
    while let start = next, errorCount < 8 {
      let fields = Fields(scanner, at: start)
      decode(fields)
      if fields.error != nil { errorCount += 1 }
      let end: Int = max(fields.end, start + 1)
      let adjacent: Int? = fields.error == nil ? Self.adjacentObject(in: scanner, after: end) : nil
      next = adjacent.flatMap { Fields(scanner, at: $0)[.event] == nil ? nil : $0 } ?? Self.eventStart(in: scanner, from: end)
    }
  }

  /// Returns the offset of the next JSON object that follows an `@raft` marker.
  static func eventStart(in scanner: JSONScanner, from start: Int) -> Int? {
    var position: Int = start
    while position < scanner.bytes.count {
      if scanner.bytes[position] == 0x40, scanner.bytes[position...].starts(with: marker, by: { $0 | 0x20 == $1 | 0x20 }) {
        var object: Int = position + marker.count
        while true {
          object = scanner.skippingSpace(scanner[object] == UInt8(ascii: ":") ? object + 1 : object)
          guard scanner[object] == 0x1B else { break }
          // Skip a colour code.
          repeat { object += 1 } while object < scanner.bytes.count && scanner[object - 1] != UInt8(ascii: "m")
        }
        if scanner[object] == UInt8(ascii: "{") || object == scanner.bytes.count { return object }
      }
      position += 1
    }
    return nil
  }

  /// Whether this is a custom event of the traced program, rather than a known event or a misspelling of one.
  private mutating func isOwnEvent(_ fields: Fields) -> Bool {
    guard fields.error == nil, EventDecoder.name(in: fields) == nil, let name = source.symbols.intern(.event, of: fields) else {
      return false
    }
    if let known = similarNames[name] { return known?.fits(fields) != true }
    let word: String = source.symbols[name]
    let similar: EventDecoder.Name? = EventDecoder.Name.similar(to: word)
    similarNames[name] = .some(similar)
    if similar?.fits(fields) == true { return false }
    if unknownEvents.count < Self.problemCountMax {
      unknownEvents.append("\(source.place(of: line)): unknown event \(SourceText.excerpt(word)) is kept as a note")
    }
    return true
  }

  private mutating func decode(_ fields: Fields) {
    if isOwnEvent(fields) {
      let node: Symbol? = source.symbols.intern(.node, of: fields)
      return add(ParsedEvent(body: .note(nil), node: node))
    }
    do throws(LineError) {
      let event: ParsedEvent = try EventDecoder.event(fields, &source.symbols)
      let files: [String] = source.files
      let line: SourceLine = line
      mistakes.inspect(event, EventDecoder.name(in: fields) ?? .note, fields) { "\(files[Int(line.file)]):\(line.number)" }
      add(event)
    } catch { report(error, fields) }
  }

  private mutating func add(_ event: ParsedEvent) {
    var event: ParsedEvent = event
    event.line = line
    switch event.body {
    case .note, .reset, .gap: break
    default: eventCount += 1
    }
    resetPerNode.record(event)
    source.events.append(event)
  }

  /// Reports a damaged line and records which kind of information may have been lost, so that the checks treat that information as unknown.
  private mutating func report(_ error: LineError, _ fields: Fields?) {
    let place: String = source.place(of: line)
    let isCutOff: Bool =
      isUnterminated && fields?.error != nil && fields?.scanner.bytes.isEmpty == false && line.end - line.start < TraceLimits.lineBytes
    if isCutOff {
      cutOffLines.append(place)
    } else {
      damagedCount += 1
      if let fields { mistakes.addDamaged(EventDecoder.name(in: fields), error, at: place) }
      if problems.count < Self.problemCountMax { problems.append("\(place): \(error.cause)") }
    }
    guard let fields else { return add(ParsedEvent(body: .note(nil))) }
    var node: Symbol? = source.symbols.intern(.node, of: fields)
    var loss: ParsedEvent.Loss? = .anything
    if let name = EventDecoder.name(in: fields) { loss = name.loss }
    if isCutOff {
      // A truncated last line cannot affect later events. At worst, the trace is missing part of the last step of the node that
      // printed the line.
      node = node ?? source.events.last?.node
      loss = loss == .anything ? .nodeState : loss
    }
    add(ParsedEvent(body: loss.map(ParsedEvent.Body.gap) ?? .note(nil), node: node))
  }
}
