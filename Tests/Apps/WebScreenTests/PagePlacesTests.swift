import Testing

@Suite("The page keeps its places and captions across a reload") struct PagePlacesTests {
  @Test func aLinkAsksNothingAndTheWayBackSurvives() throws {
    let page = try PageDriver()
    try page.press("K")
    let link = try page.link()
    try page.send("link", "fast-raft-in-ten-minutes/13")
    try page.send("link", "lesson/reads")
    #expect(page.place.prefix(2) == ["lesson", "reads"] && page.place[6] == "1")
    let reloaded = try page.reloaded().reloaded()
    try reloaded.press("q")
    #expect(reloaded.card["pageNumber"] as? Int == 13, "\(reloaded.card)")
    try reloaded.press("q")
    #expect(try reloaded.link() == link)
    try reloaded.press("q")
    #expect(reloaded.place[0] == "welcome")
  }

  @Test(arguments: ["", "fast-commit"]) func workThatWasLeftIsInTheContents(nextLink: String) throws {
    let page = try PageDriver()
    try page.press("K")
    let link = try page.link()
    try page.send("link", nextLink)
    let reloaded = try page.reloaded()
    try reloaded.press("O")
    try reloaded.send("pick", "choice 0")
    try reloaded.send("pick", "choice 1")
    #expect(try reloaded.link() == link)
  }

  @Test func anExerciseDoesNotDisplaceTheWorkOfAnEarlierVisit() throws {
    let page = try PageDriver(link: "#lesson/split-the-vote")
    try page.press("t")
    #expect(page.place[6] == "0")
  }

  @Test func aCaptionedRunPlaysAsATalk() throws {
    let page = try PageDriver(view: "stage")
    try page.send("system", "dark", "still")
    try page.press("P")
    try page.send("command", "caption Two <b>rivals</b>")
    try page.press("}")
    try page.send("command", "caption Votes")
    let recording = try page.reloaded()
    try recording.press("v")
    #expect(recording.card["title"] as? String == "Two <b>rivals</b>")
    #expect(try recording.reloaded().card["title"] as? String == "Two <b>rivals</b>")
    try recording.press("PageDown")
    #expect(try recording.reloaded().card["title"] as? String == "Votes")
  }
}
