import Foundation
import NcursesTerminal
import Presentation
import Runs
import Simulation
import TerminalUI
import TextFormats
import UserFiles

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
  private let disk: MonkeyDisk
  /// Whether no other terminal continues this one's copies.
  private let isAlone: Bool
  /// The words of each place since the copies were last written.
  private var unwrittenWords: [Int: Set<String>] = [:]
  private var witness = PlaceWitness()
  /// The first broken promise.
  private(set) var problem: String?

  init(_ model: ClusterScreen, home: MonkeyHome, isAlone: Bool) {
    self.model = model
    self.isAlone = isAlone
    disk = MonkeyDisk(home)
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
    case .type(let keys):
      closeEverything()
      for key in keys { handle(key == "\n" ? .enter : .character(key)) }
    case .fillDisk(let fileSizeMax): disk.fileSizeMax = fileSizeMax
    case .deleteFolder:
      disk.home.deleteCopies()
      writeCopies()
    case .editFile(let text): disk.home.edit(adding: text)
    case .reopen(let position):
      closeEverything()
      if let path = disk.offeredPaths.dropFirst(position).first { answer(.open(path: path)) }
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
    let before = (script: model.scriptText, replacementCount: model.replacementCount)
    _ = model.elapse(milliseconds: milliseconds)
    checkWords(since: before, after: nil)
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
    let before = (script: model.scriptText, replacementCount: model.replacementCount)
    model.handle(key)
    checkWords(since: before, after: key)
    answerRequests()
  }

  private mutating func answerRequests() {
    witness.watch(model)
    for effect in model.takeEffects() { answer(effect) }
    if let path = model.takeDestination() {
      answers += 1
      if answers % 3 == 0 { model.askToReplace(destination: existingFile(named: path)) }
      if answers % 3 == 1 { model.refuseDestination(because: "\(path): cannot be written") }
    }
    witness.watch(model)
  }

  /// The event loop does this soon after a change.
  mutating func writeCopies(withCursor: Bool = false) {
    disk.apply(model.takePlaceUpdates(withCursor: withCursor), openIDs: model.placeIDs)
    if disk.problem == nil { disk.home.words.noteCopy(with: Set(unwrittenWords.values.joined())) }
    unwrittenWords = [:]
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
    case .mouse, .saveProgress, .copy, .fault, .removeCopy: break
    case .theme(let name): if answers % 5 == 0 { model.report(problem: "no theme \(name)") } else { model.adopted(theme: name) }
    case .save(let path, let text):
      if model.isSavingRun { checkOpening(text) }
      let exists = model.isSavingRun ? existingFile(named: path).digest != nil : answers % 3 == 0
      if answers % 7 == 0 {
        model.report(problem: "\(path): cannot be written")
      } else if exists {
        model.askToReplace(existingFile(named: path), with: text)
      } else {
        finishSaving(text, to: path)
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
    case .open(let name) where name == "talk.fastraft" && existingFile(named: name).digest != nil:
      let file = existingFile(named: name)
      let source = SourceFile(name: name, path: file.path, digest: file.digest ?? 0)
      do { try model.open(scenario: disk.home.text(at: file.path) ?? "", from: name, file: source) } catch { fail("\(error)") }
    case .open(let path):
      do { try model.load(scenario: answers % 2 == 0 ? "cluster nodes=3\ncampaign 1\nsettle\n" : "nonsense \u{1B}", from: path) } catch {
        model.report(problem: "\(error)")
      }
    }
  }

  private mutating func finishSaving(_ text: String, to path: String) {
    guard model.isSavingRun else { return model.report("saved \(path)") }
    let existing = existingFile(named: path)
    do {
      if existing.digest != nil { try disk.home.places.keepContents(of: existing.path) }
      try OutputFile(named: existing.path) { _ in nil }.replace(with: text)
    } catch { return fail("\(path): \(error)") }
    disk.home.words.noteFile(text)
    let lost = Self.words(of: model).subtracting(WordWitness.words(in: text))
    let isOwnFile = model.file?.name == path
    if isOwnFile && !lost.isEmpty { fail("saving leaves out \(lost.sorted()):\n\(text)") }
    // Under another name, one branch is saved. The other lines stay in the file that was opened.
    disk.home.words.noteDeletion(of: lost)
    witness.noteSaving(of: model)
    model.file = SourceFile(name: path, path: existing.path, digest: TextDigest.of(text.utf8))
    model.report("saved \(path)")
  }

  private func existingFile(named name: String) -> ExistingFile {
    let path = disk.home.path(ofDocument: name)
    return ExistingFile(name: name, path: path, digest: disk.home.text(at: path).map { TextDigest.of($0.utf8) }, freeName: "other")
  }
}

// The promises that hold whatever came before.
extension HeadlessScreen {
  private static let typedWord: String = "zq7k"
  private static let sizeForTypedWord = Size(width: 8, height: 1)

  private mutating func fail(_ text: String) { problem = problem ?? text }

  private static func words(of screen: ClusterScreen) -> Set<String> { WordWitness.words(in: screen.scriptText ?? "") }

  /// Only undo, redo, the key that deletes, and the end of a line that rewords may take words out of a script.
  private mutating func checkWords(since before: (script: String?, replacementCount: Int), after key: KeyEvent?) {
    guard let id = model.placeIDs.last else { return }
    guard before.script != model.scriptText else { return }
    let words = Self.words(of: model)
    unwrittenWords[id] = words
    guard model.replacementCount == before.replacementCount else { return }
    let lost = WordWitness.words(in: before.script ?? "").subtracting(words)
    guard !lost.isEmpty else { return }
    let picture = model.frame(size: Size(width: 200, height: 50), glyphs: .unicode).picture()
    let isSaid = ["Undid ", "Redid ", "Deleted ", "Reworded "].contains { picture.contains($0) }
    if key == nil || !isSaid { fail("the script has lost \(lost.sorted()):\n\(picture)") }
    disk.home.words.noteDeletion(of: lost)
  }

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
    var texts = (disk.home.documentPaths + disk.home.places.entries().map { $0.path }).compactMap { path in
      paths.contains(path) ? nil : disk.home.text(at: path)
    }
    for path in paths {
      let text = disk.home.text(at: path) ?? ""
      guard let work = disk.home.work(inCopy: text) else { return fail("a copy does not open:\n\(text)") }
      reopened.append(work)
      texts.append(work.script ?? "")
    }
    if case let missing = disk.home.words.missing(from: texts), !missing.isEmpty { fail("no file and no copy has \(missing)") }
    unwrittenWords = [:]
    if isAlone && disk.problem == nil && !witness.written.values.allSatisfy({ reopened.contains($0) }) {
      fail("a changed place has no copy")
    }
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
      var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "saved", rules: .ofUnmarkedFiles), file: "saved")
      runner.runToEnd()
      // A file that was opened with a mistake keeps it.
      if case .failed(let failure)? = runner.outcome, !model.hasFailedLine { fail("a saved run fails: \(failure)\n\(text)") }
    } catch { fail("a saved run does not open: \(error)") }
  }
}
