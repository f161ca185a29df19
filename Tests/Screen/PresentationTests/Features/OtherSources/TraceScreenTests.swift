import Exports
import Runs
import TerminalUI
import TestSupport
import Testing
import Traces
import UserFiles

@testable import Presentation

@Suite("The screen of a trace")
struct TraceScreenTests {
  private static let twoLeaders = """
    @raft {"node":"ann","event":"state","role":"leader","term":2}
    @raft {"node":"ann","event":"send","id":1,"to":"bob","type":"Ping","mood":"cheerful"}
    @raft {"node":"bob","event":"receive","id":1}
    @raft {"node":"bob","event":"state","role":"leader","term":2}
    FAIL: TestElection
    """

  private func screen(_ text: String, keys: String = "") throws -> ClusterScreen {
    var screen = ClusterScreen(trace: try TraceReader.runs(in: text), title: "run.log")
    for key in keys { screen.handle(key == "\n" ? .enter : .character(key)) }
    return screen
  }

  private func picture(_ screen: ClusterScreen, _ width: Int = 120, _ height: Int = 36) -> String {
    var screen = screen
    return screen.frame(size: Size(width: width, height: height), glyphs: .unicode).picture()
  }

  @Test("A trace opens at its first violation, with the traced program's node and message names") func opening() throws {
    let text = picture(try screen(Self.twoLeaders))
    for words in ["event 4/5", "VIOLATED: one-leader", "ann→bob Ping", "bob became leader in term 2"] { #expect(text.contains(words)) }
    #expect(!text.contains("Msg"))
    #expect(try picture(screen(Self.twoLeaders, keys: "w")).contains("fastraft lesson leader-election"))
  }

  @Test(arguments: [
    ("g", 0), ("2h", 2), ("G", 5), ("gL", 1), ("H", 1), ("/CHEERFUL\n", 2), ("magG'a", 4), (":line 3\n", 3), (":goto 9\n", 5),
  ])
  func travel(keys: String, step: Int) throws { #expect(try screen(Self.twoLeaders, keys: keys).cursor == step) }

  @Test("A failed test opens at its failure, before its nodes are shut down") func failure() throws {
    let text = """
      @raft {"node":0,"event":"state","role":"candidate","term":1}
          config.go:7: expected one leader, got none
      @raft {"node":0,"event":"crash"}
      --- FAIL: TestElection (5s)
      """
    #expect(try screen(text).cursor == 2)
    #expect(try picture(screen(text)).contains("The test failed: config.go:7: expected one leader, got none"))
    #expect(try picture(screen(text, keys: "w")).contains("At the end there is no leader."))
  }

  @Test(
    "The opening screen shows the leading finding whole",
    arguments: ["harmless-commit-leads", "size-message-of-2026", "conflict-kept-is-only-warning", "snapshot-resent-blamed-on-appends"],
    [(80, 24), (120, 36), (210, 60)])
  func leadingSentence(name: String, size: (width: Int, height: Int)) throws {
    let screen = try screen(SourceTree.text("Tests/Traces/\(name).log"))
    let sentence = try #require(screen.traceRun?.mainFinding).text
    let words = picture(screen, size.width, size.height).split(whereSeparator: \.isWhitespace)
    #expect(words.joined(separator: " ").contains(sentence))
  }

  @Test("The inspector shows unknown fields") func inspector() throws {
    #expect(try picture(screen(Self.twoLeaders, keys: "2gi"), 80, 40).contains("mood              cheerful"))
  }

  @Test("The inspector stays with its node, and finds a field's changes") func watching() throws {
    #expect(try picture(screen(Self.twoLeaders, keys: "ihhh")).contains("▸bob"))
    #expect(try screen(Self.twoLeaders, keys: "ihhhn").cursor == 4)
    #expect(try screen(Self.twoLeaders, keys: "2giN").cursor == 1)
    #expect(try picture(screen(Self.twoLeaders, keys: "in")).contains("bob's ‘role’ has no later change"))
  }

  @Test("Keys that would act on the cluster explain why they cannot", arguments: Array("pPoKxXt.SfM|cCdDsr+"))
  func refusal(key: Character) throws {
    #expect(try picture(screen(Self.twoLeaders, keys: String(key))).contains("you cannot act on them"))
  }

  @Test("It follows new events until the user moves, and stops at a violation") func following() throws {
    let lines = Self.twoLeaders.split(separator: "\n")
    func runs(_ count: Int) throws -> [TraceRun] { try TraceReader.runs(in: lines.prefix(count).joined(separator: "\n")) }
    var (idle, moved) = (try screen(String(lines[0])), try screen(String(lines[0]), keys: "h"))
    idle.update(try runs(3), isLive: true)
    #expect(idle.cursor == 3 && picture(idle).contains("live"))
    idle.update(try runs(5), isLive: true)
    moved.update(try runs(5), isLive: true)
    #expect(idle.cursor == 4 && moved.cursor == 0)
  }

  @Test("The list of runs opens another run") func runs() throws {
    let first = Self.twoLeaders.split(separator: "\n")[0]
    let text = "=== RUN TestA\n\(first)\n=== RUN TestB\n\(Self.twoLeaders)"
    #expect(try picture(screen(text)).contains("run 2/2 TestB"))
    #expect(try picture(screen(text, keys: "Bk\n")).contains("run 1/2 TestA"))
  }

  @Test("A trace with only client events is drawn too") func onlyClients() throws {
    let text = #"{"event":"call","id":1,"client":"c","op":"get","key":"k"}"# + "\n" + #"{"event":"return","id":1,"value":"ghost"}"#
    for keys in ["jU", "iq\tU"] { #expect(try picture(screen(text, keys: keys)).contains("[!! get k→ghost]")) }
  }

  @Test("Rows scroll where nodes do not fit") func manyNodes() throws {
    let text = (1...64).map { #"@raft {"node":"server-\#($0)","event":"state","role":"follower"}"# }.joined(separator: "\n")
    #expect(try picture(screen(text), 80, 24).contains("server-64 follower"))
    #expect(try picture(screen(text, keys: "63k"), 80, 24).contains("server-1  follower"))
  }

  @Test("Any key works at any size", arguments: Sample.isFull ? [(1, 1), (80, 24), (120, 36), (210, 60)] : [(80, 24)])
  func anyKey(width: Int, height: Int) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named("break-m25")).scenario(), file: "m25")
    _ = runner.runToEnd()
    let start = try screen(TraceExport.text(of: runner.run))
    for binding in KeyBinding.table {
      var screen = start
      for key in [KeyEvent.tab] + binding.keys.prefix(1) { screen.handle(key) }
      let text = screen.frame(size: Size(width: width, height: height), glyphs: .ascii).picture()
      #expect(text.allSatisfy { $0.isASCII }, "\(binding.action)")
    }
  }

  @Test("Text from the file is escaped on the screen and in every export") func hostileText() throws {
    let bad = #"\u001b]0;x\u0007</script><b>\n%%end;\u202e"#
    let text = """
      === RUN \u{1B}[31m<b>
      @raft {"node":"<b>\\u001b","event":"log","from":1,"entries":[{"term":1,"value":"\(bad)"}],"time":1}
      @raft {"node":"<b>\\u001b","event":"send","id":1,"to":"a b","type":"\(bad)","\(bad)":1,"time":2}
      @raft {"node":"a b","event":"receive","id":1,"time":3}
      @raft {"event":"call","id":1,"client":"\(bad)","op":"get","key":"\(bad)"}
      @raft {"event":"return","id":1,"value":"\(bad)"}
      """
    let start = try screen(text)
    let theme = try ThemeLibrary(environment: { _ in nil }).theme(named: "dark")
    func isHarmless(_ text: String) -> Bool { !text.unicodeScalars.contains { ($0.value < 0x20 && $0 != "\n") || $0 == "\u{202E}" } }
    for keys in ["", "w", "U", "Y", "B", "2gi"] { #expect(try isHarmless(picture(screen(text, keys: keys)))) }
    for format in ExportFormat.allCases {
      let exported = format.export(try #require(start.traceRun), title: "<b>", to: start.cursor).text
      #expect(isHarmless(exported), "\(format)")
      if format == .html || format == .mermaid { #expect(!exported.contains("<b>") && !exported.contains("\n%%end"), "\(format)") }
    }
    for part in [nil, ScreenPart.logs, .messages, .votes, .clients] {
      let picture = start.picture(.svg, of: part, size: Size(width: 120, height: 36), glyphs: .unicode, theme: theme)
      let svg = try #require(picture)
      #expect(isHarmless(svg) && !svg.contains("<b>") && svg.contains("<svg"))
    }
  }
}
