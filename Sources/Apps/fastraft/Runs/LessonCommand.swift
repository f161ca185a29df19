import ArgumentParser
import Explanations
import Exports
import Lessons
import Presentation
import Runs
import Simulation
import Tables
import TerminalUI
import TextFormats
import UserFiles

/// `fastraft lesson`: opens, lists, prints or checks lessons.
struct LessonCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lesson",
    abstract: "Open a lesson with its cluster next to the text, list all lessons, check a lesson, or grade attempts at its exercises.",
    discussion: """
      A lesson is a text file: a scenario with pages of text. fastraft runs the lesson and checks its expectations, the answers to its \
      questions, and its inline claims. For example, the inline claim {S1|leader} prints S1 and checks that S1 is the leader. The first \
      false claim is reported with its file and line.

      With --grade, the arguments after the lesson are hand-ins: share tokens, files that hold some, tables with a row for each student, \
      or scenario files. The exit status is 0 if every attempted task is solved, 1 if one is not, and 2 if a hand-in is unusable.
      """)

  @Argument(help: ArgumentHelp("Lesson files, or names of built-in lessons.", valueName: "file"), completion: Completions.lessons)
  var files: [String] = []

  @Flag(name: .long, help: "List the built-in lessons, exercises and talk in course order, with the chapter, length and summary of each.")
  var list = false

  @Flag(name: .long, help: "Run the lessons and check every claim. Without a file, check all built-in lessons.")
  var check = false

  @Flag(name: .long, help: "Print the lesson as text instead of opening it.")
  var text = false

  @Flag(name: .long, help: "Print the lesson as one web page, with its questions, instead of opening it.")
  var html = false

  @Option(
    name: .long,
    help: ArgumentHelp("The page to open or grade: its number, as the screen and --text show it, or its title.", valueName: "page"))
  var page: String?

  @Flag(name: .long, help: "Replay hand-ins, and print the result for each of the lesson's tasks.")
  var grade: Bool = false

  @Flag(name: .long, help: "With --grade, print each result as a line of JSON.")
  var json: Bool = false

  @Flag(name: .long, help: "With --grade, print a table of students and tasks as CSV.")
  var csv: Bool = false

  @OptionGroup var look: DisplayOptions

  @OptionGroup var audience: PresentationOptions

  func validate() throws {
    if grade {
      if files.count < 2 { throw ValidationError("lesson: expected a lesson and at least one attempt: lesson FILE --grade ATTEMPT…") }
      if check || text || html || list || audience.isGiven { throw ValidationError("lesson: --grade takes only --page, --json and --csv") }
      if json && csv { throw ValidationError("lesson: expected either --json or --csv") }
      return
    }
    if json { throw ValidationError("lesson: --json applies only to --grade") }
    if csv { throw ValidationError("lesson: --csv applies only to --grade") }
    if page != nil && (check || text || html || list) {
      throw ValidationError("lesson: --page applies to opening a lesson, and to --grade")
    }
    if files.isEmpty && !list && !check {
      throw ValidationError("lesson: expected a lesson file, the name of a built-in one, --list or --check")
    }
    if files.count > 1 && !check && !text { throw ValidationError("lesson: expected one lesson to open; --text prints several") }
    if html && (check || text || list || files.isEmpty) {
      throw ValidationError("lesson: --html prints one lesson; expected its name, and no --check, --text or --list")
    }
    if audience.isGiven && (check || text || html || files.isEmpty) {
      throw ValidationError(
        "lesson: --present and --autoplay cannot be used with --check, --text, --html or --list")
    }
  }

  func run() throws {
    if grade { return try printGrades() }
    if list { try printList() }
    var hasFailed = false
    let names = files.isEmpty && check ? BuiltInLesson.course.map(\.name) : files
    for name in names {
      if let talk = BuiltInTalk(named: name) {
        try run(talk)
        continue
      }
      let source = try LessonSource.load(name)
      let playback: LessonPlayback
      do throws(ScenarioFailure) { playback = try LessonPlayback(source.lesson, file: source.file, checksProse: check) } catch {
        Output.error("fastraft: \(error.description)")
        hasFailed = true
        continue
      }
      Output.warn(playback.proseWarnings, in: source.file)
      if html {
        let names = try audience.naming.with(ScreenSetting(look).configuration) ?? .paper
        try Output.document(WebPageExport.text(of: playback, names: names))
        return
      }
      if !check && !text {
        try open(playback, source: source.ownText)
        return
      }
      if check {
        try Output.line("\(source.file): holds; \(counted(playback.claimCount, "claim")), \(counted(playback.stops.count, "stop"))")
      } else {
        try printText(of: playback, names: audience.naming.names ?? .etcd)
      }
    }
    if hasFailed { throw ExitCode(1) }
  }

  private func open(_ playback: LessonPlayback, source: String) throws {
    let stop: Int? = try page.map(playback.position)
    let setting = try ScreenSetting(look)
    var model = setting.screen(for: playback, source: source)
    // An audience sees nothing but what was asked for, so the last page leads to no other lesson.
    if audience.present { model = ClusterScreen(lecture: [model]) }
    if let stop { model.show(stop: stop) }
    try audience.apply(to: &model, setting.configuration)
    var loop = try ScreenLoop(model: model, setting: setting)
    try loop.run()
  }

  private func run(_ talk: BuiltInTalk) throws {
    let start = try Start(file: talk.name, settings: ClusterSettings())
    let first = try TalkSource.slide(page ?? "1", of: start)
    let handout = first.talk.handout
    if html { return try Output.document(WebPageExport.text(of: handout, names: audience.naming.names ?? .paper)) }
    if check { return try Output.line("\(talk.name): holds; \(counted(handout.stops.count, "slide"))") }
    if text { return try Output.document(handout.text) }
    let setting = try ScreenSetting(look)
    var model = setting.screen(for: start.run, title: start.title)
    model.adopt(start.script)
    try audience.apply(to: &model, setting.configuration)
    model.presentFromStart()
    model.show(stop: first.position)
    if audience.autoplay { model.autoplay(true) }
    var loop = try ScreenLoop(model: model, setting: setting)
    try loop.run()
  }

  private func printGrades() throws {
    var grading = try Grading(arguments: files, page: page)
    if csv { return try grading.report(as: .csv) }
    try grading.report(as: json ? .json : .text)
  }

  private func printList() throws {
    var rows: [[String]] = []
    for (position, chapter) in CourseChapter.all.enumerated() {
      for lesson in chapter.lessons {
        let parsed = try lesson.lesson()
        let effort = lesson.statedEffort ?? parsed.readingTime
        let title = lesson.difficulty == nil ? parsed.title : "Exercise: \(parsed.title)"
        rows.append([lesson.name, "\(position) \(chapter.title)", effort, "\(title) – \(parsed.teaches)"])
      }
      guard position == 0 else { continue }
      rows += BuiltInTalk.all.map { [$0.name, "\(position) \(chapter.title)", $0.effort, "Talk: \($0.title) – \($0.teaches)"] }
    }
    // There are no heading lines, because scripts take the first word of every line for a name.
    let widths = (0..<3).map { column in rows.map { $0[column].count }.max() ?? 0 }
    for row in rows {
      let padded = zip(row, widths).map { $0.padded(toColumns: $1) }
      try Output.line((padded + row.suffix(1)).joined(separator: "  "))
    }
  }

  private func printText(of playback: LessonPlayback, names: MessageNames) throws {
    try Output.line(playback.lesson.title)
    for (position, stop) in playback.stops.enumerated() {
      try Output.write("\n\(position + 1). \(stop.title)\n")
      for line in stop.printedLines(using: names) { try Output.write(line + "\n") }
    }
  }
}
