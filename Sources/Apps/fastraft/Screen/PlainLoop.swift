import ArgumentParser
import ClusterView
import ClusterViewBuilder
import Explanations
import Lessons
import Narration
import Presentation
import Raft
import Runs
import Simulation
import TextFormats

/// `fastraft --plain`: events and explanations as lines of text, for screen readers, pipes and CI.
struct PlainLoop {
  private var run: Run
  private let start: Start
  private var script: PlainScript
  private var followed: LifeReader?
  /// The only node whose events are printed, if the user has chosen one.
  private var listedNode: NodeID?
  /// The events of the last step, whose changes `inspect` marks.
  private var lastStep: (start: Int, end: Bookmark)?

  init(start: Start, names: MessageNames) {
    self.start = start
    script = PlainScript(start)
    run = start.run.using(names)
    run.seek(to: run.eventCount)
  }

  /// Prints the events so far, or else a talk's slides, then runs commands from standard input.
  mutating func play(slides: String? = nil) throws {
    if let title = start.title { try Output.line(title) }
    if let slides {
      for line in [""] + SourceText.lines(of: slides) { try Output.line(line) }
    } else if run.eventCount > 0 {
      try printLines(of: 1...run.eventCount)
      try printNews(since: 0)
    }
    if let problem = start.problem { throw Failure.failed(problem) }
    var number = 0
    var hasFailed = false
    var standardInput = StandardInput()
    while let bytes = try standardInput.nextLine() {
      guard let input = String(validating: bytes, as: UTF8.self) else {
        throw Failure.unusable("standard input:\(number + 1): not valid UTF-8; convert the input to UTF-8")
      }
      // A lone CR also ends a line.
      let lines: [String] = SourceText.lines(of: input)
      for line in lines.dropLast(lines.count > 1 && lines.last == "" ? 1 : 0) {
        number += 1
        if ["quit", "q", "exit"].contains(Keyword.folded(SourceText.trimmed(line))) {
          if hasFailed { throw ExitCode(1) }
          return
        }
        hasFailed = try !perform(line, number: number) || hasFailed
        script.follow(run)
      }
    }
    if hasFailed { throw ExitCode(1) }
  }

  /// Runs one line of input and prints the resulting events. A blank line advances the run by one event.
  ///
  /// - Returns: False if the command failed or broke a safety property.
  private mutating func perform(_ line: String, number: Int) throws -> Bool {
    if let words = CaptionLine(line) { return try add(words, number: number) }
    let before = run.cursor
    var holds = true
    let bare = SourceText.trimmed(Token.withoutPrefix(line))
    let words = bare.split(whereSeparator: \.isWhitespace).map(String.init)
    if words.first?.lowercased() == "why" { return try explain(Array(words.dropFirst()), number: number) }
    if words.first?.lowercased() == "logs" { return try answer(words.dropFirst().joined(separator: " "), number: number) }
    if words.first?.lowercased() == "follow" { return try follow(words.dropFirst().joined(separator: " "), number: number) }
    if words.first?.lowercased() == "inspect" { return try inspect(Array(words.dropFirst()), number: number) }
    if words.first?.lowercased() == "events" { return try listEvents(Array(words.dropFirst()), number: number) }
    if let name = words.first, let verb = PlainRevisionVerb(rawValue: name.lowercased()) {
      return try perform(verb, SourceText.trimmed(String(bare.dropFirst(name.count))), number: number)
    }
    if SourceText.trimmed(line).isEmpty {
      run.stepForward()
    } else {
      do {
        if let note = try run.perform(line: line).note { try Output.line(note) }
      } catch let error as CommandFailure {
        Output.error("fastraft: standard input:\(number): \(error)")
        holds = false
      }
    }
    guard run.cursor > before else { return holds }
    lastStep = (before, run.bookmark)
    try printLines(of: (before + 1)...run.cursor)
    try printNews(since: before)
    for result in run.results(answeredAfter: before) { try Output.line("result  " + result.text) }
    try printLife(after: followed?.life.lines ?? [])
    if let hit = run.watchHit(after: before) { try Output.line(hit.text) }
    return holds && run.violation(after: before) == nil
  }

  private mutating func perform(_ verb: PlainRevisionVerb, _ argument: String, number: Int) throws -> Bool {
    let branch = run.branch
    do {
      for line in try verb.perform(argument, on: &run, &script, followedEvent: followed?.life.id) { try Output.line(line) }
    } catch let error as CommandFailure {
      Output.error("fastraft: standard input:\(number): \(error)")
      return false
    }
    let hasLeftFollowedRequest = run.branch != branch && followed != nil
    return hasLeftFollowedRequest ? try follow("", number: number) : true
  }

  private mutating func add(_ words: CaptionLine, number: Int) throws -> Bool {
    let lines: [String]
    do throws(CommandFailure) { lines = try script.add(words, to: &run) } catch {
      Output.error("fastraft: standard input:\(number): \(error)")
      return false
    }
    for line in lines { try Output.line(line) }
    return true
  }

  /// Prints the answers about a figure of logs, and starts a new run from them if they are not impossible.
  private mutating func answer(_ figure: String, number: Int) throws -> Bool {
    var answers: LogAnswers
    do throws(CommandSyntaxError) { answers = LogAnswers(ClusterSettings(logs: try LogFigure.logs(in: figure))) } catch {
      Output.error("fastraft: standard input:\(number): \(error)")
      return false
    }
    while !answers.isComplete { ProgressLine.showing(answers.progressText) { answers.advance() } }
    for line in answers.lines { try Output.line(line) }
    if !answers.isImpossible { self = PlainLoop(start: Start(run: Run(settings: answers.settings), title: nil), names: run.messageNames) }
    return true
  }

  private func inspect(_ words: [String], number: Int) throws -> Bool {
    let stepStart = lastStep.flatMap { $0.end == run.bookmark ? $0.start : nil } ?? max(run.cursor - 1, 0)
    let lines: [String]
    do throws(CommandFailure) { lines = try PlainInspector(run: run, stepStart: stepStart).lines(for: words) } catch {
      Output.error("fastraft: standard input:\(number): \(error)")
      return false
    }
    for line in lines { try Output.line(line) }
    return true
  }

  /// Prints a node's events so far, and from now on no others. Without a node, returns to all events.
  private mutating func listEvents(_ words: [String], number: Int) throws -> Bool {
    if words.isEmpty {
      listedNode = nil
      try Output.line("Listing the events of all nodes.")
      return true
    }
    let named = run.nodeIDs.first { node in ["\(node)", "s\(node)"].contains(words[0].lowercased()) }
    guard let named, words.count == 1 else {
      Output.error("fastraft: standard input:\(number): expected events NODE; the cluster has \(nodeNames(run.nodeIDs))")
      return false
    }
    listedNode = named
    try Output.line("The events of \(nodeName(named)):")
    if run.cursor > 0 { try printLines(of: 1...run.cursor) }
    return true
  }

  /// Prints a request's life, and from now on what is added to it. Without a name, stops doing so.
  private mutating func follow(_ name: String, number: Int) throws -> Bool {
    if name.isEmpty, let life = followed.take()?.life {
      try Output.line("Stopped following \(life.name).")
      return true
    }
    guard let reader = run.requestID(named: name).flatMap({ LifeReader($0, in: run) }) else {
      let problem = name.isEmpty ? "expected follow VALUE" : "there is no request named \"\(name)\""
      Output.error("fastraft: standard input:\(number): \(problem)")
      return false
    }
    followed = reader
    try Output.line("The life of \(reader.life.name):")
    try printLife(after: [])
    return true
  }

  private mutating func printLife(after printed: [RequestLife.Line]) throws {
    guard followed?.update(for: run) == true, let life = followed?.life else { return }
    for line in life.lines where !printed.contains(line) { try Output.line("life  " + line.plainText) }
  }

  /// A bare `why` or `why not` is about the followed request.
  private func question(_ words: [String]) throws(CommandFailure) -> WhyQuestion {
    if words.isEmpty, let followed { return .event(followed.life.lastStep(upTo: run.cursor), part: nil) }
    if words.map(Keyword.folded) == ["not"], let subject = followed?.question(in: run) { return .notYet(subject) }
    return try WhyQuestion(words: words, in: run)
  }

  /// Prints the answer to a `why` or `why not` command. Returns false if the command is invalid.
  private func explain(_ words: [String], number: Int) throws -> Bool {
    let lines: [String]
    do throws(CommandFailure) { lines = try answer(to: words) } catch {
      Output.error("fastraft: standard input:\(number): \(error)")
      return false
    }
    for line in lines { try Output.line(line) }
    return true
  }

  private func answer(to words: [String]) throws(CommandFailure) -> [String] {
    if let request = run.requestID(askedAbout: words.joined(separator: " ")) { return Account(of: .request(request), in: run).lines }
    let question: WhyQuestion = try question(words)
    // `why not` asks only for the present.
    guard case .notYet(let goal) = question, words.first.map(Keyword.folded) != "not" else { return run.answer(question).lines }
    return Account(of: .goal(goal), in: run).lines
  }

  /// Prints the step's moments in the order in which they happened, or else its progress.
  private func printNews(since start: Int) throws {
    guard let news = run.news(since: start), !news.isQuiet else { return }
    let moments = news.items.filter { $0.kind.isMoment }.sorted { $0.event < $1.event }
    for item in moments.isEmpty ? [news.lead] : moments { try Output.line("news  " + item.sentence) }
  }

  private func printLines(of events: ClosedRange<Int>) throws {
    for line in run.lines(of: events) where listedNode == nil || line.node == listedNode || line.kind == .violation {
      let node = line.node.map { nodeName($0) + " " } ?? ""
      try Output.line("\(line.label)  \(node)\(line.text)")
    }
  }
}
