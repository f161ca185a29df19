import Presentation
import TerminalUI
import Testing

@Suite("What an audience sees is accurate") struct AudienceTests {
  @Test("The result of a contended race is the sum of its rows, in both units", arguments: ["vFPL", "vFPLa"])
  func lostRace(keys: String) throws {
    let stage = try Stage()
    stage.type(keys)
    let picture = stage.picture(100, 30)
    #expect(picture.contains("CLASSIC by 37 ms: contention") && picture.contains("overall, classic leads by"), "\(picture)")
  }

  @Test("A presented race shows its messages or its logs") func raceDiagrams() throws {
    let stage = try Stage()
    stage.type("vFL")
    #expect(stage.picture(100, 30).contains("S2→all propose") && !stage.picture(100, 30).contains("x t1"))
    stage.type("E")
    #expect(stage.picture(100, 30).contains("x t1"))
  }

  @Test("Both diagrams of a race start at the last proposal, also after a leader change") func inStep() throws {
    let stage = try Stage()
    stage.type("vFpLKLPLpL")
    #expect(stage.picture(100, 30).ranges(of: "S2 proposes u").count == 2)
  }

  @Test("The tally that confirmed a read is not changed by later responses", arguments: [1, 2]) func readStays(node: Int) throws {
    let stage = try Stage()
    for line in ["put 1 k v", "settle", "read \(node) k", "settle"] { stage.command(line) }
    #expect(stage.shows("3 acks to confirm the read ✓"))
  }

  @Test("A value has its own colour, also in ASCII and across spans", arguments: [GlyphSet.unicode, .ascii])
  func values(glyphs: GlyphSet) {
    let text = glyphs.show(StyledText("S1's vote is for ‘") + StyledText("x", .match, .bold) + "’ now")
    #expect(text.spans.filter { $0.style.role == .value }.map(\.text).joined() == glyphs.show("‘x’"))
  }

  @Test("The inspector of a classic cluster does not mention the fast track") func classicInspector() throws {
    let stage = try Stage(isFast: false)
    stage.command("propose 1 x")
    stage.type("ki")
    #expect(stage.picture(120, 60).contains("quorum  3") && !stage.shows("approved") && !stage.shows(" fast "))
  }

  @Test("A share token is displayed without anything between its lines") func token() throws {
    let stage = try Stage()
    stage.type("PLLLLy")
    guard case .copy(let line)? = stage.effects().first else { throw CancellationError() }
    #expect(line.count > 80 && stage.picture(80, 24).filter { $0 != "\n" }.contains(line))
  }

  @Test("A race reports the result of its export") func raceExport() throws {
    let stage = try Stage()
    stage.type("FLe")
    #expect(stage.shows("export html race.html"))
    for _ in "race.html" { stage.press(.backspace) }
    stage.press(.enter)
    #expect(stage.shows("the file's name is missing"))
    stage.type("l")
    #expect(!stage.shows("the file's name is missing"))
  }

  @Test("The tally that won an election stays visible", arguments: [true, false]) func elected(isFast: Bool) throws {
    let stage = try Stage(isFast: isFast)
    stage.type("KtL")
    #expect(stage.picture(120, 36).contains(/term \d +S\d +[◆●·× ]+elected/), "\(stage.picture(120, 36))")
  }

  @Test("Each node has a lane") func lanes() throws {
    let (six, nine) = (try Stage(nodes: 6), try Stage(nodes: 9))
    for stage in [six, nine] { stage.command("propose 2 x") }
    #expect(six.picture(120, 36).contains(/S5 +S6/))
    #expect(nine.picture(80, 24).contains(/S1 +S2 +S3 +S4 +S5 +S6 +S7 +S8 +S9/))
  }
}
