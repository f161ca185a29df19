import Presentation
import TerminalUI
import Testing

@Suite("What an audience sees is so") struct OnStageTests {
  @Test("A race that contention has lost is lost on both axes, by what its rows add up to", arguments: ["vFPL", "vFPLa"])
  func lostRace(keys: String) throws {
    let stage = try Stage()
    stage.type(keys)
    let picture = stage.picture(100, 30)
    #expect(picture.contains("CLASSIC by 217 ms: contention") && picture.contains("in all classic is ahead by 205 ms"), "\(picture)")
    var banner = CellBuffer(size: Size(width: 98, height: 3))
    BlockLetters("classic by 205 ms", Style(.text)).draw(in: banner.bounds, glyphs: .unicode, on: &banner)
    #expect(banner.picture().split(separator: "\n").allSatisfy(picture.contains))
  }

  @Test("A race on a projector has its messages, or its logs") func raceDiagrams() throws {
    let stage = try Stage()
    stage.type("vFL")
    #expect(stage.picture(100, 30).contains("»") && !stage.picture(100, 30).contains("[x₁]"))
    stage.type("E")
    #expect(stage.picture(100, 30).contains("[x₁]!"))
  }

  @Test("A race says what became of its export") func raceExport() throws {
    let stage = try Stage()
    stage.type("FLe")
    stage.press(.enter)
    #expect(stage.shows("the file's name is missing"))
    stage.type("l")
    #expect(!stage.shows("the file's name is missing"))
  }

  @Test("The vote that wins an election stays in sight", arguments: [true, false]) func elected(isFast: Bool) throws {
    let stage = try Stage(isFast: isFast)
    stage.type("KtL")
    #expect(stage.shows("ELECTED"), "\(stage.picture(120, 36))")
  }

  @Test("Each node has a lane, or the frame says how to see it") func lanes() throws {
    let (six, nine) = (try Stage(nodes: 6), try Stage(nodes: 9))
    for stage in [six, nine] { stage.command("propose 2 x") }
    #expect(six.shows("S6 F"))
    #expect(nine.picture(80, 24).contains("more lanes"))
  }
}
