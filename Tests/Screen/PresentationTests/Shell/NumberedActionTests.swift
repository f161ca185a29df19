import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("A numbered action means the same everywhere") struct NumberedActionTests {
  /// What a numbered action can change.
  private struct Effect: Equatable {
    let event: Int
    let digest: UInt64
    let selectedNode: NodeID
    let dialogs: [String]

    init(_ screen: ClusterScreen) {
      event = screen.cursor
      digest = screen.run.stateDigest()
      selectedNode = screen.session.selection.node
      dialogs = screen.stack.map(\.kind.place)
    }
  }

  enum Surrounding: CaseIterable {
    case why, whyNot, recovery, inspector, life, twoViews, viewOverList
    case results, logs, messages, enlargedMessages, votes, events
    case help, presenter, stage, lesson, lessonWithView, talk, talkWithView

    func open(on driver: ScreenDriver) {
      switch self {
      case .why: driver.type("w")
      case .whyNot: driver.type("W")
      case .recovery: driver.type("R")
      case .inspector: driver.type("i")
      case .life: driver.command("follow x")
      case .twoViews: driver.type("iR")
      case .viewOverList: driver.type("Yw")
      case .results: driver.application.panes.focus.pane = .results
      case .logs: driver.application.panes.focus.pane = .logs
      case .messages: driver.application.panes.focus.pane = .messages
      case .enlargedMessages: driver.type("E")
      case .votes: driver.application.panes.focus.pane = .votes
      case .events: driver.type("Y")
      case .help: driver.type("?")
      case .presenter: driver.type("v")
      case .stage:
        driver.application.isHosted = true
        driver.application.showPlayStage(true)
      case .lesson: driver.type(":lesson leader-election\nG")
      case .lessonWithView: driver.type(":lesson leader-election\nGR")
      case .talk: driver.type(":open fast-commit\nvG")
      case .talkWithView: driver.type(":open fast-commit\nvGR")
      }
    }
  }

  private static let keys: String = "pPot&xXMiYWlh}{LHgG.S"

  @Test func everyNumberedActionIsTried() {
    let numbered = KeyBinding.table.filter { $0.action.takesNumber }.map { $0.keys[0] }
    #expect(Set(numbered) == Set(Self.keys.map { KeyEvent.character($0) }))
  }

  @Test(arguments: Sample.take(4, of: Surrounding.allCases)) func sameAsOnTheBareBoard(surrounding: Surrounding) throws {
    for seed in Seeds.range(usual: 5, sample: 1) {
      var run = Run(settings: ClusterSettings(seed: seed))
      for line in ["campaign 1", "settle", "crash 1", "campaign 5", "settle", "propose 2 x", "step \(4 + seed % 4)"] {
        try run.perform(line: line)
      }
      let start = ScreenDriver(ClusterScreen(run: run))
      surrounding.open(on: start)
      var board = ClusterScreen(run: start.application.run)
      board.session.selection = start.application.session.selection
      for (position, key) in Self.keys.enumerated() {
        // As the notice says, these go to a slide.
        if start.application.talk != nil && "gG".contains(key) { continue }
        // As the view says, its milestones are the request's steps.
        if surrounding == .life && "LH".contains(key) { continue }
        let node = (Int(seed) + position) % 5 + 1
        let numbers = "PxXtlhg".contains(key) ? ["1", "\(node)", "2\(node)"] : ["\(node)"]
        for keys in numbers.map({ $0 + String(key) }) {
          #expect(effect(of: keys, on: start.application) == effect(of: keys, on: board), "\(keys), seed \(seed)")
        }
      }
    }
  }

  private func effect(of keys: String, on screen: ClusterScreen) -> Effect {
    let driver = ScreenDriver(screen)
    driver.type(keys)
    if driver.application.isTyping { driver.press(.enter) }
    return Effect(driver.application)
  }

  private func recovery() -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.type("K5&23\n")
    return driver
  }

  @Test(arguments: [("3x", ["crash 3"]), ("2x", ["crash 2"]), ("4x", ["crash 4"]), ("23x", ["crash 2", "crash 3"])])
  func recoveryStaysOpenAndInThePresent(keys: String, commands: [String]) {
    let driver = recovery()
    #expect(driver.commands(of: keys) == commands)
    #expect(driver.application.run.branches.count == 1)
    #expect(driver.application.topOverlayName == RecoveryOverlay.place)
  }

  @Test func aBareDigitStillGoesToAVote() {
    let driver = recovery()
    let present = driver.application.cursor
    driver.type("2")
    let vote = driver.application.cursor
    #expect(vote < present)
    #expect(driver.picture(80, 24).contains("l at event \(present)"))
    driver.press(.backspace)
    #expect(driver.application.cursor == present)
    driver.press(.character("2"), .escape, .character("h"))
    #expect(driver.application.cursor == vote - 1)
  }

  @Test func aViewKeepsEnterAndEscAfterItsDigit() {
    let driver = ScreenDriver.opening()
    driver.type("w3\n")
    #expect(driver.application.cursor == 2)

    let other = ScreenDriver.opening()
    other.press(.character("w"), .character("3"), .escape)
    #expect(other.application.cursor == 6)
    #expect(other.application.topOverlayName == nil)
  }

  @Test func anAnswerNamesNoNode() throws {
    let driver = ScreenDriver.opening()
    driver.command("lesson leader-election")
    let page = try #require(driver.application.reader?.stops.firstIndex { $0.question != nil })
    driver.application.show(stop: page)
    driver.type("2x")
    #expect(driver.application.reader?.answers[page] == 1)
    #expect(driver.application.run.branches.count == 1)
    #expect(driver.noticeText.hasPrefix("The number answered the question."))
  }

  @Test(arguments: "o&Mi}{LHgG.S") func aRaceRefusesWhatItLacks(key: Character) {
    let driver = ScreenDriver.opening()
    driver.type("Fp\n3" + String(key))
    #expect(driver.noticeText.lowercased().contains("in a race"))
  }
}
