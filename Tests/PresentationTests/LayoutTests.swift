import Presentation
import TerminalUI
import Testing

@Suite("The main screen at every size") struct LayoutTests {
  private static let sizes = [(80, 24), (100, 30), (108, 30), (120, 36), (180, 50)]

  @Test(
    "| and Enter cut off the leader with a minority",
    arguments: [(3, "S1 | S2 S3"), (5, "S1 S2 | S3 S4 S5"), (9, "S1 S2 S3 S4 | S5 S6 S7 S8 S9")])
  func partition(nodes: Int, sides: String) throws {
    let stage = try Stage(nodes: nodes)
    stage.type("|")
    stage.press(.enter)
    for (width, height) in Self.sizes + [(60, 12)] { #expect(stage.picture(width, height).prefix(width).contains("Partitioned: " + sides)) }
    stage.type("C")
    #expect(!stage.shows("Partitioned"))
  }

  @Test("typed node numbers choose the sides, and replace an earlier partition") func chosenSides() throws {
    let stage = try Stage()
    for (keys, sides) in [("|25", "S1 S3 S4 | S2 S5"), ("|1|23", "S1 | S2 S3 | S4 S5"), ("|344", "S1 S2 S4 S5 | S3")] {
      stage.type(keys)
      stage.press(.enter)
      #expect(stage.shows("Partitioned: \(sides) "))
    }
  }

  @Test("the cluster pane has a box for every node", arguments: 1...9) func boxes(nodes: Int) throws {
    let stage = try Stage(nodes: nodes)
    for isSplit in nodes > 1 ? [false, true] : [false] {
      if isSplit { stage.press(.character("|"), .enter) }
      for (width, height) in Self.sizes where width >= 108 {
        let text = stage.picture(width, height)
        #expect(text.ranges(of: "╔").count == 1 && text.ranges(of: /╭[ ▸]S\d t/).count == nodes - 1, "\(text)")
      }
    }
  }

  @Test("explanations leave the logs visible", arguments: ["w", "W", "R", "i"]) func explanations(key: String) throws {
    let stage = try Stage()
    stage.type("P5l")
    func logs(_ width: Int, _ height: Int) -> [[Cell]] {
      let frame = stage.application.frame(size: Size(width: width, height: height), glyphs: .unicode)
      return (0..<(width < 108 ? 7 : 13)).map { Array(frame.row($0)) }
    }
    let before = Self.sizes.map(logs)
    stage.type(key)
    #expect(stage.application.nameOnTop != nil && Self.sizes.map(logs) == before)
  }

  @Test("the first screen offers three ways in, and any other key works at once") func welcome() throws {
    let stage = try Stage()
    stage.application.welcome()
    for (width, height) in Self.sizes {
      #expect(["60-second tour", "Start the lessons", "Play freely"].allSatisfy(stage.picture(width, height).contains))
    }
    let (tour, lessons) = (Stage(stage.application), Stage(stage.application))
    tour.type("a")
    lessons.type("b")
    #expect(tour.application.wakeAfterMilliseconds != nil && lessons.shows("What is a log"))
    stage.press(.character("p"), .enter, .character("l"))
    #expect(stage.shows("S2→all propose x") && !stage.shows("Welcome"))
  }

  @Test("the footer has at most ten keys, and the legend only what is on the screen") func footerAndLegend() throws {
    let stage = try Stage()
    stage.type("x")
    #expect(try #require(stage.picture(300, 60).split(separator: "\n").last).split(separator: "  ").count == 10)
    stage.type("I")
    #expect(stage.shows("Committed, and this node knows it") && !stage.shows("A partition"))
  }

  @Test("Y shows the events and hides them again, and a large terminal has them anyway") func events() throws {
    let stage = try Stage()
    #expect(!stage.shows("─ Events") && stage.picture(180, 50).contains("─ Events"))
    stage.type("Y")
    #expect(stage.shows("─ Events") && stage.picture(80, 24).contains("─ Events"))
    stage.type("Y")
    #expect(stage.shows("─ Messages"))
  }
}
