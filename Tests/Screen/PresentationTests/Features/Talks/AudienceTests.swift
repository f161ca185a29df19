import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("Presentations are accurate") struct AudienceTests {
  @Test(
    "A contended race shows the same winner overall and in its row, in either time unit",
    arguments: [("vFPLE", "10 ms"), ("vFPLaE", "1 delay")])
  func lostRace(keys: String, margin: String) throws {
    let driver = try ScreenDriver()
    driver.type(keys)
    let picture = driver.picture(100, 30)
    for text in [
      "classic Raft wins by 216 ms", "Fast Raft wins by \(margin)", "it lost index 2", "Raft wins: mean",
    ] {
      #expect(picture.contains(text), "\(picture)")
    }
  }

  @Test("A lost race is not blamed on the leader's proposing, which both lanes share") func leaderProposes() throws {
    let text = "cluster nodes=3 seed=764 fast inflight=1 tuned\ncampaign 1\nsettle\nadd 5\nstep 5\ncampaign 1\npropose 1 u"
    var run = Run(settings: try Scenario.parse(text, file: "race", rules: .current).settings)
    for line in text.split(separator: "\n").dropFirst() { _ = try run.perform(line: String(line)) }
    let driver = ScreenDriver(ClusterScreen(run: run))
    driver.type("FLLLLLLE")
    let picture = driver.picture(180, 50)
    #expect(picture.contains(/classic Raft wins by \d+ ms\n/) && picture.contains("it was proposed at the leader"), "\(picture)")
  }

  @Test("A side of a partition counts only its voters") func learnerSide() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3, seed: 1, fastPath: false))
    for line in ["campaign 1", "settle", "learner 4", "settle", "partition 1 2 | 3 4"] { _ = try run.perform(line: line) }
    #expect(ScreenDriver(ClusterScreen(run: run)).picture(120, 36).contains("↑ quorum ↓ no quorum"))
  }

  @Test("A race does not promise a proposal from a node that is down") func proposerDown() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 1, seed: 1, fastPath: true))
    for line in ["campaign 1", "settle", "crash 1"] { _ = try run.perform(line: line) }
    let driver = ScreenDriver(ClusterScreen(run: run))
    driver.type("F")
    #expect(driver.picture(120, 36).contains("S1 is down. Press X to restart it."))
  }

  @Test("In presenter mode, a race shows its boards, and its logs on request") func raceDiagrams() throws {
    let driver = try ScreenDriver()
    driver.type("vFL")
    #expect(driver.picture(100, 30).ranges(of: "▶ commits").count == 2)
    #expect(!driver.picture(100, 30).contains("x t1"))
    driver.type("E")
    #expect(driver.picture(100, 30).contains("x t1"))
  }

  @Test("Both boards of a race start at the last proposal, also after a leader change") func inStep() throws {
    let driver = try ScreenDriver()
    driver.type("vFp\nLKLPLp\nL")
    #expect(driver.picture(100, 30).ranges(of: /(propose|forward) u/).count == 2)
  }

  @Test("The tally that confirmed a read is not changed by later responses", arguments: [1, 2]) func readStays(node: Int) throws {
    let driver = try ScreenDriver()
    for line in ["put 1 k v", "settle", "read \(node) k", "settle"] { driver.command(line) }
    driver.press(.tab, .tab)
    #expect(driver.shows("S1 confirmed the read with 3 acks"))
  }

  @Test("A value has its own colour, also in ASCII and across spans", arguments: [GlyphSet.unicode, .ascii])
  func values(glyphs: GlyphSet) {
    let text = glyphs.show(StyledText("S1's vote is for ‘") + StyledText("x", .match, .bold) + "’ now")
    #expect(text.spans.filter { $0.style.role == .value }.map(\.text).joined() == glyphs.show("‘x’"))
  }

  @Test("The inspector of a classic cluster does not mention the fast track") func classicInspector() throws {
    let driver = try ScreenDriver(isFast: false)
    driver.command("propose 1 x")
    driver.type("ki")
    #expect(driver.words(120, 60).contains("quorum 3") && !driver.shows("approved") && !driver.shows(" fast "))
  }

  @Test("A wrapped share token has no borders or padding between its lines") func token() throws {
    let driver = try ScreenDriver()
    driver.type("PLLLLy")
    guard case .copy(let line)? = driver.effects().first else { throw CancellationError() }
    #expect(line.count > 80 && driver.picture(80, 24).filter { $0 != "\n" }.contains(line))
  }

  @Test("A race reports the result of its export") func raceExport() throws {
    let driver = try ScreenDriver()
    driver.type("FLe")
    #expect(driver.shows("export html race.html"))
    for _ in "race.html" { driver.press(.backspace) }
    driver.press(.enter)
    #expect(driver.shows("export html race.html"))
    driver.press(.enter)
    driver.application.report("Saved race.html")
    #expect(driver.shows("Saved race.html"))
    driver.type("l")
    #expect(!driver.shows("Saved race.html"))
  }

  @Test("The tally that won an election stays visible", arguments: [true, false]) func elected(isFast: Bool) throws {
    let driver = try ScreenDriver(isFast: isFast)
    driver.type("KtL")
    #expect(driver.picture(80, 24).contains(/▶ wins|↑wins/))
    driver.press(.tab, .tab)
    #expect(driver.picture(120, 36).contains(/(?s)─ Votes .* term \d .* won with 3 votes/), "\(driver.picture(120, 36))")
  }

  @Test("The message diagram has a column for each node") func lanes() throws {
    let (six, nine) = (try ScreenDriver(nodes: 6), try ScreenDriver(nodes: 9))
    for driver in [six, nine] { driver.command("propose 2 x") }
    six.press(.tab)
    #expect(six.picture(120, 36).contains(/S5 +S6/))
    nine.type("E")
    #expect(nine.picture(80, 24).contains(/S1 +S2 +S3 +S4 +S5 +S6 +S7 +S8 +S9/))
  }
}
