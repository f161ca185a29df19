import Presentation
import TerminalUI
import TestSupport
import Testing

@Suite("The main screen at every size") struct LayoutTests {
  private static let sizes = [(80, 24), (100, 30), (108, 30), (120, 36), (180, 50)]

  @Test(
    "| and Enter cut off the leader with a minority",
    arguments: [(3, "S1 | S2 S3"), (5, "S1 S2 | S3 S4 S5"), (9, "S1 S2 S3 S4 | S5 S6 S7 S8 S9")])
  func partition(nodes: Int, sides: String) throws {
    let driver = try ScreenDriver(nodes: nodes)
    driver.type("|")
    driver.press(.enter)
    for (width, height) in Self.sizes + [(60, 12)] {
      #expect(driver.picture(width, height).prefix(width).contains(width < 110 ? "Partitioned" : "Partitioned: " + sides))
    }
    driver.type("C")
    #expect(!driver.shows("Partitioned"))
  }

  @Test("typed node numbers choose the sides, and replace an earlier partition") func chosenSides() throws {
    let driver = try ScreenDriver()
    for (keys, sides) in [("|25", "S1 S3 S4 | S2 S5"), ("|1|23", "S1 | S2 S3 | S4 S5"), ("|344", "S1 S2 S4 S5 | S3")] {
      driver.type(keys)
      driver.press(.enter)
      #expect(driver.shows("Partitioned: \(sides) "))
    }
  }

  @Test("the board has a row for every node", arguments: Sample.last(3, of: Array(1...9))) func rows(nodes: Int) throws {
    let driver = try ScreenDriver(nodes: nodes)
    for isSplit in nodes > 1 ? [false, true] : [false] {
      if isSplit { driver.press(.character("|"), .enter) }
      for (width, height) in Self.sizes {
        let text = driver.picture(width, height)
        #expect(text.matches(of: /S(\d) (LEADER|follower) +t1/).map { Int($0.1) } == Array(1...nodes), "\(text)")
      }
    }
  }

  @Test("explanations leave the logs visible", arguments: Sample.take(1, of: ["w", "W", "R", "i"])) func explanations(key: String) throws {
    let driver = try ScreenDriver()
    driver.type("P5l")
    func logs(of driver: ScreenDriver, _ width: Int, _ height: Int) -> [Character?] {
      let logs = ScreenReader(driver.application.frame(size: Size(width: width, height: height), glyphs: .unicode)).logs
      return logs.keys.sorted().map { logs[$0]?.blocks[2]?.text.first(where: \.isLetter) }
    }
    for (width, height) in Self.sizes {
      let explained = ScreenDriver(driver.application)
      let plain = ScreenDriver(driver.application)
      #expect(logs(of: plain, width, height).contains("x"))
      explained.type(key)
      #expect(explained.application.topOverlayName != nil)
      #expect(logs(of: explained, width, height) == logs(of: plain, width, height))
    }
  }

  @Test("the welcome screen offers five ways to start, and any other key works at once") func welcome() throws {
    let driver = try ScreenDriver()
    driver.application.welcome()
    for (width, height) in Self.sizes {
      let choices = ["Learn Raft", "what Fast Raft changes", "60-second tour", "Start the lessons", "Try it yourself"]
      #expect(choices.allSatisfy(driver.picture(width, height).contains))
    }
    let (tour, lessons) = (ScreenDriver(driver.application), ScreenDriver(driver.application))
    tour.type("a")
    lessons.type("b")
    #expect(tour.application.wakeAfterMilliseconds != nil && lessons.shows("Why consensus?"))
    driver.press(.character("p"), .enter, .character("l"))
    #expect(driver.shows("client waits: x") && !driver.shows("Welcome"))
  }

  @Test("the footer has at most ten keys, and the legend only what is on the screen") func footerAndLegend() throws {
    let driver = try ScreenDriver()
    driver.type("x")
    #expect(try #require(driver.picture(300, 60).split(separator: "\n").last).split(separator: "  ").count == 10)
    driver.type("I")
    #expect(driver.shows("An entry that this node knows to be committed") && !driver.shows("A partition"))
  }

  @Test("Y toggles the events pane, which a large terminal shows by default") func events() throws {
    let driver = try ScreenDriver()
    #expect(!driver.shows("─ Events") && driver.picture(180, 50).contains("─ Events"))
    driver.type("Y")
    #expect(driver.shows("─ Events") && driver.picture(80, 24).contains("─ Events"))
    driver.type("Y")
    #expect(!driver.shows("─ Events"))
  }
}
