import Raft
import Runs
import Simulation
import TextFormats

extension Lesson {
  /// - Parameters:
  ///   - file: The name to use in errors.
  ///   - rules: The rules if the text names none: ``Release/ofUnmarkedFiles`` for a user's file, and otherwise the current ones.
  package static func parse(_ text: String, file: String, rules: Release) throws(ScenarioError) -> Lesson {
    var parser = LessonParser(rules: rules)
    do throws(CommandSyntaxError) {
      for line in SourceText.lines(of: text) { try parser.read(line) }
      return try parser.finish()
    } catch {
      throw ScenarioError(file: file, line: parser.lineNumber, problem: error)
    }
  }
}

/// Parses a lesson line by line.
struct LessonParser {
  private typealias Scalars = ArraySlice<Unicode.Scalar>
  private typealias Directive = @Sendable (inout LessonParser, _ rest: String) throws(CommandSyntaxError) -> Void

  /// The parsers for lesson directives such as `page` and `show`, by keyword. A line that starts with any other word is a command.
  private static let directives: [String: Directive] = [
    "page": { parser, title throws(CommandSyntaxError) in
      if title.isEmpty { throw CommandSyntaxError("the page has no title", expected: "page TITLE") }
      parser.lesson.pages.append(Lesson.Page(line: parser.lineNumber, title: parser.plainText(title), items: []))
    },
    "teaches": { parser, text throws(CommandSyntaxError) in parser.lesson.teaches = parser.plainText(text) },
    "show": { parser, names throws(CommandSyntaxError) in try parser.add(.cue(.show(names, line: parser.lineNumber))) },
    "animate": { parser, rest throws(CommandSyntaxError) in
      guard try Token.words(of: rest).isEmpty else {
        throw CommandSyntaxError("text after animate", expected: "the commands on the following lines")
      }
      try parser.add(.cue(LessonCue(line: parser.lineNumber, target: .movementStart)))
    },
    "point": { parser, target throws(CommandSyntaxError) in try parser.add(.cue(.point(target, line: parser.lineNumber))) },
    "sets": { parser, groups throws(CommandSyntaxError) in
      try parser.add(.paragraph(Lesson.Paragraph(spans: [], sets: try LessonSets.parse(parser.plainText(groups)))))
    },
    "because": { parser, text throws(CommandSyntaxError) in try parser.explainOption(parser.plainText(text)) },
    "goal": { parser, goal throws(CommandSyntaxError) in try parser.readGoal(goal) },
    "allow": { parser, verbs throws(CommandSyntaxError) in try parser.editTask { task throws(CommandSyntaxError) in try task.allow(verbs) }
    },
    "tolerate": { parser, text throws(CommandSyntaxError) in
      let verbs = try LessonTask.verbs(in: text, after: "tolerate")
      try parser.editTask { $0.tolerated += verbs }
    },
    "label": { parser, text throws(CommandSyntaxError) in
      let label = parser.plainText(text)
      try parser.editTask { task throws(CommandSyntaxError) in try task.label(label) }
    },
    "hint": { parser, text throws(CommandSyntaxError) in
      if text.isEmpty { throw CommandSyntaxError("the hint is empty", expected: "hint TEXT") }
      let hint: String = parser.plainText(text)
      try parser.editTask { $0.hints.append(hint) }
    },
    "solved": { parser, text throws(CommandSyntaxError) in
      let sentence: String = parser.plainText(text)
      try parser.editTask { $0.conclusion += ($0.conclusion.isEmpty ? "" : " ") + sentence }
    },
    "solution": { parser, rest throws(CommandSyntaxError) in try parser.beginSolution(rest) },
  ]

  private var lesson = Lesson(title: "", teaches: "", settings: ClusterSettings(), pages: [])
  private var commands: CommandReader
  /// Whether the previous line was paragraph text, so that another text line continues the same paragraph.
  private var isInParagraph: Bool = false
  /// The line of the `solution` whose `end` has not been read yet.
  private(set) var openSolutionLine: Int?
  /// The line being read or checked.
  private(set) var lineNumber: Int = 0

  init(rules: Release) { commands = CommandReader(rules: rules) }

  mutating func read(_ quotedLine: String) throws(CommandSyntaxError) {
    lineNumber += 1
    // A lesson may be pasted from an email that quotes it.
    let line: Scalars = Scalars(SourceText.trimmed(quotedLine).unicodeScalars).drop { $0 == ">" || SourceText.isSpace($0) }
    let rawLine: String = SourceText.string(line)
    defer { isInParagraph = line.first == "|" && line.count > 1 }
    let word: Scalars = line.prefix { !SourceText.isSpace($0) && $0 != ":" }
    let keyword: String = Keyword.folded(String(String.UnicodeScalarView(word)))
    // A wrong answer starts with `-`, but a text editor may turn that into a dash or a bullet, so accept those too. A command can also
    // start with `*`, so treat `*` as a bullet only after a question.
    var isAfterQuestion: Bool { if case .question? = lesson.pages.last?.items.last { true } else { false } }
    let isBullet: Bool = line.first == "•" || line.first == "*" && isAfterQuestion && (try? Command.parse(rawLine)) == nil
    let marker: Unicode.Scalar? = isBullet ? "-" : keyword.unicodeScalars.first
    let directive: Directive? = Self.directives[keyword]
    guard directive != nil || ["|", "?", "-", "+"].contains(marker) else { return try readCommand(rawLine, keyword: keyword) }
    if commands.openBlockLine != nil { throw CommandSyntaxError("only commands can be repeated", expected: "end before this line") }
    if openSolutionLine != nil { throw CommandSyntaxError("a solution holds only commands", expected: "end before this line") }
    if let directive { return try directive(&self, Self.text(line.dropFirst(word.count + 1))) }
    switch marker {
    case "|": try readNarration(Self.text(line.dropFirst()))
    case "?": try readQuestion(line.dropFirst())
    default: try readOption(plainText(Self.text(line.dropFirst())), isRight: marker == "+")
    }
  }

  private mutating func readCommand(_ line: String, keyword: String) throws(CommandSyntaxError) {
    if lesson.title.isEmpty, let title: String = Scenario.comment(in: line) { lesson.title = plainText(title) }
    if keyword == "given" && (lesson.pages.count > 1 || taskPosition != nil) { throw CommandReader.lateGiven }
    if keyword == "end" && openSolutionLine != nil && commands.openBlockLine == nil {
      openSolutionLine = nil
      return
    }
    let steps: [Scenario.Step]
    do throws(CommandSyntaxError) { steps = try commands.read(line, number: lineNumber) } catch {
      guard error.isUnknownCommand else { throw error }
      throw CommandSyntaxError(
        error.problem, expected: "a command, or | before text",
        suggestion: Keyword.suggestion(for: keyword, in: Self.directives.keys.sorted() + [error.suggestion].compactMap { $0 }))
    }
    if commands.settingsLine == lineNumber && !lesson.pages.isEmpty {
      throw CommandSyntaxError("the cluster line comes too late", expected: "the cluster line before the first page")
    }
    if openSolutionLine != nil { return try editTask { $0.solution += steps } }
    for step in steps { try add(.step(step)) }
  }

  private mutating func add(_ item: Lesson.Item) throws(CommandSyntaxError) {
    guard !lesson.pages.isEmpty else { throw CommandSyntaxError("this line is outside any page", expected: "page TITLE first") }
    lesson.pages[lesson.pages.count - 1].items.append(item)
  }

  private mutating func warn(_ message: String) { lesson.warnings.append(FileWarning(line: lineNumber, message: message)) }

  /// Trims text, and replaces tabs and soft line breaks by spaces.
  private static func text(_ scalars: Scalars) -> String {
    SourceText.trimmed(scalars.map { $0 == "\t" || SourceText.isRareLineBreak($0) ? " " : $0 })
  }
}

// Parsing of paragraphs, questions and the `{TEXT|QUERY}` claims in them.
extension LessonParser {
  private mutating func readNarration(_ text: String) throws(CommandSyntaxError) {
    if text.isEmpty { return }
    let spans: [Lesson.Span] = try spans(of: text, allowsBareBraces: false)
    guard isInParagraph, case .paragraph(var paragraph)? = lesson.pages.last?.items.last else {
      return try add(.paragraph(Lesson.Paragraph(spans: spans)))
    }
    // Remove the paragraph from the page first, so that appending to it does not trigger a copy-on-write.
    lesson.pages[lesson.pages.count - 1].items.removeLast()
    paragraph.spans += [Lesson.Span(line: lineNumber, text: " ", claim: nil)] + spans
    try add(.paragraph(paragraph))
  }

  /// Splits `after {two|delays} message delays` into plain text and claims. `{{` and `}}`, or `\{` and `\}`, are literal braces.
  ///
  /// - Parameter allowsBareBraces: Whether a brace that is not part of a claim is taken literally. Questions allow this for compatibility
  ///   with existing lessons.
  private mutating func spans(of text: String, allowsBareBraces: Bool) throws(CommandSyntaxError) -> [Lesson.Span] {
    var spans: [Lesson.Span] = []
    var plain: String = ""
    var rest = Scalars(text.unicodeScalars)
    while let scalar: Unicode.Scalar = rest.popFirst() {
      let isBrace: Bool = scalar == "{" || scalar == "}"
      if isBrace && rest.first == scalar
        || scalar == "\\" && (rest.first == "}" || rest.first == "{" && Self.claim(rest.dropFirst()) == nil)
      {
        plain.unicodeScalars.append(rest.removeFirst())
      } else if scalar == "{", let (bar, close) = Self.claim(rest) {
        if !plain.isEmpty { spans.append(Lesson.Span(line: lineNumber, text: plain, claim: nil)) }
        spans.append(Lesson.Span(line: lineNumber, text: Self.text(rest[..<bar]), claim: try query(rest[bar + 1..<close])))
        (plain, rest) = ("", rest[(close + 1)...])
      } else if isBrace && !allowsBareBraces {
        throw CommandSyntaxError("stray \(scalar)", expected: "a claim {TEXT|QUERY} on one line, or \(scalar)\(scalar) for a literal brace")
      } else {
        plain.unicodeScalars.append(scalar)
      }
    }
    return plain.isEmpty ? spans : spans + [Lesson.Span(line: lineNumber, text: plain, claim: nil)]
  }

  /// Returns the positions of `|` and `}` if the text after an opening brace has the form `TEXT|QUERY}`.
  private static func claim(_ text: Scalars) -> (bar: Int, close: Int)? {
    guard let bar: Int = text.firstIndex(where: { $0 == "|" || $0 == "{" || $0 == "}" }), text[bar] == "|",
      let close: Int = firstUnquoted("}", in: text[bar...]), text[close - 1] != "\\"
    else { return nil }
    return (bar, close)
  }

  /// Finds the delimiter that ends a query, skipping any occurrences inside quoted values.
  private static func firstUnquoted(_ delimiter: Unicode.Scalar, in text: Scalars) -> Int? {
    let closers: [Unicode.Scalar: Unicode.Scalar] = ["\"": "\"", "“": "”", "‘": "’"]
    var index: Int = text.startIndex
    var closer: Unicode.Scalar? = nil
    while index < text.endIndex {
      if closer == nil && text[index] == delimiter { return index }
      closer = closer == nil ? closers[text[index]] : text[index] == closer ? nil : closer
      index += closer == "\"" && text[index] == "\\" ? 2 : 1
    }
    return text.firstIndex(of: delimiter)
  }

  private mutating func query(_ text: Scalars) throws(CommandSyntaxError) -> LessonQuery {
    var warnings: [String] = []
    defer { for warning in warnings { warn(warning) } }
    let query: LessonQuery = try LessonQuery.parse(String(String.UnicodeScalarView(text)), warnings: &warnings)
    guard warnings.isEmpty else { return query }
    switch query {
    case .cluster(.holders(_, let value)), .cluster(.index(let value)), .cluster(.votes(_, let value?)), .reports(_, let value):
      commands.checkValues(of: .committed(CommitExpectation(index: nil, tag: value)), line: lineNumber)
    case .cluster(.value(let node, let key)), .cluster(.read(let node, let key)):
      commands.checkValues(of: .value(node, key: key, value: nil), line: lineNumber)
    default: break
    }
    return query
  }

  /// Returns `text` unchanged, but warns if it seems to contain a `{TEXT|QUERY}` claim. Use this for text such as titles, where claims are
  /// not checked.
  private mutating func plainText(_ text: String) -> String {
    if (try? spans(of: text, allowsBareBraces: true))?.contains(where: { $0.claim != nil }) == true {
      warn("this claim is not checked; claims work only in text and in questions")
    }
    return text
  }

  /// Removes `QUERY:` from the start of a question, if it is there.
  private mutating func takeQuery(from line: inout Scalars) throws(CommandSyntaxError) -> LessonQuery? {
    guard let colon = Self.firstUnquoted(":", in: line) else { return nil }
    let head = Self.text(line[..<colon])
    var found: LessonQuery?
    do throws(CommandSyntaxError) {
      if !head.isEmpty { found = try query(line[..<colon]) }
    } catch {
      // A sentence may contain a colon too. Only text that starts in lower case is taken for a mistyped query.
      guard let first = head.first, first.isASCII, first.isLowercase else { return nil }
      throw error
    }
    line = line[(colon + 1)...]
    return found
  }

  private mutating func readQuestion(_ line: Scalars) throws(CommandSyntaxError) {
    var rest = line
    let query = try takeQuery(from: &rest)
    let spans: [Lesson.Span] = try spans(of: Self.text(rest), allowsBareBraces: true)
    if spans.isEmpty { throw CommandSyntaxError("the question is empty", expected: "? TEXT or ? QUERY: TEXT") }
    try add(
      .question(
        LessonQuestion(
          line: lineNumber, text: spans.map { $0.text }.joined(), query: query, options: [], isAnsweredByNode: query?.namesNodes == true,
          claims: spans.filter { $0.claim != nil })))
  }

  private mutating func readOption(_ text: String, isRight: Bool) throws(CommandSyntaxError) {
    guard case .question(var question)? = lesson.pages.last?.items.last else {
      throw CommandSyntaxError("this option does not follow a question", expected: "? … before it")
    }
    lesson.pages[lesson.pages.count - 1].items.removeLast()
    question.options.append(LessonQuestion.Option(text: text, isRight: isRight))
    question.isAnsweredByNode = false
    try add(.question(question))
  }

  /// Adds a `because` line to the option above it.
  private mutating func explainOption(_ text: String) throws(CommandSyntaxError) {
    guard case .question(var question)? = lesson.pages.last?.items.last, let last = question.options.indices.last else {
      throw CommandSyntaxError("this explanation does not follow an answer", expected: "- ANSWER or + ANSWER before it")
    }
    if text.isEmpty { throw CommandSyntaxError("the explanation is empty", expected: "because TEXT") }
    lesson.pages[lesson.pages.count - 1].items.removeLast()
    let separator = question.options[last].explanation.isEmpty ? "" : " "
    question.options[last].explanation += separator + text
    try add(.question(question))
  }
}

// Parsing of a page's task.
extension LessonParser {
  private var taskPosition: Int? { lesson.pages.last?.items.lastIndex { if case .task = $0 { true } else { false } } }

  /// Changes the current page's task, creating it if the page has none yet.
  private mutating func editTask(_ edit: (inout LessonTask) throws(CommandSyntaxError) -> Void) throws(CommandSyntaxError) {
    if taskPosition == nil { try add(.task(LessonTask(line: lineNumber))) }
    let page: Int = lesson.pages.count - 1
    guard let position: Int = taskPosition, case .task(var task) = lesson.pages[page].items[position] else { return }
    for item in lesson.pages[page].items[position...] {
      switch item {
      case .step(let step) where step.command.expectation != nil: break
      case .step, .question:
        throw CommandSyntaxError("a command or question interrupts the task of line \(task.line)", expected: "a new page for another task")
      case .paragraph, .cue, .task: break
      }
    }
    // Take the task out of the page first, so that appending to it does not trigger a copy-on-write.
    lesson.pages[page].items[position] = .task(LessonTask(line: task.line))
    try edit(&task)
    lesson.pages[page].items[position] = .task(task)
  }

  private mutating func readGoal(_ text: String) throws(CommandSyntaxError) {
    let (expectation, warnings): (Expectation, [String]) = try Expectation.parse(text, usage: "goal EXPECTATION")
    for warning in warnings { warn(warning) }
    let goal = LessonTask.Goal(line: lineNumber, expectation: expectation)
    try editTask { $0.goals.append(goal) }
    if warnings.isEmpty { commands.checkValues(of: expectation, line: lineNumber) }
  }

  private mutating func beginSolution(_ rest: String) throws(CommandSyntaxError) {
    guard try Token.words(of: rest).isEmpty else {
      throw CommandSyntaxError("text after solution", expected: "the commands on the following lines, and then end")
    }
    let line: Int = lineNumber
    try editTask { task throws(CommandSyntaxError) in
      if task.solutionLine != nil { throw CommandSyntaxError("a second solution", expected: "only one on a page") }
      task.solutionLine = line
    }
    openSolutionLine = line
  }
}

// Checks that need the whole file.
extension LessonParser {
  mutating func finish() throws(CommandSyntaxError) -> Lesson {
    if let line: Int = commands.openBlockLine {
      lineNumber = line
      throw CommandReader.unclosedBlock
    }
    if let line: Int = openSolutionLine {
      lineNumber = line
      throw CommandSyntaxError("solution without end", expected: "end after its last command")
    }
    if let flaw = commands.givenFlaw {
      lineNumber = flaw.line
      throw flaw.problem
    }
    if lesson.title.isEmpty { throw CommandSyntaxError("the lesson has no title", expected: "# TITLE in the first line") }
    if lesson.teaches.isEmpty { throw CommandSyntaxError("the lesson has no summary", expected: "teaches TEXT") }
    if lesson.pages.isEmpty { throw CommandSyntaxError("the lesson has no page", expected: "page TITLE") }
    for page in lesson.pages { try check(page) }
    lesson.settings = commands.settings
    lesson.unnamedRules = commands.unnamedRules
    lesson.warnings = (lesson.warnings + commands.warnings).sorted { $0.line < $1.line }
    return lesson
  }

  private mutating func check(_ page: Lesson.Page) throws(CommandSyntaxError) {
    lineNumber = page.line
    switch page.items.last {
    case .paragraph?, .task?: break
    case .question(let question)? where question.isOpenEnded: break
    default:
      throw CommandSyntaxError("the page \"\(page.title)\" does not end with text", expected: "| TEXT after the last command or question")
    }
    var hasClaim: Bool = false
    var hasCommand: Bool = false
    for item in page.items {
      switch item {
      case .paragraph(let paragraph): hasClaim = hasClaim || paragraph.spans.contains { $0.claim != nil }
      case .step(let step): if step.command.expectation != nil { hasClaim = true } else { hasCommand = true }
      case .question(let question):
        hasClaim = true
        try check(question)
      case .task(let task):
        hasClaim = true
        guard task.goals.isEmpty else { break }
        lineNumber = task.line
        throw CommandSyntaxError("the task has no goal", expected: "goal EXPECTATION on this page")
      case .cue(let cue): try check(cue)
      }
    }
    if hasCommand && !hasClaim {
      throw CommandSyntaxError(
        "the page \"\(page.title)\" runs commands but checks nothing", expected: "{TEXT|QUERY} in a sentence, or expect …")
    }
  }

  private mutating func check(_ cue: LessonCue) throws(CommandSyntaxError) {
    guard case .exhibit(let exhibit) = cue.target else { return }
    do throws(CommandSyntaxError) { try exhibit.check(in: commands.settings) } catch {
      lineNumber = cue.line
      throw error
    }
  }

  private mutating func check(_ question: LessonQuestion) throws(CommandSyntaxError) {
    if question.isAnsweredByNode || question.isOpenEnded { return }
    if question.options.count >= 2 && question.options.count(where: { $0.isRight }) == 1 { return }
    lineNumber = question.line
    throw CommandSyntaxError(
      "a question needs at least two options, exactly one of them right",
      expected: "- WRONG lines and one + RIGHT line, or no options if the answer is a node")
  }
}
