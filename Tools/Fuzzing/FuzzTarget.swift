import ClusterViewBuilder
import Explanations
import Exports
import LatencyTables
import Lessons
import Platform
import Races
import Raft
import RaftCoding
import RaftRecording
import Runs
import Simulation
import Traces
import Transcripts
import Trials
import UserFiles

/// A parser of untrusted input. For any bytes, it must either return a value or throw an error.
enum FuzzTarget: String, CaseIterable {
  case scenario, lesson, transcript, token, theme, configuration, trace, message, order, events, homework, network

  /// Parses the bytes and uses the result as the program would.
  func take(_ bytes: [UInt8]) {
    if self == .message { return Self.takeMessage(bytes) }
    if self == .events { return Self.takeEvents(bytes) }
    if self == .homework { return precondition(!HandInFile(name: "input", bytes: bytes).handIns.isEmpty, "a file has no result") }
    // Add a valid checksum. Otherwise almost every input would be rejected before reaching the parser.
    if self == .token { return Self.open(ShareToken.text(of: bytes)) }
    // The program rejects files that aren't valid UTF-8 before parsing them.
    guard let text = String(validating: bytes, as: UTF8.self) else { return }
    switch self {
    case .scenario:
      guard let scenario = try? Scenario.parse(text, file: "input", rules: .current) else { return }
      var runner = ScenarioRunner(scenario: scenario, file: "input")
      Self.advance(&runner)
    case .lesson: if let lesson = try? Lesson.parse(text, file: "input", rules: .current) { _ = try? LessonPlayback(lesson, file: "input") }
    case .transcript: _ = try? TranscriptRunner.run(text, name: "input")
    case .theme: _ = try? ThemeLibrary.read(text, file: "input.toml")
    case .configuration: _ = try? Configuration.read(text, file: "input.toml")
    case .trace: Self.takeTrace(text)
    case .network: Self.takeNetwork(text)
    case .order:
      if let order = FaultCommand(text) { precondition(FaultCommand("\(order)") == order, "the fault command does not round-trip") }
    case .message, .token, .events, .homework: break
    }
  }

  /// Reads a table of round trips. Its first sites must form a cluster that answers writes and can be saved.
  private static func takeNetwork(_ text: String) {
    guard let table = try? RoundTripTable(text), let found = try? table.network(of: Array(table.siteNames.prefix(3))) else { return }
    precondition((try? SiteComparison.measure(.direct, on: found.network, leader: 0)) != nil, "a write is not answered")
    var settings = ClusterSettings()
    found.network.apply(to: &settings, leader: 0)
    precondition(
      (try? Scenario.parse(settings.line, file: "input", rules: .ofUnmarkedFiles))?.settings == settings,
      "the cluster line does not round-trip")
  }

  /// Uses the input in two ways: as a scenario, from which it generates a state trace, and as a state trace for the model checker.
  private static func takeTrace(_ text: String) {
    if let scenario = try? Scenario.parse(text, file: "input", rules: .current) { _ = try? StateTrace.text(ofCommandsIn: scenario) }
    let lines = text.split(separator: "\n").compactMap { try? JSONDecoder().decode(StateTraceValue.self, from: Data($0.utf8)) }
    _ = StateTraceModule.text(of: [FullStateTrace(lines: lines)])
  }

  /// Parses the bytes as another program's trace, then checks, inspects and exports its runs. A form feed splits the input into two files.
  private static func takeEvents(_ bytes: [UInt8]) {
    let files: [ArraySlice<UInt8>] = bytes.split(separator: 0x0C, maxSplits: 1, omittingEmptySubsequences: false)
    var reader: TraceReader = TraceReader(files: files.indices.map { "input\($0)" })
    for (number, file) in files.enumerated() {
      try? reader.read(Array(file), file: number)
      reader.finish(file: number)
    }
    guard let runs = try? reader.runs() else { return }
    _ = (TraceReport(runs).lines, TraceReport(runs).json(problems: reader.problems))
    for run in runs {
      _ = (run.clientHistory, run.timeline(at: 0, resolution: 80), (0..<run.stepCount).map { run.searchableTexts(at: $0 + 1) })
      for step in 0...run.stepCount {
        _ = run.nodeTable(after: step)
        _ = run.inspectorSections(at: step, message: run.currentMessage(at: step))
      }
      for format in ExportFormat.allCases { _ = format.export(run, title: "input", to: run.stepCount) }
    }
  }

  /// Runs only the start of the scenario. That is enough to exercise each command, and long runs would just time out.
  private static func advance(_ runner: inout ScenarioRunner) {
    for _ in 0..<40 where runner.run.eventCount < 400 {
      if runner.advance() != nil { return }
    }
  }

  /// Checks that a valid share token round-trips: decoding it, re-encoding the run and decoding the new token yields the same run.
  private static func open(_ text: String) {
    guard let opened = try? ShareToken.open(text), opened.run.eventCount < 400, let token = try? ShareToken(opened.run) else { return }
    precondition((try? ShareToken.open(token.text))?.difference == nil, "the token does not round-trip")
  }

  private static func takeMessage(_ bytes: [UInt8]) {
    check(Message.self, bytes)
    check(StorageWrite.self, bytes)
    check(SlotWrite.self, bytes)
    check(Snapshot.self, bytes)
    check(ConfState.self, bytes)
    check(HardState.self, bytes)
    check(Entry.self, bytes)
  }

  /// Checks that any value that decodes also survives a round trip.
  private static func check<Value: WireValue & Equatable>(_ type: Value.Type, _ bytes: [UInt8]) {
    for value in [try? Value(decoding: bytes), try? Value(decodingProtobuf: bytes)] {
      guard let value else { continue }
      precondition((try? Value(decoding: value.encoded())) == value, "\(Value.wireName) does not round-trip")
    }
  }
}
