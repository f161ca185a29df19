import Exports
import Runs
import TerminalUI
import TestSupport
import Testing
import Traces
import Transcripts

@testable import Presentation

@Suite("One screen for every source") struct SourceTests {
  enum Kind: CaseIterable {
    case simulation, trace, transcript
  }

  /// A screen at event 1 of at least ten events.
  private func screen(_ kind: Kind) throws -> ClusterScreen {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named("fast-commit")).scenario(), file: "s")
    _ = runner.runToEnd()
    let transcript = "add-nodes 3 voters=(1,2,3) index=2\n----\n\n" + String(repeating: "raft-state\n----\n\n", count: 11)
    var screen =
      switch kind {
      case .simulation: ClusterScreen(run: runner.run)
      case .trace: ClusterScreen(trace: try TraceReader.runs(in: TraceExport.text(of: runner.run)), title: "run.log")
      case .transcript: try ClusterScreen(transcript: TranscriptFile(parsing: transcript, name: "t"))
      }
    screen.seek(to: 1)
    return screen
  }

  private func type(_ keys: String, on screen: inout ClusterScreen) {
    for key in keys { screen.handle(key == "\n" ? .enter : .character(key)) }
  }

  @Test(arguments: Kind.allCases, [("l", 2), ("5lh", 5), ("5l2h", 4), ("7g", 7), ("3G", 3), ("3lmaG'a", 4), (":goto 6\n", 6)])
  func navigation(kind: Kind, move: (keys: String, event: Int)) throws {
    var screen = try screen(kind)
    type(move.keys, on: &screen)
    #expect(screen.cursor == move.event)
  }

  @Test(arguments: Kind.allCases) func playing(kind: Kind) throws {
    var screen = try screen(kind)
    type(" ", on: &screen)
    let hasMoved = screen.elapse(milliseconds: screen.wakeAfterMilliseconds ?? 0)
    #expect(hasMoved && screen.cursor == 2)
  }

  @Test(arguments: Kind.allCases) func pastesAndJumpsShowANotice(kind: Kind) throws {
    var screen = try screen(kind)
    screen.handle(.paste("K"))
    #expect(screen.session.notice?.text.hasPrefix("Pasted text was ignored") == true)
    type("maG'a", on: &screen)
    #expect(screen.session.notice?.text == "Jumped to mark a.")
  }

  @Test("No key or command changes the events of a read-only source", arguments: [Kind.trace, .transcript])
  func readOnly(kind: Kind) throws {
    let start = try screen(kind)
    let opensAnotherRun = ["tour", "given", "logs"]
    let lines =
      ScreenVerb.all.filter { !opensAnotherRun.contains($0.name) }.flatMap { [$0.name, $0.name + " 1"] } + [
        "crash 1", "export html race r",
      ]
    let inputs = KeyBinding.table.flatMap(\.keys).map { [$0] } + lines.map { (":" + $0).map(KeyEvent.character) + [.enter] }
    for keys in Sample.take(30, of: inputs) {
      for opening in [[], [KeyEvent.tab]] {
        var screen = start
        for key in opening + keys { screen.handle(key) }
        _ = screen.frame(size: Size(width: 80, height: 24), glyphs: .unicode)
        #expect(screen.isReadOnly && screen.eventCount == start.eventCount, "\(keys)")
      }
    }
  }
}
