import ArgumentParser
import Exports
import Lessons
import Presentation
import Runs
import Simulation
import TerminalUI
import Traces
import UserFiles

extension ScreenPart: ExpressibleByArgument {}

/// `fastraft export`: writes a run, or a picture of its screen, in another format.
struct ExportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export",
    abstract: "Export a run (web page, JSON Lines, ShiViz, Mermaid, trace, asciicast) or its screen (SVG, text).",
    usage:
      "fastraft export <file> ... --format <format> [--part <part>] [--page <page>] [--present] [--notes] [--output <path>] [--first-event <event>] [--to <event>] [--width <columns>] [--height <rows>] [--theme <name|path>] [--ascii] [--names <paper|etcd>]",
    discussion: Format.allCases.map { "\($0): \($0.help)." }.joined(separator: "\n"))

  enum Format: CaseIterable, ExpressibleByArgument, CustomStringConvertible {
    case run(ExportFormat)
    case screen(PictureFormat)
    case token

    static let allCases = ExportFormat.allCases.map(Format.run) + PictureFormat.allCases.map(Format.screen) + [.token]

    init?(argument: String) {
      guard let format = Self.allCases.first(where: { $0.description == argument.lowercased() }) else { return nil }
      self = format
    }

    static var allValueStrings: [String] { allCases.map(\.description) }

    var description: String {
      switch self {
      case .run(let format): format.rawValue
      case .screen(let format): format.rawValue
      case .token: "token"
      }
    }

    /// Whether the format is a still image of the screen.
    var isStill: Bool { if case .screen(let format) = self { format != .asciicast } else { false } }
    var isPage: Bool { if case .run(.html) = self { true } else { false } }
    /// Whether `--first-event` and `--to` select a range of events.
    var hasRange: Bool { ["asciicast", "mermaid", "svg"].contains(description) }

    var help: String {
      switch self {
      case .run(let format): format.help
      case .screen(let format): format.help
      case .token: "the run encoded as one line of text, as printed by fastraft share"
      }
    }
  }

  @Argument(
    help: ArgumentHelp(
      "A scenario or a lesson, as a file or by its built-in name, or a trace. Several lessons and talks make one handout.",
      valueName: "file"),
    completion: Completions.scenarios)
  var files: [String]

  private var file: String { files[0] }

  @Option(
    name: .long, help: ArgumentHelp("The output format: \(Format.allValueStrings.joined(separator: ", ")).", valueName: "format"))
  var format: Format

  @Option(name: .shortAndLong, help: ArgumentHelp("The output file. (default: standard output)", valueName: "path"), completion: .file())
  var output: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Export only one part of the screen, as svg or text. --part race compares the run's proposals on the fast and classic tracks.",
      valueName: "part"))
  var part: ScreenPart?

  @Option(
    name: .long,
    help: ArgumentHelp("The page of a lesson or the slide of a talk: its number, as the screen shows it, or its title.", valueName: "page"))
  var page: String?

  @Flag(name: .long, help: "Export a scenario as a talk, with its comments as captions, even if it has no show line.")
  var present: Bool = false

  @Flag(name: .long, help: "Add the speaker's notes to the slides, in html or text.")
  var notes: Bool = false

  @Option(
    name: .customLong("first-event"),
    help: ArgumentHelp(
      """
      The first event to include. Applies to asciicast and mermaid output, which otherwise covers the whole run, and to \
      '--part messages', which otherwise shows only the latest messages. Any other svg becomes an animation of the events.
      """, valueName: "event"))
  var from: Int?

  @Option(
    name: [.customLong("to"), .customLong("at")],
    help: ArgumentHelp(
      """
      The event to show in svg, text and token output. An html page opens at this event, and asciicast and mermaid output ends there, \
      as does any export of a trace. \
      (default: the last event; for html, the first election)
      """,
      valueName: "event"))
  var at: Int?

  @Option(name: .long, help: ArgumentHelp("The screen width for asciicast, svg and text output.", valueName: "columns"))
  var width: Int = 120

  @Option(name: .long, help: ArgumentHelp("The screen height for asciicast, svg and text output.", valueName: "rows"))
  var height: Int = 36

  @OptionGroup var naming: NamesOption

  @OptionGroup var look: PictureOptions

  func validate() throws {
    guard (80...400).contains(width), (24...200).contains(height) else {
      throw ValidationError("export: expected --width from 80 to 400 and --height from 24 to 200")
    }
    if part != nil && !format.isStill && !(part == .race && format.isPage) {
      throw ValidationError("export: --part applies only to the formats svg and text; --part race also works with html")
    }
    if from != nil && part != .messages && !format.hasRange {
      throw ValidationError("export: --first-event applies only to asciicast, mermaid, svg, and text with --part messages")
    }
    if from != nil && part == .race { throw ValidationError("export: --first-event does not apply to --part race") }
    if page != nil && at != nil { throw ValidationError("export: --page and --at both choose an event; expected one of them") }
    guard isLecture else { return }
    let subject = notes ? "--notes" : "a list of files"
    if part != nil || from != nil || at != nil { throw ValidationError("export: \(subject) takes no --part, --first-event or --at") }
    let isSlide = page != nil && format.isStill && !notes
    let isHandout = page == nil && (format.isPage || format.description == "text")
    if !isSlide && !isHandout { throw ValidationError("export: \(subject) makes a handout; expected html or text, and no --page") }
  }

  private var isLecture: Bool { files.count > 1 || notes }

  func run() throws {
    try TextFile.checkNew(output)
    if isLecture { return try write(try lectureHandout()) }
    if let lesson: LessonPlayback = try LessonSource.playback(ifLesson: file) { return try exportLesson(lesson) }
    let start: Start
    do { start = try Start(file: file, settings: ClusterSettings()) } catch {
      guard let runs = try TraceInput.runs(ifTrace: file) else { throw error }
      if page != nil { throw Failure(message: "export: --page applies only to a lesson or a talk; use --at for an event", status: 64) }
      return try exportTrace(runs)
    }
    if let problem = start.problem { throw Failure.failed(problem) }
    let slide = try page.map { try TalkSource.slide($0, of: start) }
    let isWholeTalk = (start.isTalk || present) && at == nil
    if let talk = slide?.talk ?? (isWholeTalk ? TalkSource(start) : nil), let handout = try handout(of: talk, at: slide?.position) {
      Output.warn(start.script?.warnings ?? [], in: file)
      return try write(handout)
    }
    if present { throw Failure(message: "export: --present needs a scenario with slides, and html, text, or svg with --page", status: 64) }
    let isWholePage = format.isPage && part == nil && at == nil
    if isWholePage && start.script?.hasCaptions == true { Output.warn(["the page has no captions; --present exports \(file) as a talk"]) }
    var run: Run = start.run
    let event: Int = try lastEvent(default: slide.map { $0.talk.handout.stops[$0.position].event } ?? run.eventCount, count: run.eventCount)
    // When exporting a web page without `--at`, leave the cursor at event 0. The page then opens at the first election.
    run.seek(to: isWholePage ? 0 : event)
    try write(try export(run, title: start.title ?? file))
  }

  /// Returns the event at which the export ends, after checking that `--first-event` and `--to` are in range.
  private func lastEvent(default usual: Int, count: Int) throws -> Int {
    let event: Int = at ?? usual
    guard (0...count).contains(event) else {
      throw Failure(message: "export: there is no event \(event); expected --at from 0 to \(count)", status: 64)
    }
    if let from, !(1...max(event, 1)).contains(from) {
      throw Failure(message: "export: --first-event \(from): expected an event from 1 to \(event), where the export ends", status: 64)
    }
    return event
  }

  private func write(_ exported: ExportedText) throws {
    if let output { try TextFile.writeNew(output, exported.text) } else { try Output.document(exported.text) }
    if let output, let mismatch = FileExtension.mismatch(of: output, with: format.description) { Output.warn(["\(output): \(mismatch)"]) }
    if let truncation = exported.truncation { Output.error("fastraft: warning: the export \(truncation.warning)") }
  }

  /// Whether the output is an animated SVG.
  private var isAnimation: Bool { from != nil && format.description == "svg" && part != .messages }

  /// Exports a lesson's screen, by default at its first page. Formats that hold a run get the lesson's run, by default all of it.
  private func exportLesson(_ lesson: LessonPlayback) throws {
    let stop: Int? = try page.map(lesson.position) ?? (format.isStill && from == nil && at == nil ? 0 : nil)
    let event: Int = try lastEvent(default: stop.map { lesson.stops[$0].event } ?? lesson.run.eventCount, count: lesson.run.eventCount)
    if format.isPage && part == nil { return try write(ExportedText(WebPageExport.text(of: lesson, names: naming.names ?? .paper))) }
    guard case .screen(let picture) = format, format.isStill else {
      var run: Run = lesson.run
      run.seek(to: event)
      return try write(try export(run, title: lesson.lesson.title))
    }
    var screen = ClusterScreen(lesson: lesson, themeName: "dark", themeNames: [], isMouseOn: false, keyMap: .standard)
    if let names = naming.names { screen.use(names) }
    if let stop { screen.show(stop: stop) } else { screen.show(event: event) }
    try write(try self.picture(of: screen, as: picture))
  }

  /// A talk as a web page, as text, or one slide as a picture. Nil if the export is about the run instead.
  private func handout(of talk: TalkSource, at position: Int?) throws -> ExportedText? {
    guard part == nil, from == nil else { return nil }
    if format.isPage { return ExportedText(WebPageExport.text(of: talk.handout, names: naming.names ?? .paper)) }
    guard case .screen(let still) = format, format.isStill else { return nil }
    guard position != nil || still == .text else { return nil }
    var screen = talk.screen(at: position ?? 0)
    if let names = naming.names { screen.use(names) }
    if position != nil { return try picture(of: screen, as: still) }
    let setting = try ScreenSetting(look.displayOptions())
    let glyphs: GlyphSet = setting.options.ascii ? .ascii : .unicode
    return ExportedText(screen.textOfSlides(size: Size(width: width, height: height), glyphs: glyphs, theme: setting.theme))
  }

  /// All slides of a lecture, or the one that `--page` names.
  private func lectureHandout() throws -> ExportedText {
    let setting = try ScreenSetting(look.displayOptions())
    let lecture = try LectureSource(files, setting: setting, messageNames: naming.names)
    var screen = lecture.screen
    if let page, case .screen(let still) = format {
      screen.showInLecture(slide: try lecture.position(ofPage: page))
      return try picture(of: screen, as: still)
    }
    if format.isPage { return ExportedText(WebPageExport.text(ofLecture: screen, names: naming.names ?? .paper, hasNotes: notes) ?? "") }
    let size = Size(width: width, height: height)
    let glyphs: GlyphSet = setting.options.ascii ? .ascii : .unicode
    return ExportedText(screen.textOfSlides(size: size, glyphs: glyphs, theme: setting.theme, hasNotes: notes))
  }

  /// Exports a trace, by default at the run and the event that `fastraft open` would show first.
  private func exportTrace(_ runs: [TraceRun]) throws {
    let setting = try ScreenSetting(look.displayOptions())
    var screen = ClusterScreen(trace: runs, title: file)
    screen.seek(to: try lastEvent(default: screen.cursor, count: screen.eventCount))
    switch format {
    case .run(let format) where part == nil:
      let last: Int = at == nil && format != .html && format != .mermaid ? screen.eventCount : screen.cursor
      if let run = screen.traceRun { try write(format.export(run, title: file, from: from, to: last)) }
    case .screen(let format) where part != .race:
      let size = Size(width: width, height: height)
      let glyphs: GlyphSet = setting.options.ascii ? .ascii : .unicode
      if isAnimation { return try write(try picture(of: screen, as: format)) }
      let first = from.map { min($0, screen.cursor) }
      if format == .asciicast {
        let events = max(first ?? 0, screen.recordedEvents.lowerBound)...screen.cursor
        return try write(ScreenFilm(screen, size: size, glyphs: glyphs, theme: setting.theme).recording(of: events))
      }
      let text =
        part.flatMap { screen.picture(format, of: $0, from: first, size: size, glyphs: glyphs, theme: setting.theme) }
        ?? screen.picture(format, of: nil, size: size, glyphs: glyphs, theme: setting.theme)
      try write(ExportedText(text ?? ""))
    default: throw Failure(message: "export: \(file) is a trace, so it cannot be exported as a share token or a race", status: 64)
    }
  }

  private func export(_ run: Run, title: String) throws -> ExportedText {
    let names: MessageNames = naming.names ?? .etcd
    switch format {
    case .run(.html) where part == .race: return ExportedText(makeScreen(run, title: title).racePage() ?? "")
    case .run(.mermaid): return MermaidExport.export(run, events: (from ?? 1)...max(run.cursor, 1), names: names)
    case .run(let format): return format.export(run, title: title, names: names)
    case .token: return ExportedText(try ShareCommand.token(of: run) + "\n")
    case .screen(let format):
      var screen = makeScreen(run, title: title)
      if format == .text { screen.showSummaryOfLoad() }
      return try picture(of: screen, as: format)
    }
  }

  private func makeScreen(_ run: Run, title: String) -> ClusterScreen {
    var screen = ClusterScreen(run: run, scenarioTitle: title)
    if let names = naming.names { screen.use(names) }
    return screen
  }

  private func picture(of screen: ClusterScreen, as format: PictureFormat) throws -> ExportedText {
    let setting = try ScreenSetting(look.displayOptions())
    let size = Size(width: width, height: height)
    let glyphs: GlyphSet = setting.options.ascii ? .ascii : .unicode
    if isAnimation, let from {
      return ScreenFilm(screen, size: size, glyphs: glyphs, theme: setting.theme).animation(
        of: min(from, screen.cursor)...screen.cursor, part: part)
    }
    if let part {
      return ExportedText(screen.picture(format, of: part, from: from, size: size, glyphs: glyphs, theme: setting.theme) ?? "")
    }
    if format == .asciicast {
      return ScreenFilm(screen, size: size, glyphs: glyphs, theme: setting.theme).recording(
        of: min(from ?? 0, screen.cursor)...screen.cursor)
    }
    return ExportedText(screen.picture(format, of: nil, size: size, glyphs: glyphs, theme: setting.theme) ?? "")
  }
}
