import ArgumentParser
import NcursesTerminal
import Platform
import Presentation
import RaftRecording
import TerminalUI
import UserFiles

/// Connects the state of the screen with a terminal: reads keys, lets time pass, paints, carries out effects. The only place with a clock.
struct ScreenLoop<Model: ScreenModel> {
  private let session: TerminalSession
  private let library: ThemeLibrary
  private var application: Model
  private var theme: Theme
  private var files = SessionFiles { ProcessInfo.processInfo.environment[$0] }
  private var isOver = false
  /// What was copied last. A terminal may have refused it, and cuts it at its margin.
  private var copied: String?
  /// What became of the picture when the model heard of what happens elsewhere.
  enum News {
    case same, changed
    /// More is waiting.
    case changesOn
    /// It has changed for the last time.
    case last
  }

  /// Brings the model what happens elsewhere; nil where nothing does.
  var feed: ((inout Model) -> News)?
  /// Gives real nodes an order, and tells the model what came of it.
  var send: ((ClusterOrder, inout Model) -> Void)?
  private var news = News.same

  init(model: Model, setting: ScreenSetting) throws {
    library = setting.library
    theme = setting.theme
    application = model
    do {
      let environment = ProcessInfo.processInfo.environment
      session = try TerminalSession(theme: setting.theme, color: setting.options.color ?? .auto, wantsASCII: setting.options.ascii) {
        environment[$0]
      }
    } catch {
      if case .typeCannotBeDrawnOn = error, model is ClusterScreen { throw Failure.unusable("\(error); use --plain for text output") }
      throw Failure.unusable("\(error)")
    }
    if setting.options.mouse { session.setMouse(true) }
    if setting.letsTerminalDecide && session.depth > .monochrome && brightness() == .light { use(theme: ThemeLibrary.lightName) }
  }

  /// What the terminal shows text on: what it says itself, if it does so at once, or what its environment says.
  private func brightness() -> Brightness? {
    session.askForBackground()
    let start = ContinuousClock.now
    while true {
      let left = Self.answerMilliseconds - Int((ContinuousClock.now - start) / .milliseconds(1))
      if left <= 0 || session.waitForBackground(milliseconds: left) { break }
    }
    return session.background ?? ProcessInfo.processInfo.environment["COLORFGBG"].flatMap(Brightness.init(colorFGBG:))
  }

  /// How long the first picture waits for the terminal's answer: nobody notices, and most answer in a tenth of it.
  private static var answerMilliseconds: Int { 150 }

  /// Asks whether to go on where an earlier program ended that had no time to ask.
  mutating func offerUnsavedSession() {
    let environment = ProcessInfo.processInfo.environment
    if let path = SessionFiles.takeLeft(environment: { environment[$0] }) { application.offer(unsavedSession: path) }
  }

  /// Runs until a person quits or a signal ends the program. Whatever happens, the terminal is given back.
  mutating func run() throws {
    defer { session.close() }
    var isDirty = true
    var last = ContinuousClock.now
    var painted = last - Self.paintingLatest
    while !isOver {
      // Whoever types faster than the screen can be painted sees less of it, and never waits.
      let isBusy = session.hasWaitingInput || news == .changesOn
      if isDirty && (!isBusy || ContinuousClock.now - painted >= Self.paintingLatest) {
        session.paint(application.frame(size: session.size, glyphs: session.glyphs))
        isDirty = false
        painted = ContinuousClock.now
      }
      let event = session.nextEvent(timeoutMilliseconds: wakeAfterMilliseconds)
      // Whole milliseconds only; the rest counts next time.
      let elapsed = Int((ContinuousClock.now - last) / .milliseconds(1))
      last += .milliseconds(elapsed)
      let hasMoved = application.elapse(milliseconds: elapsed)
      news = feed?(&application) ?? .same
      if news != .same { isDirty = true }
      if news == .last { feed = nil }
      switch event {
      case .key(.control("l")):
        session.redraw()
        isDirty = true
      case .key(let key):
        application.handle(key)
        isDirty = true
      case .timeout: isDirty = isDirty || hasMoved
      case .ended(let signal):
        session.close()
        if let path = files.path { Output.error("fastraft: \(Self.farewell(path))") }
        throw ExitCode(signal.exitStatus)
      }
      carryOutEffects()
      keepWork()
    }
    // Whoever quits was asked, or has said not to be.
    files.remove()
    session.close()
    if let copied { try Output.line(copied) }
  }

  /// How long the loop may sleep. What happens elsewhere is looked at often enough to seem immediate.
  private var wakeAfterMilliseconds: Int? {
    let next = application.wakeAfterMilliseconds
    return feed == nil ? next : min(next ?? 50, news == .changesOn ? 1 : 50)
  }

  /// Writes down what was done before anything else can go wrong.
  private mutating func keepWork() {
    let before = files.path
    switch application.takeWork() {
    case .nothing: files.remove()
    case .whole(let branch, let text): files.write(branch: branch, text)
    case .more(let text): files.append(text)
    }
    if files.path != before { session.setFarewell(files.path.map { "fastraft: \(Self.farewell($0))" } ?? "") }
  }

  private static func farewell(_ path: String) -> String {
    "your session is saved in \(path); you can resume it at the next start"
  }

  /// How long keys may keep the screen from being painted.
  private static var paintingLatest: Duration { .milliseconds(100) }

  private mutating func carryOutEffects() {
    for effect in application.takeEffects() {
      switch effect {
      case .quit: isOver = true
      case .theme(let name): use(theme: name)
      case .mouse(let isOn): session.setMouse(isOn)
      case .save(let path, let text): save(path, text)
      case .replace(let path, let text): save(path, text, isReplacing: true)
      case .picture(let path, let format, let part):
        if let text = application.picture(format, of: part, size: session.size, glyphs: session.glyphs, theme: theme) { save(path, text) }
      case .keepProgress(let text):
        // Another window may have read on meanwhile.
        var progress = LessonProgress(text: text)
        progress.add(LessonProgress(text: StateFile.lessons.read()))
        StateFile.lessons.write(progress.text)
      case .copy(let text):
        session.copy(base64: Data(text.utf8).base64EncodedString())
        copied = text
      case .order(let order): send?(order, &application)
      case .open(let path): open(path)
      }
    }
  }

  private mutating func use(theme name: String) {
    do {
      theme = try library.theme(named: name)
      session.setTheme(theme)
      application.adopted(theme: name)
    } catch { application.report(problem: "\(error)") }
  }

  private mutating func save(_ name: String, _ text: String, isReplacing: Bool = false) {
    do {
      let file = try TextFile.output(name)
      if !isReplacing && file.obstacle == .exists { return application.askToReplace(file: name, with: text) }
      if isReplacing { try TextFile.replace(name, text) } else { try TextFile.writeNew(name, text) }
      application.report("Saved \(file.path)")
    } catch { application.report(problem: "\(error)") }
  }

  private mutating func open(_ path: String) {
    do {
      let text = try TextFile.read(path, expected: "a scenario file or the name of a built-in scenario")
      try application.load(scenario: text, from: path)
    } catch { application.report(problem: "\(error)") }
  }
}
