import Lessons
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats
import Themes
import Traces

/// Something to put on the screen.
enum Opening {
  case welcome
  case run(Start, origin: RunSource?)
  case race(Start, description: String)
  case talk(Start, name: String, slide: Int)
  case lesson(name: String, rules: Release? = nil)
  /// Another page of the open lesson, which keeps the reader's answers.
  case page(stop: Int)
  case trace([TraceRun], title: String, files: [String])
}

extension WebScreen {
  /// The most bytes that the files of one trace may have together. The module has far less memory than the terminal program.
  static let traceBytesMax: Int = 32 << 20
  private static let warningCountMax: Int = 5

  mutating func show(_ opening: Opening) {
    work = nil
    switch opening {
    case .welcome:
      screen.open(place: ClusterScreen(run: Self.newCluster), origin: nil)
      screen.closePlacesBehind()
      screen.welcome()
    case .run(let start, let origin):
      screen.open(place: ClusterScreen(run: start.run, scenarioTitle: start.title), origin: origin)
      screen.adopt(start.script)
      if let problem = start.problem { effects.append(.problem(problem)) }
    case .race(let start, let description):
      show(.run(start, origin: nil))
      do { try screen.openRace(description) } catch { effects.append(.problem(error.description)) }
    case .talk(let start, let name, let slide):
      show(.run(start, origin: .scenario(name)))
      show(slide: slide)
    case .lesson(let name, let rules): screen.openLesson(name, rules: rules)
    case .page(let stop):
      screen.interrupt()
      screen.show(stop: stop)
    case .trace(let runs, let title, let files):
      screen.open(place: ClusterScreen(trace: runs, title: title), origin: nil)
      effects.append(.openedTrace(files: files))
    }
  }

  mutating func show(slide: Int) {
    if HostedScreen(screen).slide == nil { screen.present(true) }
    screen.interrupt()
    screen.show(stop: slide)
    let count = HostedScreen(screen).slideCount
    if slide >= count { effects.append(.problem("the link names slide \(slide + 1), but the talk has \(count) slides")) }
  }

  /// Opens or closes the contents. They do not open over another dialog, which may be waiting for an answer.
  mutating func showContents(_ isShown: Bool) {
    if isShown && HostedScreen(screen).inputMode == .main { screen.interrupt(withActionNamed: "gallery") }
    if !isShown && HostedScreen(screen).showsContents { screen.interrupt() }
  }

  mutating func follow(_ link: PageLink?) throws(PageProblem) {
    switch link {
    case nil: show(.welcome)
    case .token(let text)?:
      let (token, race) = PageLink.tokenAndRace(in: text)
      let start: Start
      do { start = Start(shared: try ShareToken.open(token)) } catch { throw PageProblem(error.description) }
      show(race.map { .race(start, description: $0) } ?? .run(start, origin: nil))
    case .lesson(let path)?:
      let (name, page): (String, String?) = screen.course.lessonAndPage(in: path)
      if screen.origin == .lesson(name), let number = Int(page ?? "1"), number >= 1, number <= HostedScreen(screen).lessonStopCount {
        return show(.page(stop: number - 1))
      }
      show(.lesson(name: try item(.lesson, named: name).name + (page.map { "/" + $0 } ?? "")))
    case .scenario(let path)?:
      let (name, slide) = PageLink.scenarioAndSlide(in: path)
      let isOpen = screen.origin == .scenario(name) && HostedScreen(screen).showsTalk
      if isOpen { return show(slide: (slide ?? 1) - 1) }
      let lessons: [String] = screen.course.items(.lesson).map { $0.name }
      if (try? item(.scenario, named: name)) == nil && Keyword.match(name, in: lessons) != nil { return try follow(.lesson(path)) }
      let item: Course.Item = try item(.scenario, named: name)
      do { open(try Scenario.parse(item.text, file: item.file, rules: .ofUnmarkedFiles), item, slide: slide) } catch {
        throw PageProblem(error.description)
      }
    }
  }

  private mutating func open(_ scenario: Scenario, _ item: Course.Item, slide: Int? = nil) {
    let start = Start(scenario: scenario, file: item.file)
    show(slide.map { .talk(start, name: item.name, slide: $0 - 1) } ?? .run(start, origin: .scenario(item.name)))
    if BuiltInScenario.named(item.name)?.text != item.text { screen.file = SourceFile(name: item.file, path: item.file, digest: 0) }
  }

  private func item(_ kind: Course.Item.Kind, named name: String) throws(PageProblem) -> Course.Item {
    let names: [String] = screen.course.items(kind).map { $0.name }
    if let item = screen.course.item(kind, named: Keyword.match(name, in: names) ?? name) { return item }
    let hint: String = Keyword.hint(for: name, in: names, otherwise: "the contents list them all")
    throw PageProblem("unknown \(kind.rawValue) \(SourceText.excerpt(name)) in the link; \(hint)")
  }

  /// Opens a pasted link or token, unless the user is typing into a prompt.
  mutating func paste(_ text: String) throws(PageProblem) {
    var link = PageLink(address: text)
    var hasRace = false
    if case .token(let fragment)? = link { hasRace = PageLink.tokenAndRace(in: fragment).race != nil }
    if !hasRace, let token = ShareToken.find(in: text) { link = .token(token) }
    guard link != nil, HostedScreen(screen).inputMode != .typing else { return screen.handle(.paste(text)) }
    try follow(link)
  }

  /// Adds the lessons and scenarios to the course, applies a theme, and opens the first lesson or scenario. Trace files are read together
  /// as one trace, which is opened instead.
  mutating func open(_ files: [UserUpload]) throws(PageProblem) {
    if files.contains(where: { $0.isHandIn }) { return openGrades(with: files) }
    var traces: [UserUpload] = []
    var first: UserUpload.Contents?
    for file in files {
      guard let contents: UserUpload.Contents = checkedContents(of: file) else { continue }
      switch contents {
      case .trace: traces.append(file)
      case .theme(let loaded, let text):
        warn(loaded.warnings.map { $0.description })
        appearance.add(loaded, text: text)
        try? use(theme: loaded.theme.name)
        screen.report("Opened the theme \(loaded.theme.name)")
      case .lesson(_, let item), .scenario(_, let item):
        join(item)
        first = first ?? contents
      }
    }
    if !traces.isEmpty { return try openTrace(traces) }
    if case .lesson(_, let item)? = first { show(.lesson(name: item.name)) }
    if case .scenario(let scenario, let item)? = first { open(scenario, item) }
  }

  mutating func add(_ files: [UserUpload]) {
    for file in files {
      switch checkedContents(of: file) {
      case .lesson(_, let item)?: join(item)
      case .scenario(let scenario, let item)?:
        if let problem = Start(scenario: scenario, file: item.file).problem { effects.append(.problem(problem)) } else { join(item) }
      case .theme?, .trace?: effects.append(.problem("\(file.name): cannot be part of a course; expected a lesson or a scenario"))
      case nil: break
      }
    }
  }

  mutating func replaceCourse(with files: [UserUpload]) {
    screen.course = Course()
    for file in files {
      do throws(PageProblem) {
        switch try file.contents() {
        case .lesson(_, let item), .scenario(_, let item): screen.course.add(item)
        case .theme, .trace: break
        }
      } catch { effects.append(.problem(error.text)) }
    }
  }

  private mutating func join(_ item: Course.Item) {
    screen.course.add(item)
    effects.append(.added(kind: item.kind.rawValue, name: item.name, file: item.file, summary: item.summary, text: item.text))
  }

  /// Parses a file, checks a lesson's claims, and reports any problems. Returns nil if the file is unusable.
  private mutating func checkedContents(of file: UserUpload) -> UserUpload.Contents? {
    do throws(PageProblem) {
      let contents: UserUpload.Contents = try file.contents()
      if case .scenario(let scenario, _) = contents { warn(scenario.allWarnings().map { "\(file.name):\($0.line): \($0.message)" }) }
      if case .lesson(let lesson, _) = contents {
        warn(lesson.allWarnings().map { "\(file.name):\($0.line): \($0.message)" })
        do throws(ScenarioFailure) { _ = try LessonPlayback(lesson, file: file.name) } catch { throw PageProblem(error.description) }
      }
      return contents
    } catch {
      effects.append(.problem(error.text))
      return nil
    }
  }

  private mutating func openTrace(_ files: [UserUpload]) throws(PageProblem) {
    var reader = TraceReader(files: files.map { $0.name })
    guard files.reduce(0, { $0 + $1.bytes.count }) <= Self.traceBytesMax else {
      throw PageProblem("\(reader.title): is larger than \(Self.traceBytesMax >> 20) MiB, so it needs the terminal program: fastraft open")
    }
    do throws(TraceError) {
      for (number, file) in files.enumerated() { try reader.read(file.bytes, file: number) }
      let (runs, warnings): ([TraceRun], [String]) = try reader.checked(isComplete: true)
      if runs.isEmpty { throw reader.noEvents }
      warn(warnings)
      show(.trace(runs, title: reader.title, files: files.map { $0.name }))
    } catch { throw PageProblem(error.description) }
  }

  private mutating func warn(_ warnings: [String]) {
    effects += warnings.prefix(Self.warningCountMax).map { .problem("warning: \($0)") }
    if warnings.count > Self.warningCountMax { effects.append(.problem("\(warnings.count - Self.warningCountMax) more warnings")) }
  }
}
