import Raft
import TextFormats

/// Reads the events of one or more files, incrementally. It performs no I/O.
public struct TraceReader: Sendable {
  private static let marker: [UInt8] = Array("@raft".utf8)
  private static let testStart: [UInt8] = Array("=== RUN".utf8)
  private static let problemCountMax: Int = 20

  /// Error messages for the first few damaged lines, each formatted as `file:line: cause`.
  public private(set) var problems: [String] = []
  public private(set) var damagedCount: Int = 0
  /// The number of valid events, not counting notes and resets.
  public private(set) var eventCount: Int = 0
  /// For each file that ends in the middle of an event, the location of its last line as `file:line`.
  public private(set) var cutOffLines: [String] = []
  /// A warning for each kind of event that is not part of the format. Such events are kept as notes.
  public private(set) var unknownEvents: [String] = []
  private var unknownNames: Set<Symbol> = []
  private(set) var source: TraceSource
  private var splitters: [LineSplitter]
  private var lineCounts: [Int]
  private var byteCount: Int = 0
  private var etcd: EtcdDecoder = EtcdDecoder()
  private var line: SourceLine = SourceLine()
  /// Whether the current line is the last in its file and has no trailing newline.
  private var isUnterminated: Bool = false

  /// Creates a reader for files with the given names, which are only used in messages.
  public init(files: [String]) {
    source = TraceSource(files: files)
    splitters = files.map { _ in LineSplitter() }
    lineCounts = files.map { _ in 0 }
  }

  /// Reads the next bytes of a file.
  ///
  /// - Throws: If the input exceeds a limit.
  public mutating func read(_ bytes: [UInt8], file: Int = 0) throws(TraceError) {
    byteCount += bytes.count
    guard byteCount <= TraceLimits.totalBytes else { throw tooLarge("\(TraceLimits.totalBytes >> 20) MiB", file: file) }
    var splitter: LineSplitter = LineSplitter()
    swap(&splitter, &splitters[file])
    splitter.split(bytes) { take($0, file: file) }
    splitters[file] = splitter
    guard source.events.count <= TraceLimits.events else { throw tooLarge("\(TraceLimits.events / 1_000_000) million events", file: file) }
  }

  /// Reads a file's last line if it has no line break. Call it once, when no more bytes can arrive.
  public mutating func finish(file: Int = 0) {
    let rest: [UInt8] = splitters[file].pending
    splitters[file] = LineSplitter()
    isUnterminated = true
    rest.withUnsafeBytes { take($0, file: file) }
    isUnterminated = false
  }

  private func tooLarge(_ limit: String, file: Int) -> TraceError {
    TraceError("\(source.files[file]): the input exceeds the limit of \(limit); split it, or trace a shorter run")
  }

  private mutating func take(_ bytes: UnsafeRawBufferPointer, file: Int) {
    lineCounts[file] += 1
    let scanner: JSONScanner = JSONScanner(bytes: bytes)
    let first: Int = scanner.skippingSpace(0)
    guard first < bytes.count, source.events.count <= TraceLimits.events else { return }
    let isOversized: Bool = bytes.count > TraceLimits.lineBytes
    let length: Int = isOversized ? 200 : bytes.count - (bytes[bytes.count - 1] == 0x0D ? 1 : 0)
    line = source.store(scanner.slice(0, length), file: file, number: lineCounts[file])
    if isOversized {
      let start: Int? = scanner[first] == UInt8(ascii: "{") ? first : Self.eventStart(in: scanner, from: 0)
      report(LineError("the line is longer than the limit of \(TraceLimits.lineBytes >> 20) MiB"), start.map { Fields(scanner, at: $0) })
    } else if bytes[0] == UInt8(ascii: "="), bytes.starts(with: Self.testStart) {
      let name: UnsafeRawBufferPointer = scanner.slice(min(scanner.skippingSpace(Self.testStart.count), length), length)
      add(TraceEvent(body: .reset(source.symbols.intern(name))))
      _ = takeMarkedEvents(scanner)
    } else if !(scanner[first] == UInt8(ascii: "{") && takeBareEvent(scanner, at: first)) && !takeMarkedEvents(scanner) {
      add(TraceEvent(body: .note(nil)))
    }
  }

  /// Reads a line that starts with a JSON object and has no `@raft` marker. Returns false if the object is not a trace event.
  private mutating func takeBareEvent(_ scanner: JSONScanner, at start: Int) -> Bool {
    let fields: Fields = Fields(scanner, at: start)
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
    // Two threads printing at once can put a second event on the same line.
    let next: Int = scanner.skippingSpace(fields.end)
    if fields.error == nil && next < scanner.bytes.count { takeEvents(scanner, startingAt: scanner[next] == 0x7B ? next : nil) }
    return true
  }

  private mutating func takeMarkedEvents(_ scanner: JSONScanner) -> Bool {
    guard let start = Self.eventStart(in: scanner, from: 0) else { return false }
    // A backslash here means that a logger, or `go test -json`, has wrapped the event in a JSON string, so unescape it first.
    if scanner[scanner.skippingSpace(start + 1)] == 0x5C {
      var position: Int = start - 1
      if let span = try? scanner.string(at: &position) {
        scanner.text(span).withUnsafeBytes { takeEvents(JSONScanner(bytes: $0), startingAt: 0) }
        return true
      }
    }
    takeEvents(scanner, startingAt: start)
    return true
  }

  private mutating func takeEvents(_ scanner: JSONScanner, startingAt first: Int?) {
    var (next, errorCount): (Int?, Int) = (first, 0)
    // Limit the number of errors per line, because each failed attempt to parse an event may scan the whole line.
    while let start = next, errorCount < 8 {
      let fields: Fields = Fields(scanner, at: start)
      decode(fields)
      if fields.error != nil { errorCount += 1 }
      let end: Int = scanner.skippingSpace(max(fields.end, start + 1))
      let isAdjacent: Bool = fields.error == nil && scanner[end] == 0x7B && EventDecoder.name(in: Fields(scanner, at: end)) != nil
      next = isAdjacent ? end : Self.eventStart(in: scanner, from: end)
    }
  }

  /// Returns the offset of the next JSON object that follows an `@raft` marker.
  static func eventStart(in scanner: JSONScanner, from start: Int) -> Int? {
    var position: Int = start
    while position < scanner.bytes.count {
      if scanner.bytes[position] == 0x40, scanner.bytes[position...].starts(with: marker) {
        let object: Int = scanner.skippingSpace(position + marker.count)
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
    if unknownNames.contains(name) { return true }
    let word: String = source.symbols[name]
    guard Keyword.suggestion(for: word, in: EventDecoder.Name.allCases.map { $0.rawValue }) == nil else { return false }
    unknownNames.insert(name)
    if unknownEvents.count < Self.problemCountMax {
      unknownEvents.append("\(source.files[Int(line.file)]):\(line.number): unknown event \(SourceText.excerpt(word)) is kept as a note")
    }
    return true
  }

  private mutating func decode(_ fields: Fields) {
    if isOwnEvent(fields) {
      let node: Symbol? = source.symbols.intern(.node, of: fields)
      return add(TraceEvent(body: .note(nil), node: node))
    }
    do throws(LineError) { add(try EventDecoder.event(fields, &source.symbols)) } catch { report(error, fields) }
  }

  private mutating func add(_ event: TraceEvent) {
    var event: TraceEvent = event
    event.line = line
    switch event.body {
    case .note, .reset, .gap: break
    default: eventCount += 1
    }
    source.events.append(event)
  }

  /// Reports a damaged line and records which kind of information may have been lost, so that the checks treat that information as unknown.
  private mutating func report(_ error: LineError, _ fields: Fields?) {
    let place: String = "\(source.files[Int(line.file)]):\(line.number)"
    let isCutOff: Bool = isUnterminated && fields?.error != nil && line.end - line.start < TraceLimits.lineBytes
    if isCutOff {
      cutOffLines.append(place)
    } else {
      damagedCount += 1
      if problems.count < Self.problemCountMax { problems.append("\(place): \(error.cause)") }
    }
    guard let fields else { return add(TraceEvent(body: .note(nil))) }
    var node: Symbol? = source.symbols.intern(.node, of: fields)
    var loss: TraceEvent.Loss? = .anything
    if let name = EventDecoder.name(in: fields) { loss = name.loss }
    if isCutOff {
      // A truncated last line cannot affect later events. At worst, the trace is missing part of the last step of the node that
      // printed the line.
      node = node ?? source.events.last?.node
      loss = loss == .anything ? .nodeState : loss
    }
    add(TraceEvent(body: loss.map(TraceEvent.Body.gap) ?? .note(nil), node: node))
  }
}
