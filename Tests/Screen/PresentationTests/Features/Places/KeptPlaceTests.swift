import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

extension ScreenDriver {
  /// The copy that the screen has last asked for, with all its additions.
  func copy() throws -> String {
    let updates = application.takePlaceUpdates(withCursor: true)
    for update in updates {
      copies[update.id] = update.kind == .removal ? nil : (update.kind == .addition ? copies[update.id] ?? "" : "") + update.text
    }
    return try #require(updates.last.flatMap { copies[$0.id] })
  }

  static func reopening(_ copy: String) throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    let isOpen = driver.application.reopen(copy, from: "copy")
    try #require(isOpen)
    return driver
  }

  func finishJob() {
    while application.topOverlayName == "a long command" { wait(1) }
  }

  /// Saves the run, and returns the text of the file.
  @discardableResult
  func save() throws -> String {
    command("save a")
    finishJob()
    guard case .save(let path, let text)? = effects().last else { throw CancellationError() }
    application.report("Saved \(path)")
    return text
  }
}

@Suite("A place that has changed is kept, and nothing is asked") struct KeptPlaceTests {
  private let driver = ScreenDriver.opening(nodes: 3)

  @Test(arguments: ["x", "l", "P}", ".", "\"hello\n", ":note hello\n", ":play 5 until leader 3\n", ":given\n"])
  func whateverAddsAnEventOrACaptionIsKept(keys: String) throws {
    #expect(!driver.application.hasPlaceUpdates)
    driver.type(keys + "Q")
    #expect(driver.effects() == [.quit])
    let reopened = try ScreenDriver.reopening(try driver.copy()).application
    #expect(reopened.run.allInputs == driver.application.run.allInputs && reopened.scriptText == driver.application.scriptText)
    #expect(reopened.run.settings == driver.application.run.settings)
  }

  @Test func messagesThatWereDeliveredByHandAreKept() throws {
    driver.type("p\n")
    try driver.save()
    #expect(!driver.application.isChanged)
    driver.press(.tab, .enter)
    #expect(try ScreenDriver.reopening(try driver.copy()).application.eventCount == driver.application.eventCount)
  }

  @Test(arguments: ["hhg", "w", "F", "\"x\n\"\u{7F}\n", ":open fast-commit\nG", ":lesson reads\nG", ":lesson elect-a-leader\n"])
  func lookingAroundLeavesNoCopy(keys: String) {
    for key in keys { key == "\u{7F}" ? driver.press(.backspace) : driver.type(String(key)) }
    #expect(driver.application.takePlaceUpdates(withCursor: true).isEmpty)
  }

  @Test func aCopyHasEveryBranchAndTheCursor() throws {
    // Restarting a node that is up is an event without a command.
    driver.type(":propose 2 first\n}:restart 1\nhhh:propose 3 second\n:branch mine\n:replay classic\n")
    driver.press(.escape)
    driver.type("hh")
    let run = driver.application.run
    let reopened = try ScreenDriver.reopening(try driver.copy()).application.run
    #expect(run.branches.count == 3 && reopened.branches.map { Array($0.inputs) } == run.branches.map { Array($0.inputs) })
    #expect(reopened.branches.map(\.name) == run.branches.map(\.name))
    #expect(reopened.bookmark == run.bookmark && reopened.stateDigest() == run.stateDigest())
  }

  @Test func aReopenedPlaceIsNotSavedUntilItIs() throws {
    driver.type("x")
    let resumed = try ScreenDriver.reopening(try driver.copy())
    #expect(resumed.application.isChanged && !resumed.application.hasPlaceUpdates)
    try resumed.save()
    #expect(resumed.application.takePlaceUpdates().map(\.kind) == [.removal])
  }

  @Test func theMovesOfAnUnsolvedExerciseAreKept() throws {
    driver.type(":lesson split-the-vote\ntll")
    let picture = driver.picture(80, 24).split(separator: "\n").prefix(20)
    let inputs = driver.application.run.allInputs
    driver.type("q")
    let resumed = try ScreenDriver.reopening(try driver.copy())
    #expect(resumed.application.run.allInputs == inputs && resumed.application.rules.isInExercise)
    #expect(resumed.picture(80, 24).split(separator: "\n").first == picture.first)
  }

  @Test func aDetourInATalkReopensInTheTalk() throws {
    driver.type(":open fast-raft-in-ten-minutes\n5\nK")
    let resumed = try ScreenDriver.reopening(try driver.copy())
    #expect(resumed.application.run.bookmark == driver.application.run.bookmark && resumed.shows("Off the script"))
    resumed.press(.pageDown)
    #expect(HostedScreen(resumed.application).slide == 4)
  }

  @Test func aCopyWhoseLessonIsGoneOpensAsARun() throws {
    driver.type(":lesson split-the-vote\nt")
    let copy = try driver.copy().replacing(PlaceCopy.line("lesson", "split-the-vote"), with: PlaceCopy.line("lesson", "withdrawn"))
    let resumed = try ScreenDriver.reopening(copy).application
    #expect(resumed.lessonStop == nil && resumed.run.allInputs == driver.application.run.allInputs)
  }

  @Test(arguments: ["", "cluster nodes=3\n", ": fastraft place 3\n", ": at 9 1\ncluster\n", ": at x\ncluster\n", "cluster\n!!\n"])
  func aDamagedCopyIsRefused(text: String) {
    let isOpen = driver.application.reopen(
      text.hasPrefix(": fast") ? text : PlaceCopy.firstLine + text + "+ 5 5\n: about 0 0 a\n", from: "a.place")
    #expect(!isOpen && driver.shows("a.place: is damaged") && driver.application.placeIDs.count == 1)
  }

  @Test(arguments: ["shrink committed any first", "replay classic", "goto 5\n:propose 1 third"])
  func savingOneBranchKeepsTheOthers(branching: String) throws {
    driver.type(":propose 2 first\n:settle\n:propose 3 precious\n")
    driver.command(branching)
    driver.finishJob()
    driver.press(.escape)
    try driver.save()
    let reopened = try ScreenDriver.reopening(try driver.copy()).application.run
    #expect(reopened.branches[0].inputs.contains(.propose(node: 3, value: "precious")))
  }

  @Test func aSaveThatFailedOrWasCalledOffSavesNothing() {
    driver.type("x:save old\n")
    driver.application.askToReplace(ExistingFile(name: "old", path: "/old", digest: nil, freeName: "old-2"), with: "")
    driver.type("n")
    driver.application.report("Opened a theme")
    driver.type(":save new\n")
    driver.application.report(problem: "new: cannot be written")
    driver.application.report("Opened a theme")
    #expect(driver.application.isChanged)
  }

  @Test func onlyACopyThatFailsIsAskedAbout() {
    driver.application.report(copyProblem: "the disk is full")
    driver.press(.escape)
    #expect(driver.shows("Autosave failed: the disk is full."))
    driver.application.askToQuit(despite: "the disk is full")
    driver.type("q")
    #expect(driver.effects().isEmpty && driver.application.topOverlayName == nil)
    for key: KeyEvent in [.character("y"), .control("c")] {
      driver.application.askToQuit(despite: "the disk is full")
      driver.press(key)
      #expect(driver.effects() == [.quitAnyway])
    }
    driver.application.report(copyProblem: nil)
    #expect(!driver.shows("Autosave failed"))
  }

  @Test func theWelcomeOffersTheNewestAndTheContentsListTheOthers() {
    driver.application.earlierPlaces = ["new", "old"].map { EarlierPlace(path: "/\($0).place", label: "the \($0) one", age: "just now") }
    driver.application.welcome()
    #expect(driver.picture(80, 24).contains("Reopen the new one"))
    driver.press(.enter)
    #expect(driver.effects() == [.open(path: "/new.place")])
    driver.type("x")
    #expect(driver.application.isChanged, "the offer takes no other key")
    driver.type("Okkkkk\nj\n")
    #expect(driver.effects() == [.open(path: "/old.place")])
  }

  @Test(arguments: [":play 5000\n", ":tick 300\n", "500l", ":load 200\n"]) func aRunStopsAtTheLimitOfAFile(keys: String) {
    driver.application.session.preferences.eventCountMax = 200
    driver.type("x" + keys)
    driver.finishJob()
    #expect(driver.application.eventCount <= 200 && driver.shows("a run has at most 200 events"))
    #expect(driver.application.run.allInputs.last == .crash(2, .now))
  }

  @Test func anEarlierReleasesAutosaveOpensAtItsCursor() throws {
    let text = "# Unsaved session\ncluster nodes=3\ncampaign 1\ncrash 2\n"
    #expect(Start(scenario: try Scenario.parse(text, file: "old", rules: .ofUnmarkedFiles), file: "old").run.cursor == 2)
    #expect(Start(scenario: try Scenario.parse(text + "# cursor=1\n", file: "old", rules: .ofUnmarkedFiles), file: "old").run.cursor == 1)
  }
}
