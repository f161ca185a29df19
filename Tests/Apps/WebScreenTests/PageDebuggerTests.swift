import Testing

@Suite("The debugger's commands work in the page's panes") struct PageDebuggerTests {
  @Test func aFoundScheduleSurvivesAReload() throws {
    let page = try PageDriver()
    try page.send("command", "find overwritten")
    try page.waitForRest()
    #expect(page.text.contains(/was [a-z]/), "\(page.text)")
    #expect(try page.reloaded().place == page.place)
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
