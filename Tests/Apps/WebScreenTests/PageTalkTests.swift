import Testing

@Suite("A talk in the web page") struct PageTalkTests {
  private static let talk: String = "fast-raft-in-ten-minutes"

  @Test func eachSlideHasALinkAndTheLastLeadsToFreePlay() throws {
    let page = try PageDriver(link: Self.talk)
    let count = try #require(page.card["pageCount"] as? Int)
    for number in 1..<count {
      #expect(try page.link().hasSuffix("#\(Self.talk)/\(number)"))
      #expect(page.primaryLabel == "Continue")
      try page.tap("Continue")
    }
    for other in [try page.reloaded(), try PageDriver(link: page.link())] { #expect(other.card["pageNumber"] as? Int == count) }
    try page.press("PageDown")
    try page.tap("Try it yourself")
    #expect(page.layout == "play")
  }

  @Test(arguments: [talk, "break-m9"]) func aReloadDoesNotResumeATalkThatWasLeft(link: String) throws {
    let page = try PageDriver(link: link)
    try page.press("v")
    try #require(page.card.isEmpty)
    let reloaded = try page.reloaded()
    #expect(reloaded.card.isEmpty)
    #expect(reloaded.place == page.place)
  }

  @Test func aDetourAndARaceLeadBackToTheSlide() throws {
    let page = try PageDriver(link: Self.talk + "/4", columns: 53, rows: 26)
    let place = page.place.prefix(6)
    #expect(!page.objects("options", of: "tally").isEmpty)
    try page.press("K", "F")
    try page.tap("Leave the race")
    #expect(page.text.allSatisfy { $0.isWhitespace })
    try page.tap("Back to the talk")
    #expect(page.place.prefix(6) == place)
  }

  @Test func aLinkPastTheLastSlideSaysSo() throws {
    let page = try PageDriver()
    try page.send("link", Self.talk + "/99")
    #expect(page.problems.first?.hasPrefix("the link names slide 99") == true)
  }
}
