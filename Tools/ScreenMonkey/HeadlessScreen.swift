import Foundation
import NcursesTerminal
import Presentation
import Runs
import Simulation
import TerminalUI

/// Drives a screen model without a terminal, simulating both success and failure for the side effects that it requests.
struct HeadlessScreen {
  var model: ClusterScreen
  private var size = Size(width: 120, height: 36)
  private var decoder = InputDecoder()
  private var answers = 0
  private(set) var eventCount = 0
  /// Whether the frame predates the last key.
  private var isDirty: Bool = true
  /// Whether a click on the last line, which has the labelled buttons, is left out.
  private var avoidsFooter: Bool = false
  private let disk = MonkeyDisk()
  private var witness = PlaceWitness()
  /// The first broken promise.
  private(set) var problem: String?

  init(_ model: ClusterScreen) {
    self.model = model
    witness.watch(model)
  }

  mutating func perform(_ action: MonkeyAction) {
    switch action {
    case .press(let keys): for key in keys { handle(key) }
    case .send(let pieces, let pausesBetween):
      for piece in pieces {
        send(piece)
        if pausesBetween { pause() }
      }
      pause()
      checkDecoder()
    case .disturbPrompt(let opener, let disturbances): disturbPrompt(openedBy: opener, with: disturbances)
    case .propose(let value): for key in [.character("p"), .paste(value), .enter] as [KeyEvent] { handle(key) }
    case .proposeEarlier(let stepsBack):
      closeEverything()
      for _ in 0..<stepsBack { handle(.character("h")) }
      perform(.command("propose 1 earlier"))
    case .kill: startAgain()
    case .leave(let keys):
      closeEverything()
      for key in keys { handle(key == "\n" ? .enter : .character(key)) }
    case .fillDisk(let fileSizeMax): disk.fileSizeMax = fileSizeMax
    case .deleteFolder:
      disk.deleteFolder()
      writeCopies()
    case .command(let line):
      handle(.character(":"))
      for character in line { handle(.character(character)) }
      handle(.enter)
    case .paste(let text): handle(.paste(text))
    case .resize(let size):
      self.size = size
      handle(.resize(size))
      draw()
    case .wait(let milliseconds):
      // Like the real event loop, never sleep past the model's next wake-up.
      let step = min(model.wakeAfterMilliseconds ?? milliseconds, milliseconds)
      elapse(milliseconds: step)
    case .draw: draw()
    }
  }

  private mutating func elapse(milliseconds: Int) {
    _ = model.elapse(milliseconds: milliseconds)
    answerRequests()
  }

  private mutating func send(_ bytes: [UInt8]) {
    decoder.feed(bytes)
    takeKeys()
  }

  private mutating func pause() {
    while decoder.timeoutMilliseconds != nil { decoder.handleTimeout() }
    takeKeys()
  }

  private mutating func takeKeys() {
    while let key = decoder.next() { handle(key) }
  }

  @discardableResult
  mutating func draw() -> CellBuffer {
    let picture = model.frame(size: size, glyphs: answers % 2 == 0 ? .unicode : .ascii)
    precondition(picture.size == size)
    isDirty = false
    return picture
  }

  mutating func handle(_ key: KeyEvent) {
    if case .mouse(let mouse) = key, case .press = mouse.action {
      if avoidsFooter && mouse.position.y == size.height - 1 { return }
      if isDirty { draw() }
    }
    eventCount += 1
    isDirty = true
    model.handle(key)
    answerRequests()
  }

  private mutating func answerRequests() {
    witness.watch(model)
    for effect in model.takeEffects() { answer(effect) }
    if let path = model.takeDestination() {
      answers += 1
      if answers % 3 == 0 { model.askToReplace(destination: path) }
      if answers % 3 == 1 { model.refuseDestination(because: "\(path): cannot be written") }
    }
    witness.watch(model)
  }

  /// The event loop does this soon after a change.
  mutating func writeCopies(withCursor: Bool = false) {
    disk.apply(model.takePlaceUpdates(withCursor: withCursor))
    model.report(copyProblem: disk.problem)
    witness.noteWriting()
  }

  private mutating func answer(_ effect: ScreenEffect) {
    answers += 1
    switch effect {
    case .quit:
      writeCopies(withCursor: true)
      if let problem = disk.problem { model.askToQuit(despite: problem) } else { startAgain() }
    case .quitAnyway: startAgain()
    case .mouse, .saveProgress, .copy, .fault: break
    case .theme(let name): if answers % 5 == 0 { model.report(problem: "no theme \(name)") } else { model.adopted(theme: name) }
    case .save(let path, let text):
      if model.isSavingRun { checkOpening(text) }
      switch answers % 3 {
      case 0: model.askToReplace(file: path, with: text)
      case 1: finishSaving(text, to: path)
      default: model.report(problem: "\(path): cannot be written")
      }
    case .replace(let path, let text):
      if model.isSavingRun { checkOpening(text) }
      finishSaving(text, to: path)
    case .picture(let path, let format, let part):
      _ = model.picture(format, of: part, size: size, glyphs: .unicode, theme: Theme(name: "plain"))
      model.report("saved \(path)")
    case .film(let request): model.export(request, size: size, glyphs: .unicode, theme: Theme(name: "plain"))
    case .open(let path) where disk.offeredPaths.contains(path):
      writeCopies()
      disk.reopen(path, on: &model)
      witness.noteReopening(of: model)
    case .open(let path):
      do { try model.load(scenario: answers % 2 == 0 ? "cluster nodes=3\ncampaign 1\nsettle\n" : "nonsense \u{1B}", from: path) } catch {
        model.report(problem: "\(error)")
      }
    }
  }

  private mutating func finishSaving(_ text: String, to path: String) {
    if model.isSavingRun { witness.noteSaving(of: model) }
    model.report("saved \(path)")
  }
}

// The promises that hold whatever came before.
extension HeadlessScreen {
  private static let typedWord: String = "zq7k"
  private static let sizeForTypedWord = Size(width: 8, height: 1)

  private mutating func fail(_ text: String) { problem = problem ?? text }

  private mutating func checkDecoder() {
    var copy = decoder
    copy.feed("?".utf8)
    if copy.next() != .character("?") { fail("the keyboard is dead") }
  }

  mutating func closeEverything() {
    handle(.escape)
    // Each Escape must close at least one dialog, and dialogs should never nest this deeply.
    for _ in 0..<40 where model.topOverlayName != nil { handle(.escape) }
    if let name = model.topOverlayName { fail("Escape does not close \(name)") }
  }

  mutating func checkHelp() {
    send(Array("?".utf8))
    if model.topOverlayName != "the help" { fail("? does not open the help") }
    handle(.escape)
  }

  private mutating func disturbPrompt(openedBy opener: Character, with disturbances: [MonkeyAction]) {
    closeEverything()
    handle(.character(opener))
    guard model.topOverlayName == "a prompt" else { return }
    for letter in Self.typedWord { handle(.character(letter)) }
    avoidsFooter = true
    for action in disturbances { perform(action) }
    avoidsFooter = false
    handle(.home)
    let isShown = draw().picture().contains(Self.typedWord)
    if !isShown && size.holds(Self.sizeForTypedWord) { fail("the typed text is not on the screen of \(size)") }
    handle(.escape)
  }

  /// Ends the program without writing anything more, and starts it again. Unless the user has been told that the copies fail, every changed
  /// place must reopen as it was when they were last written. The new start then continues with the newest.
  mutating func startAgain() {
    let paths = disk.offeredPaths
    var reopened: [PlaceWitness.Work] = []
    for path in paths {
      var screen = ClusterScreen(run: Run(settings: ClusterSettings()))
      let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
      guard screen.reopen(text, from: path), let run = screen.simulatedRun else { return fail("a copy does not open:\n\(text)") }
      reopened.append(PlaceWitness.Work(run))
    }
    if disk.problem == nil && !witness.written.values.allSatisfy({ reopened.contains($0) }) { fail("a changed place has no copy") }
    disk.startAgain()
    witness = PlaceWitness()
    model = ClusterScreen(run: Start(newCluster: ClusterSettings()).run)
    model.earlierPlaces = paths.map { EarlierPlace(path: $0, label: "a copy", age: "") }
    model.welcome()
    witness.watch(model)
    if !paths.isEmpty { handle(.enter) }
  }

  /// Saves the run, which ``answer(_:)`` then opens.
  mutating func checkSaving() {
    // A trace or a transcript has no run to save.
    guard model.simulatedRun != nil else { return }
    perform(.command("save monkey.fastraft"))
    while model.topOverlayName == "a long command" { elapse(milliseconds: 1) }
  }

  private mutating func checkOpening(_ text: String) {
    do {
      var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "saved"), file: "saved")
      runner.runToEnd()
      if case .failed(let failure)? = runner.outcome { fail("a saved run fails: \(failure)") }
    } catch { fail("a saved run does not open: \(error)") }
  }
}
