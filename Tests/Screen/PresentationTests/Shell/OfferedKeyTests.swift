import Raft
import Runs
import Testing

@testable import Presentation

@Suite("A key does what the screen offers") struct OfferedKeyTests {
  private let driver = ScreenDriver.opening()

  @Test func restartTakesTheCrashedNodesInTurn() {
    driver.type("3x4xX")
    #expect(driver.application.run.cluster.nodes.filter { !$0.isAlive }.map(\.id) == [4])
  }

  @Test func anElectionSkipsASelectedNodeThatIsDown() {
    driver.type("2xKt")
    #expect(driver.application.run.cluster.running(3)?.role == .candidate)
  }

  @Test func inspectingAMessageKeepsTheProposer() {
    driver.type("p\n")
    driver.press(.tab)
    driver.type("i")
    #expect(driver.words(120, 60).contains("on disk ▸S1"))
    driver.press(.escape)
    driver.type("p")
    #expect(driver.shows("propose at S2"))
  }

  @Test func theWelcomeOutlastsALookAtTheHelp() {
    driver.application.welcome()
    driver.type("?")
    driver.press(.escape)
    #expect(driver.shows("Learn Raft in ten minutes"))
  }

  @Test(arguments: [
    ("?/slow S3", "Enter fill in"), (" ", "Space stop"), (":add \t", ":add 6"), ("p\n\t", "its vote goes separately"),
    (":load\n\n", "Esc close"), (":slow\n3\n", "slow +100 ms"), (":slow 3\nC", "The network is healed."),
    (":loss 1 2 20\nC", "The network is healed."), ("w", "(the run is at "), ("4xu", "S1 is elected leader"),
  ])
  func theHintFitsTheMoment(keys: String, hint: String) {
    for key in keys { if key == "\t" { driver.press(.tab) } else { driver.type(String(key)) } }
    #expect(driver.picture(100, 30).contains(hint))
  }

  @Test(arguments: ["90k", "91k"]) func aLargeCountWrapsAroundTheTopics(keys: String) {
    driver.type("p\nW" + keys)
    #expect(driver.shows("Tab next subject"))
  }

  @Test func slidesShowTheirKeysToAReaderButNotToAnAudience() {
    driver.application.welcome()
    driver.type("sl")
    #expect(driver.shows("v explore  q back to the start"))
    driver.type("v")
    #expect(driver.shows("v slides"))
    driver.type("Kv")
    #expect(driver.shows("q back to the start    2 of 23"))
    driver.application.closePlacesBehind()
    #expect(driver.shows("v explore  q quit"))
    driver.application.presentFromStart()
    #expect(!driver.shows("v explore  q quit"))
  }

  @Test func aViewDoesNotChangeASlidesLink() {
    driver.application.pageAddress = "page.html"
    driver.application.welcome()
    driver.type("slwy")
    #expect(driver.effects().last == .copy("page.html#fast-raft-in-ten-minutes/2"))
  }

  @Test func messagesOfferDeliveryOnlyWithASelection() {
    driver.press(.tab)
    #expect(!driver.shows("Enter deliver"))
    driver.type("p\n")
    #expect(driver.shows("Enter deliver"))
  }

  @Test(arguments: [("k=1", "it returned ‘1’"), ("k=", "has no value"), ("k=1=2", "has no value")])
  func aReadFindsWhatLooksLikeAWrite(value: String, result: String) {
    driver.type("p\(value)\n}}}o\n}}}}")
    #expect(driver.shows(result))
  }

  @Test func theNextDelayAfterAPageTurnsIt() {
    driver.type(":lesson why-consensus 2\n}")
    #expect(driver.shows("3 of 7"))
  }

  @Test func aRaceIsJudgedByTimeAndNotByDelays() {
    driver.type("FlLnE")
    #expect(driver.shows("classic Raft wins by"))
    #expect(driver.picture(200, 60).contains(/fast .*answered 3.*\n.*classic .*answered 4/))
  }

  @Test func anElectionIsNotOfferedDuringOne() {
    driver.type("K")
    #expect(driver.shows("t elect"))
    driver.type("t")
    #expect(!driver.shows("t elect"))
  }

  @Test(arguments: ["l", "9l", "hll", "L", " ", "hLL", "h ", "h}}"]) func onlyRedoBringsBackAnUndoneAction(keys: String) {
    driver.type("p\n4xu")
    let start = driver.application.cursor
    driver.type(keys)
    for _ in 0..<30 { _ = driver.application.elapse(milliseconds: 100) }
    #expect(driver.application.cursor > start)
    #expect(driver.downNodes == [])
    driver.press(.control("r"))
    #expect(driver.downNodes == [4])
  }

  @Test func aCauseIsChosenWithoutANumber() throws {
    driver.type("p\n}}waaa")
    let match = try #require(driver.picture(80, 24).firstMatch(of: /▸ 3 event (\d+)/))
    let event = try #require(Int(match.1))
    driver.type("\nl")
    #expect(driver.application.cursor == event + 1)
  }

  @Test func aClickOnACauseStartsNoNumber() throws {
    driver.type("p\n}}waaa")
    let match = try #require(driver.picture(80, 24).firstMatch(of: /▸ 3 event (\d+)/))
    let event = try #require(Int(match.1))
    Pointer(driver: driver).click("▸ 3 event")
    driver.type("l")
    #expect(driver.application.cursor == event + 1)
  }

  @Test func aSlidesKeysCanBeClicked() {
    driver.application.welcome()
    driver.type("sl")
    Pointer(driver: driver).click("v explore")
    #expect(driver.shows("v slides"))
  }

  @Test func noElectionIsOfferedDuringAPreVote() {
    driver.type(":new prevote\nK")
    #expect(driver.shows("t elect"))
    driver.type("t")
    #expect(driver.application.run.messagesInFlight.contains { $0.message.kind == .preVote })
    #expect(!driver.shows("t elect"))
  }

  @Test func theCountOfUndrawnMessagesStandsApart() {
    driver.type("Pp\np\n}p\nw")
    #expect(driver.picture(80, 24).contains(/\d more {2,}index/), "\(driver.picture(80, 24))")
  }

  @Test func aPausedTourSaysSoAfterEsc() {
    driver.type(":tour\n ")
    driver.press(.escape)
    #expect(driver.shows("Space continues"))
  }

  @Test func anEmptyChoiceOfNodesSaysSo() {
    driver.type("&")
    #expect(driver.shows("[none]"))
  }
}
