import Lessons
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import TextFormats

/// Rewrites a scenario or lesson with the variations in formatting and file encoding that different users and editors produce.
private struct Respeller {
  private let randomness: Randomness
  private var ordinal: UInt64 = 0

  init(seed: UInt64) { randomness = Randomness(seed: seed) }

  mutating func one<Choice>(of choices: [Choice]) -> Choice {
    ordinal += 1
    return choices[Int(randomness.draw(.target, ordinal: ordinal, below: UInt64(choices.count)))]
  }

  /// Reformats the text at random, encodes it in one of the supported file encodings, and returns the decoded result.
  mutating func saved(_ text: String) throws -> String {
    let lines = try SourceText.lines(of: text).map { try line($0) + one(of: ["", " ", "\t"]) }
    let plain = lines.joined(separator: one(of: ["\n", "\r\n", "\r"]))
    let file = "\u{FEFF}" + plain
    let littleEndian: [UInt8] = file.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    let bigEndian: [UInt8] = file.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
    return try SourceText.decode(one(of: [Array(plain.utf8), Array(file.utf8), littleEndian, bigEndian]))
  }

  private mutating func line(_ line: String) throws -> String {
    let words = line.split(separator: " ").map(String.init)
    guard let first = words.first else { return line }
    switch first {
    case "page", "teaches": return cased(first) + one(of: [" ", "\t", ": "]) + line.dropFirst(first.count + 1)
    case "|": return "|" + one(of: [" ", "\t"]) + line.dropFirst().replacing("|", with: one(of: ["|", " | "]))
    case "-": return one(of: ["-", "–"]) + line.dropFirst()
    case "cluster":
      return words.map { cased($0).replacing("=", with: one(of: ["=", " = ", ": "])) }.joined(separator: one(of: [" ", ", ", "\t"]))
    default: return Verbs.named(first) == nil ? line : try command(line, verb: first)
    }
  }

  private mutating func command(_ line: String, verb: String) throws -> String {
    var words = [cased(one(of: [verb] + Verbs.synonyms[verb, default: []]))]
    let tokens = try Token.words(of: line).dropFirst().map(\.text)
    for (position, word) in tokens.enumerated() {
      let isRequested = verb == "propose" ? position == 1 : ["put", "read"].contains(verb) && position > 0
      let isValue = isRequested || verb == "expect" && tokens[0] == "committed" && position == 2
      if isValue || word.isEmpty || word.contains(" ") || word.contains("[") {
        words.append(one(of: ["\"\(word)\"", "“\(word)”", "‘\(word)’"]))
      } else if let kind = MessageKind.networkKinds.first(where: { $0.description == word }) {
        words.append(cased(one(of: MessageNames.allCases).name(of: kind)))
      } else if word.contains(">") {
        words.append(word.replacing(">", with: one(of: [">", "->", "→", " → "])))
      } else if verb == "partition" {
        words.append(word == "|" ? word : one(of: ["", "S"]) + word + one(of: ["", ","]))
      } else if ["delay", "latency"].contains(verb) && position == tokens.count - 1 {
        words.append(word + one(of: ["", "ms", " ms"]))
      } else if ["cut", "reconnect"].contains(verb) {
        words.append(word.replacing("-", with: one(of: ["-", "–", "↔"])))
      } else {
        // Don't change the case of the arguments of `expect`, `play` and `contend`, because they may be values.
        words.append(["expect", "play", "contend"].contains(verb) && position > 0 ? word : cased(word))
      }
    }
    return one(of: ["", "  ", "\t"]) + words.joined(separator: one(of: [" ", "\t", "\u{A0}", "  "]))
  }

  private mutating func cased(_ word: String) -> String {
    one(of: [word, word.uppercased(), word.prefix(1).uppercased() + word.dropFirst()])
  }
}

@Suite("How a file is typed and saved does not change its run") struct RespellingTests {
  /// Settings and commands determine a run, so comparing the parsed scenarios is enough. For seed 1, the test also compares the final
  /// states.
  @Test(arguments: Sample.take(8, of: BuiltInScenario.all.map(\.name))) func scenarios(name: String) throws {
    let builtIn = try #require(BuiltInScenario.named(name))
    let clean = try builtIn.scenario()
    for seed in 1...Seeds.count(usual: 12, sample: 2) {
      var respeller = Respeller(seed: seed)
      let respelt = try Scenario.parse(try respeller.saved(builtIn.text), file: "\(name), seed \(seed)", rules: .current)
      #expect(respelt.text == clean.text && respelt.steps.map(\.line) == clean.steps.map(\.line) && respelt.warnings == [], "seed \(seed)")
      guard seed == 1 else { continue }
      var (first, second) = (ScenarioRunner(scenario: clean, file: name), ScenarioRunner(scenario: respelt, file: name))
      #expect(first.runToEnd() == second.runToEnd())
      #expect(first.run.stateDigest() == second.run.stateDigest())
    }
  }

  @Test(arguments: Sample.take(4, of: BuiltInLesson.all.map(\.name))) func lessons(name: String) throws {
    let builtIn = try #require(BuiltInLesson.named(name))
    let clean = try LessonPlayback(try builtIn.lesson(), file: name)
    for seed in 1...Seeds.count(usual: 3, sample: 1) {
      var respeller = Respeller(seed: seed)
      let respelt = try LessonPlayback(
        try Lesson.parse(try respeller.saved(builtIn.text), file: "\(name), seed \(seed)", rules: .current), file: name)
      #expect(respelt.run.journalText() == clean.run.journalText() && respelt.claimCount == clean.claimCount, "seed \(seed)")
      #expect(respelt.stops.map(\.paragraphs) == clean.stops.map(\.paragraphs), "seed \(seed)")
      #expect(respelt.stops.map(\.question) == clean.stops.map(\.question) && respelt.stops.map(\.title) == clean.stops.map(\.title))
    }
  }

  private func play(_ body: String) throws -> LessonPlayback {
    try LessonPlayback(
      try Lesson.parse("# T\nteaches x\ncluster nodes=3\npage P\ncampaign 1\nsettle\n" + body, file: "l", rules: .current), file: "l")
  }

  @Test func aQuotedLessonIsRead() throws {
    let lesson = try Lesson.parse("> # T\n> teaches x\n>\n> > page P\n> campaign 1\n> | {S1|leader} leads.", file: "l", rules: .current)
    #expect(lesson.title == "T" && lesson.pages.map(\.title) == ["P"] && lesson.pages[0].items.count == 2)
  }

  @Test func aClaimInAQuestionIsChecked() throws {
    let rest = " leads {S1, S2}. Who is next?\ncampaign 2\nsettle\n| Done."
    #expect(try play("? leader: {S1|leader}" + rest).stops[0].question?.text == "S1 leads {S1, S2}. Who is next?")
    let failure = #expect(throws: ScenarioFailure.self) { try play("? leader: {S3|leader}" + rest) }
    #expect(failure?.description == #"l:7: the text says "S3", but the run gives "S1""#)
    #expect(try play("| {S1|leader}\npage {S3|leader} leads\n| Text.").lesson.warnings.map(\.line) == [8])
  }

  @Test func claimsTakeWhatTheScreenPrints() throws {
    let playback = try play(
      "propose 2 x1\n| {no-op t1 ✓ ( x1 )|log 2} {S1–S3|members voters} {none|aware 2}\n? leader: Who?\n* S2\n+ S1\n* tick\n| So.")
    #expect(playback.stops[0].question?.options.map(\.text) == ["S2", "S1"])
    for claim in ["{no-op t1 ✓ [ x1 t1 ]|log 2}", "{S1-S2|members voters}", "{none|aware 1}"] {
      #expect(throws: ScenarioFailure.self) { try play("propose 2 x1\n| " + claim) }
    }
  }

  @Test func bracesListsAndRepeats() throws {
    let playback = try play(
      #"""
      repeat 2
        propose 1 x
        settle
      end
      | {{a|b}} \{c\} {S1, S2, and S3 | holders 3 ‘x’} hold {“x”|committed 3}.
      """#)
    #expect(playback.stops[0].paragraphs.map(\.text) == ["{a|b} {c} S1, S2, and S3 hold “x”."])
    #expect(throws: ScenarioFailure.self) { try play("| {S1, and S2|aware 1}") }
    #expect(throws: ScenarioError.self) { try play("repeat 2\n| {S1|leader}\nend\n| Text.") }
  }

  /// Text that merges with a neighbouring delimiter into a single `Character`, or is otherwise easy to mishandle.
  private static let awkward = [
    "\u{301}", "\u{1F3FD}", "\u{E33}", "\u{200D}", "\u{FE0F}", "\u{600}", "\u{110BD}", "\u{1}", "\u{1B}", "\u{7F}", "\u{FFFF}", "\u{FFFE}",
    "e\u{301}", "é",
  ]

  @Test("Awkward characters next to delimiters survive every parser byte for byte") func awkwardCharacters() throws {
    let delimiters = [
      " ", "\"", "\\", "#", "|", "=", ",", ">", "{", "}", ":", "‘", "’", "“", "”", "'", "\n", "\r", "\t", "\u{0}", "\u{2028}",
    ]
    for seed in 1...Seeds.count(usual: 300, sample: 60) {
      var dice = Respeller(seed: seed)
      let value = (0..<4).map { _ in dice.one(of: dice.one(of: [Self.awkward, delimiters])) }.joined()
      var run = Run(settings: ClusterSettings(nodeCount: 1))
      run.apply(.put(node: 1, key: value, value: value))
      var runner = ScenarioRunner(
        scenario: try Scenario.parse(try SourceText.decode(Array(run.journalText(title: value).utf8)), file: "f", rules: .current),
        file: "f")
      runner.runToEnd()
      for reopened in [runner.run, try ShareToken.open(try ShareToken(run).text).run] {
        guard reopened.eventCount == 1, case .put(_, let key, let stored)? = reopened.input(of: 1) else {
          throw CommandFailure(.expectation, "seed \(seed) lost its command")
        }
        #expect(Array(key.utf8) == Array(value.utf8) && Array(stored.utf8) == Array(value.utf8), "seed \(seed)")
      }

      let word = dice.one(of: Self.awkward) + dice.one(of: Self.awkward)
      let text = "#\(word)\nteaches \(word)\npage \(word)\n|\(word){\(word)|index \(word)}\(word)\n? voters:\(word)\n-\(word)\n+\(word)\n|x"
      let lesson = try Lesson.parse(text, file: "l", rules: .current)
      guard case .paragraph(let paragraph) = lesson.pages[0].items[0], case .question(let question) = lesson.pages[0].items[1],
        case .cluster(.index(let asked))? = paragraph.spans.compactMap(\.claim).first
      else { throw CommandFailure(.expectation, "seed \(seed) lost a line") }
      let texts = [lesson.title, lesson.teaches, lesson.pages[0].title, asked, question.text] + paragraph.spans.map(\.text)
      #expect(
        (texts + question.options.map(\.text)).map { Array($0.utf8) } == Array(repeating: Array(word.utf8), count: 10), "seed \(seed)")
      let toml = try TOMLParser.parse("a = [\"\(word)\",'\(word)',\"\"\"\(word)\"\"\"]#\(word)\nb = 1")
      guard case .table(let root) = toml.content, case .array(let strings)? = root["a"]?.content, root["b"] != nil else {
        throw CommandFailure(.expectation, "seed \(seed) lost a key")
      }
      #expect(strings.map(\.content) == Array(repeating: .string(word), count: 3))
    }
  }
}
