import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Lessons") struct LessonTests {
  private static let names = BuiltInLesson.all.map(\.name)

  private func play(_ text: String) throws -> LessonPlayback {
    try LessonPlayback(Lesson.parse(text, file: "l.lesson", rules: .current), file: "l.lesson")
  }

  private func lines(of name: String) throws -> [String] {
    try #require(BuiltInLesson.named(name)).text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  @Test("Lessons on classic Raft come first, and each has a summary, a question and claims") func catalogue() throws {
    #expect(BuiltInLesson.all.count == 31)
    #expect(Self.names.prefix(3) == ["raft-in-ten-minutes", "tour", "why-consensus"])
    let isFast = try BuiltInLesson.all.filter { $0.name != "tour" }.map { try $0.lesson().settings.fastPath }
    #expect(isFast == isFast.sorted { !$0 && $1 }, "lessons on Raft itself come first")
    for builtIn in BuiltInLesson.all {
      let lesson = try builtIn.lesson()
      #expect(!lesson.title.isEmpty && !lesson.teaches.isEmpty)
      #expect(lesson.pages.count >= 3)
      #expect(lesson.claimCount >= (builtIn.name == "tour" ? 10 : 15))
      let questions = lesson.pages.flatMap(\.items).filter { if case .question = $0 { true } else { false } }
      #expect(questions.isEmpty == (builtIn.name == "tour"))
      for case .question(let question) in questions {
        #expect(question.options.allSatisfy { $0.isRight || !$0.explanation.isEmpty }, "\(builtIn.name): \(question.text)")
      }
    }
  }

  @Test("Every claim of every built-in lesson holds", arguments: names) func holds(name: String) throws {
    let lesson = try #require(BuiltInLesson.named(name)).lesson()
    let playback = try LessonPlayback(lesson, file: name, checksProse: true)
    #expect(playback.proseWarnings + lesson.warnings == [])
    #expect(playback.claimCount == lesson.claimCount)
    #expect(playback.stops.map(\.event) == playback.stops.map(\.event).sorted())
    #expect(playback.run.cursor == playback.stops[0].event)
    for stop in playback.stops {
      let texts = stop.paragraphs.map(\.text) + [stop.question?.text ?? ""]
      #expect(texts.flatMap { $0.split(separator: " ") }.count <= 45, "\(stop.title) is too long for the stage")
    }
  }

  /// The pages, by lesson, whose query has the same answer before and after their events.
  private static let pagesWithUnchangedAnswers: [String: [String]] = [
    // The right prediction is that things stay as they are.
    "figure-2": ["Why the vote is on disk"],
    "figure-8": ["An entry on three nodes", "Why that is safe"],
    "membership-changes": ["Two new voters crash"],
    "partitions-and-stale-leaders": ["The network splits"],
    "pre-vote": ["Ask before campaigning"],
    "raft-in-ten-minutes": ["Is the entry in danger?"],
    "reads": ["A read at the stale leader"],
    "reads-by-lease": ["A read at the old leader"],
    "replication-and-commit": ["A third crash"],
    "split-votes-and-timers": ["Two candidates"],
    "timed-leases": ["A read without a lease"],
    "two-frontiers": ["The next leader"],
    "why-consensus": ["A write at S3"],
    // The answer can already be computed, but the page shows it only afterwards.
    "leader-dies-after-a-fast-commit": ["Voters report their entries"],
    "quorum-arithmetic": ["A fast quorum of six"],
  ]

  @Test("The cluster on the screen does not give away the answer to any question", arguments: names)
  func openQuestions(name: String) throws {
    let playback = try LessonPlayback(try #require(BuiltInLesson.named(name)).lesson(), file: name)
    var run = playback.run
    var unchanged: [String] = []
    for (stop, next) in zip(playback.stops, playback.stops.dropFirst()) {
      guard let question = stop.question, let query = question.query else { continue }
      run.checkout(0, at: next.event)
      let answer = try run.answer(query)
      run.checkout(0, at: stop.event)
      let eventsFollow = stop.event != next.event
      if eventsFollow, try run.answer(query) == answer { unchanged.append(stop.title) }
      #expect(run.cluster.network.messages.allSatisfy { !$0.message.reject }, "\(question.text)")
    }
    #expect(unchanged == Self.pagesWithUnchangedAnswers[name, default: []])
  }

  @Test("Falsifying any claim fails the check at its line", arguments: Sample.take(3, of: names)) func wrongSentence(name: String) throws {
    let lines = try lines(of: name)
    var (met, changed) = (0, 0)
    for (position, line) in lines.enumerated() where line.hasPrefix("|") {
      var from = line.startIndex
      while let open = line[from...].firstIndex(of: "{"), let bar = line[open...].firstIndex(of: "|") {
        met += 1
        from = line.index(after: bar)
        // Each corrupted claim requires rerunning the whole lesson, so corrupt only every third claim. That is enough to reveal whether the
        // check ignores some kind of claim entirely.
        guard met % 3 == 1 else { continue }
        var wrong = lines
        wrong[position] = line.replacingText(line.index(after: open)..<bar, with: "seventeen")
        let error = #expect(throws: ScenarioFailure.self) { try play(wrong.joined(separator: "\n")) }
        #expect(error?.line == position + 1)
        #expect(error?.message.contains("seventeen") == true)
        changed += 1
      }
    }
    #expect(met >= 10 && changed >= 4)
  }

  @Test("Marking the wrong option as right fails the check", arguments: Sample.take(4, of: names)) func wrongOption(name: String) throws {
    let lines = try lines(of: name).filter { !$0.hasPrefix("because ") }
    for (position, line) in lines.enumerated() where line.hasPrefix("- ") {
      // Corrupt the quiz by marking an adjacent option as the correct answer.
      var wrong = lines
      var other = position
      while lines[other].hasPrefix("-") || lines[other].hasPrefix("+") { other -= 1 }
      other += 1
      while !lines[other].hasPrefix("+") { other += 1 }
      wrong[position] = "+" + line.dropFirst()
      wrong[other] = "-" + lines[other].dropFirst()
      let error = #expect(throws: ScenarioFailure.self) { try play(wrong.joined(separator: "\n")) }
      #expect(error?.message.contains("is marked as") == true)
    }
  }

  @Test("Omitting a command fails the check", arguments: names) func missingCommand(name: String) throws {
    let lines = try lines(of: name)
    let position = try #require(lines.firstIndex { $0.hasPrefix("campaign") || $0.hasPrefix("tick") })
    var wrong = lines
    wrong[position] = ""
    #expect(throws: ScenarioFailure.self) { try play(wrong.joined(separator: "\n")) }
  }

  @Test("Free play at any stop leaves the lesson unchanged") func freePlay() throws {
    let lesson = try #require(BuiltInLesson.named("the-fast-track")).lesson()
    let playback = try LessonPlayback(lesson, file: "the-fast-track")
    var run = playback.run
    let digests = playback.stops.map { stop in
      run.checkout(0, at: stop.event)
      return run.stateDigest()
    }
    for stop in playback.stops.dropLast() {
      run.checkout(0, at: stop.event)
      try run.perform(line: "propose 2 play")
      try run.perform(line: "settle")
      #expect(run.branch != 0)
    }
    for (stop, digest) in zip(playback.stops, digests) {
      run.checkout(0, at: stop.event)
      #expect(run.stateDigest() == digest)
    }
  }

  @Test("A lesson stops after text and at questions, and the next stop reveals the answer") func stops() throws {
    let playback = try play(
      """
      # Short
      teaches how lessons are cut into stops
      cluster nodes=3 seed=1 fast
      page One
      | Before.
      | Still the same paragraph.
      |
      | Another one.
      campaign 1
      settle
      | {S1|leader} leads.
      ? index a: Where?
      - 1
      + 2
      propose 1 a
      settle
      | At {two|index a}.
      page Two
      | There are {three|voters}.
      """)
    #expect(playback.stops.count == 4)
    #expect(playback.stops.map(\.pageNumber) == [1, 1, 1, 2])
    #expect(playback.stops[0].paragraphs.map(\.text) == ["Before. Still the same paragraph.", "Another one."])
    #expect(playback.stops[1].commands == ["campaign 1", "settle"])
    #expect(playback.stops[1].question?.options.map(\.text) == ["1", "2"])
    #expect(playback.stops.map(\.isReveal) == [false, false, true, false])
    #expect(playback.claimCount == 4)
  }

  @Test("Groups of nodes are drawn one per line, and a group called a majority must be one") func sets() throws {
    func lesson(_ groups: String) -> String {
      "# T\nteaches x\ncluster nodes=5 seed=7 classic\npage P\ncampaign 1\nsettle\nsets \(groups)\n| {S1|leader} leads."
    }
    let playback = try play(lesson("one majority: 1 2 3; know index 1: aware 1"))
    let picture = try #require(playback.stops[0].paragraphs.first?.sets)
    #expect(
      picture.lines == [
        "              S1  S2  S3  S4  S5  ", "one majority  ███████████         ", "know index 1  ███████████████████ ",
        "in both       ███████████         ",
      ])
    for wrong in ["one majority: 1 2; another: 3 4 5", "a fast quorum: 1 2 3; another: 3 4 5", "one: 1 2; other: 7"] {
      let error = #expect(throws: ScenarioFailure.self) { try play(lesson(wrong)) }
      #expect(error?.message.contains("the group") == true)
    }
    #expect(throws: ScenarioError.self) { try play(lesson("one: 1 2")) }
  }

  @Test("A question about a node needs no options, because the run determines the answer") func pointedQuestion() throws {
    let text = "# T\nteaches x\ncluster nodes=3 seed=7 classic\npage P\n| t\n? leader: Who wins?\ncampaign 2\nsettle\n| {S2|leader}."
    let question = try #require(try play(text).stops[0].question)
    #expect(question.isAnsweredByNode && question.options.map(\.text) == ["S1", "S2", "S3"])
    #expect(question.options.filter(\.isRight).map(\.text) == ["S2"])
    let error = #expect(throws: ScenarioFailure.self) {
      try play(text.replacing("campaign 2\nsettle", with: "crash 2").replacing("S2|", with: "Nobody|"))
    }
    #expect(error?.message.contains("can select only one node") == true, "\(String(describing: error))")
  }

  @Test(
    "An invalid lesson gets a one-line error with the file, the line and what was expected",
    arguments: [
      ("# T\nteaches x\n| text", 3, "page TITLE first"),
      ("# T\nteaches x\npage P\n| {two|delay}", 4, "did you mean \"delays\"?"),
      ("# T\nteaches x\npage P\n| {two delays}", 4, "{TEXT|QUERY}"),
      ("# T\nteaches x\npage P\nfly 3\n| t", 4, "a command, or | before text"),
      ("# T\nteaches x\npage P\n| t\nsettle", 3, "after the last command"),
      ("# T\nteaches x\npage P\nsettle\n| t", 3, "or expect"),
      ("# T\nteaches x\npage P\n? leader: Who?\n+ S1\n| t", 4, "one + RIGHT line"),
      ("# T\nteaches x\npage P\n? leeder: Who?\n| t", 4, "did you mean \"leader\"?"),
      ("# T\nteaches x\npage P\n- S1\n| t", 4, "? … before it"),
      ("# T\npage P\n| t", 3, "teaches TEXT"),
      ("# T\nteaches x\npage P\n| t\ncluster nodes=3\n| t", 5, "before the first page"),
    ])
  func notALesson(text: String, line: Int, expected: String) throws {
    let error = #expect(throws: ScenarioError.self) { try Lesson.parse(text, file: "mine.lesson", rules: .current) }
    let description = error?.description ?? ""
    #expect(description.hasPrefix("mine.lesson:\(line): "), "\(description)")
    #expect(description.contains(expected), "\(description)")
    #expect(!description.contains("\n"))
  }
}

extension String {
  fileprivate func replacingText(_ range: Range<Index>, with text: String) -> String {
    String(self[..<range.lowerBound]) + text + String(self[range.upperBound...])
  }
}
