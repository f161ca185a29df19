import Raft
import Simulation
import TextFormats

/// Reads the lines that scenarios and lessons have in common: the `cluster` and `given` lines, commands and `repeat` blocks. It enforces
/// the limits that apply to a whole file.
package struct CommandReader {
  /// The total size of the commands read so far, counting repetitions.
  private struct Size {
    var commands: Int64 = 0
    var valueBytes: Int64 = 0
    /// A lower bound on the number of events. The exact number is checked against the limit while the file runs.
    var events: Int64 = 0
  }

  private struct Block {
    let count: Int
    let line: Int
    let firstStep: Int
    let sizeBefore: Size
  }

  package private(set) var settings: ClusterSettings
  /// The rules if the file names none.
  private let defaultRules: Release
  private var isStoredRun: Bool = false
  package private(set) var settingsLine: Int?
  /// The tokens of the `cluster` line, followed by those of any settings written on separate lines.
  private var settingWords: [Token] = [Token("cluster")]
  private var hasClusterLine: Bool = false
  private var givenLines: [GivenState.Part: Int] = [:]
  /// The cluster that a `given logs` line implies, which the `cluster` line may change.
  private var figure: (settings: ClusterSettings, line: Int)?
  private var lineWarnings: [FileWarning] = []
  private var values = ExpectedValues()
  private var blocks: [Block] = []
  /// The steps read so far inside `repeat` blocks that are still open.
  private var pending: [Scenario.Step] = []
  private var size = Size()

  /// The block that the last line ended: the line of its `repeat`, and the commands in each of its rounds.
  private(set) var closedBlock: (line: Int, roundCount: Int, commandCount: Int)?

  /// - Parameter rules: The rules if the file names none.
  package init(rules: Release) {
    settings = .unnamed(rules: rules)
    defaultRules = rules
  }

  /// The commands so far, counting the repetitions of the blocks that have ended.
  var commandCount: Int { Int(clamping: size.commands) }

  /// The line number of the innermost `repeat` that has no `end` yet.
  package var openBlockLine: Int? { blocks.last?.line }

  /// The warnings for the whole file, sorted by line. For a recorded run, warnings about the values named in expectations are omitted,
  /// because the run's proposals do not appear as commands in the file.
  package var warnings: [FileWarning] {
    (lineWarnings + timeWarnings + givenWarnings + (settings.isRecorded ? [] : values.warnings)).sorted { $0.line < $1.line }
  }

  private var timeWarnings: [FileWarning] {
    guard let settingsLine, let reading = ScenarioSettings.readingOfBareTimes(in: settingWords) else { return [] }
    return [FileWarning(line: settingsLine, message: reading)]
  }

  private var givenWarnings: [FileWarning] {
    guard let warning = GivenWarning(settings) else { return [] }
    return [FileWarning(line: warning.parts.compactMap { givenLines[$0] }.min() ?? 1, message: warning.message)]
  }

  package static let lateGiven = CommandSyntaxError("given comes too late", expected: "it before the first command")
  package static let unclosedBlock = CommandSyntaxError("repeat without end", expected: "end after the last command")

  /// Parses one line and returns the steps that it completes. Steps inside a `repeat` block are not returned until the block's `end`.
  package mutating func read(_ line: String, number: Int) throws(CommandSyntaxError) -> [Scenario.Step] {
    closedBlock = nil
    let words: [Token] = try Command.words(of: line)
    var reader = TokenReader(words, usage: "repeat COUNT … end")
    if reader.take("cluster") {
      if hasClusterLine { throw CommandSyntaxError("a second cluster line", expected: "only one") }
      hasClusterLine = true
      try addSettings(words.dropFirst(), line: number)
    } else if ScenarioSettings.isAssignment(words) {
      try addSettings(words[...], line: number)
    } else if reader.take("given") {
      if size.commands > 0 || !blocks.isEmpty { throw Self.lateGiven }
      if reader.take("logs") { try addLogs(words.dropFirst(2), line: number) } else { try addGiven(Array(words.dropFirst()), line: number) }
    } else if reader.take("repeat") {
      let count: Int = try reader.number(
        "a count (1 to \(InputLimits.repeatCount))", in: 1...InputLimits.repeatCount, units: ["times", "x"])
      try reader.end()
      blocks.append(Block(count: count, line: number, firstStep: pending.count, sizeBefore: size))
    } else if reader.take("end") {
      _ = reader.take("repeat")
      try reader.end()
      try closeBlock()
    } else if let command: Command = try Command.parse(words) {
      try grow(
        by: Size(
          commands: 1, valueBytes: command.expectation == nil ? Int64(command.valueByteCount) : 0, events: Int64(command.eventCountMin)))
      lineWarnings += command.warnings.map { FileWarning(line: number, message: $0) }
      values.add(command, line: number, checksClaim: command.warnings.isEmpty)
      pending.append(Scenario.Step(line: number, text: SourceText.trimmed(line), command: command))
    } else if SourceText.trimmed(line).unicodeScalars.contains(where: SourceText.isRareLineBreak) {
      lineWarnings.append(FileWarning(line: number, message: "this comment contains a soft line break; the text after it is ignored too"))
    }
    guard blocks.isEmpty else { return [] }
    defer { pending = [] }
    return pending
  }

  /// Checks for misspelled values in an expectation that is not part of a command, such as one in a lesson's text. Any problem is reported
  /// in ``warnings``.
  package mutating func checkValues(of expectation: Expectation, line: Int) { values.add(expectation, line: line) }

  /// Call this at the end of a file that the program has written. If it names no rules, it is from an earlier release.
  mutating func treatAsStoredRun() {
    isStoredRun = true
    if !namesRules && figure == nil { settings.rules = .ofUnmarkedRuns }
  }

  /// Nil unless the file has old rules only because it names none. That is expected of a stored run.
  package var unnamedRules: UnnamedRules? {
    let isStored: Bool = isStoredRun || settings.isRecorded
    return settings.rules == .current || isStored || namesRules ? nil : UnnamedRules(settings: settings, line: settingsLine)
  }

  /// Whether the settings decide the rules, as `rules=` and `recommended` do.
  private var namesRules: Bool {
    var start: ClusterSettings = figure?.settings ?? ClusterSettings()
    start.rules = .ofUnmarkedRuns
    return (try? ScenarioSettings.parse(settingWords, changing: start))?.rules == settings.rules
  }

  private mutating func addSettings(_ words: ArraySlice<Token>, line: Int) throws(CommandSyntaxError) {
    if size.commands > 0 { throw CommandSyntaxError("the cluster line comes too late", expected: "it before the first command") }
    settingWords += words
    settingsLine = line
    try readSettings()
  }

  private mutating func readSettings() throws(CommandSyntaxError) {
    let given: GivenState = settings.given
    settings = try ScenarioSettings.parse(settingWords, changing: figure?.settings ?? .unnamed(rules: defaultRules))
    settings.given = given
    let nodeCount = settings.nodeCount + settings.learnerCount
    guard let figure, figure.settings.nodeCount != nodeCount else { return }
    throw CommandSyntaxError(
      "line \(figure.line) gives \(counted(figure.settings.nodeCount, "log")), but the cluster has \(counted(nodeCount, "node"))",
      expected: "a log for each node")
  }

  private mutating func addLogs(_ words: ArraySlice<Token>, line: Int) throws(CommandSyntaxError) {
    var implied = ClusterSettings(logs: try LogFigure.logs(in: Token.line(of: words)))
    implied.rules = max(defaultRules, .ofUnmarkedFigures)
    for (number, log) in zip(1..., implied.givenLogs) {
      settings.given.setLog(log, of: NodeID(number))
      try note(.log(NodeID(number)), line: line)
    }
    figure = (implied, line)
    try readSettings()
  }

  private mutating func addGiven(_ words: [Token], line: Int) throws(CommandSyntaxError) {
    try note(try settings.given.read(words), line: line)
  }

  private mutating func note(_ part: GivenState.Part, line: Int) throws(CommandSyntaxError) {
    if let earlier: Int = givenLines.updateValue(line, forKey: part) {
      throw CommandSyntaxError("line \(earlier) already gives this", expected: "one log, one term and one vote for each node")
    }
    if case .log(let node) = part, let log = settings.given.logs[node] { values.add(log) }
  }

  /// The reason why the given state cannot occur, with the last of the lines that conflict. Valid once the whole file has been read.
  package var givenFlaw: (line: Int, problem: CommandSyntaxError)? {
    do throws(GivenState.Flaw) { try settings.given.check(in: settings) } catch {
      var problem = CommandSyntaxError(error.problem, expected: error.expected)
      problem.isImpossibleState = !error.isOfSettings
      return (error.parts.compactMap { givenLines[$0] }.max() ?? 1, problem)
    }
    return nil
  }

  private mutating func closeBlock() throws(CommandSyntaxError) {
    guard let block: Block = blocks.popLast() else { throw CommandSyntaxError("end without repeat", expected: "repeat COUNT before it") }
    closedBlock = (block.line, block.count, pending.count - block.firstStep)
    let before: Size = block.sizeBefore
    let copies = Int64(block.count - 1)
    try grow(
      by: Size(
        commands: (size.commands - before.commands) * copies, valueBytes: (size.valueBytes - before.valueBytes) * copies,
        events: (size.events - before.events) * copies))
    guard copies > 0 else { return }
    let body: [Scenario.Step] = Array(pending[block.firstStep...])
    for _ in 0..<copies { pending += body }
  }

  private mutating func grow(by added: Size) throws(CommandSyntaxError) {
    size = Size(
      commands: size.commands + added.commands, valueBytes: size.valueBytes + added.valueBytes, events: size.events + added.events)
    for (total, limit, unit) in [
      (size.commands, InputLimits.commands, "commands"), (size.valueBytes, InputLimits.totalValueBytes, "bytes of values"),
      (size.events, InputLimits.events, "events"),
    ] where total > limit {
      throw CommandSyntaxError("the file reaches \(total) \(unit) here", expected: "at most \(limit)")
    }
  }
}

extension Command {
  /// A lower bound on the number of events that the command produces, computed without running the command.
  fileprivate var eventCountMin: Int {
    switch request {
    case .tick(let count), .step(let count, _), .play(let count, until: nil): count
    default: 0
    }
  }
}
