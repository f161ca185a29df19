import Testing

@Suite("The debugger's commands work in the page's panes") struct PageDebuggerTests {
  @Test func aFoundScheduleSurvivesAReload() throws {
    let page = try PageDriver()
    try page.send("command", "find overwritten")
    try page.waitForRest()
    #expect(page.text.contains(/was [a-z]/), "\(page.text)")
    #expect(try page.reloaded().place == page.place)
  }

  @Test func aTalkWithItsRuleOnSurvivesAReload() throws {
    let page = try PageDriver()
    try page.send("link", "break-m4")
    for _ in 0..<40 where page.place[0] == "scenario" {
      try page.press("Enter")
      try page.waitForRest()
    }
    try #require(page.place[0] == "run" && page.place[5] != "0", "\(page.place)")
    let other = try page.reloaded()
    #expect(other.place == page.place)
    #expect(try other.link() == page.link())
  }

  @Test func aWatchStopsPlaying() throws {
    let page = try PageDriver()
    try page.send("command", "watch elected")
    try page.press("K", " ")
    try page.waitForRest()
    #expect(page.text.contains("is elected leader of term"), "\(page.text)")
    #expect(try page.reloaded().text.contains("watch"))
  }

  @Test func aRunIsReplayedWithOtherSettings() throws {
    let page = try PageDriver()
    try page.send("command", "propose 2 x")
    try page.send("command", "replay classic")
    try page.waitForRest()
    #expect(page.text.contains("classic Raft"), "\(page.text)")
  }
}
