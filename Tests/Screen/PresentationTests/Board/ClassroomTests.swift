import Testing

@testable import Presentation

@Suite("The views agree in classroom demos") struct ClassroomTests {
  private func picture(seed: UInt64, _ keys: String) -> String {
    let driver = ScreenDriver.opening(seed: seed)
    driver.type(keys)
    return driver.picture(120, 36)
  }

  @Test func blockedAppendsAreBlamedForAMissingAnswer() {
    let picture = picture(seed: 7, ":block 1>all append\n2p\n:wait 500\n*")
    #expect(picture.contains("messages with S2 are blocked"))
    #expect(!picture.contains("has no majority"))
  }

  @Test func aRaceWaitsForTheElectionThatAnswersItsClient() {
    #expect(picture(seed: 5, ":cut 1-2\n2p\n:wait 5000\nF").contains("waited for an election"))
  }

  @Test func aRaceDrawsALastRequestThatEndedEarly() {
    let picture = picture(seed: 7, ":load 30 every 5\nF")
    #expect(picture.ranges(of: /▶ .*answers/).count == 2, "\(picture)")
  }

  @Test func replacedValuesAreInTheOrderOfTheirNodes() {
    #expect(picture(seed: 11, "245P}}").contains("S4 and S5 replace ‘y’ and ‘z’"))
  }

  @Test func aRestartIsNotOfferedForAForwardedRequest() {
    let picture = picture(seed: 11, "K:read 3 k\nW")
    #expect(picture.contains("MsgReadIndex"))
    #expect(!picture.contains(":restart"))
  }

  @Test func classicRaftIsNotPromisedAcrossACut() {
    let picture = picture(seed: 11, ":cut 1-2\np\n:wait 500\n")
    #expect(picture.contains("on the fast track after 2 delays"))
    #expect(!picture.contains("Classic Raft needs 3"))
  }

  @Test func aTransferIsBlamedWhileItHoldsUpAChoice() {
    #expect(picture(seed: 23, "3x:transfer 3\n2p\n:wait 500\n").contains("S1 is transferring leadership to S3"))
  }

  @Test func aRaceBlamesThePartitionThatOutlastsAnElection() {
    #expect(picture(seed: 23, ":partition 1 2\n2p\n:wait 9000\nC:settle\nFG").contains(/waited for a repair|met an outage/))
  }

  @Test func aLateCampaignDoesNotUndoAVictory() {
    let start = ":propose 1 a to 2\nK:campaign 5 with 3 4\n:drop all\n:propose 5 b to none\n"
    let picture = picture(seed: 23, start + "5x1X:campaign 1 with 2 3\n:follow b\n")
    #expect(picture.contains("S1 campaigns for term 3"), "\(picture)")
    #expect(!picture.contains("nobody has won"))
  }

  @Test func aValueIsNotStrandedIfItsHolderCanWin() {
    let start = ":propose 1 x to 2\nK:campaign 5 with 3 4\n:propose 5 y to none\n:drop all\n5x"
    let driver = ScreenDriver.opening(seed: 37)
    driver.type(":new seed=37 classic\n" + start)
    driver.press(.escape)
    #expect(driver.picture(120, 36).contains(/x S1 .* waiting/))
  }

  @Test func aRetryIsNotToldAfterItsCommit() {
    #expect(!picture(seed: 7, "245P:settle\n").contains("retries it"))
  }

  @Test func aLongStepDoesNotSeemToOverwriteItsCommit() {
    let picture = picture(seed: 53, "P}K:settle\n")
    #expect(picture.contains("S2 commits ‘x’ and ‘y’."), "\(picture)")
    #expect(!picture.contains("replace ‘y’"))
  }

  @Test func recoveryShowsAValueThatEveryLogHad() {
    #expect(picture(seed: 53, "P}K:settle\nR").contains("S2 kept ‘x’ at index 2"))
  }

  @Test func aLeaderAwaitsNoVotesDuringATransfer() {
    let picture = picture(seed: 37, "2p\n:transfer 3\n}W")
    #expect(picture.contains("S1 is transferring leadership"))
    #expect(!picture.contains("it waits for 3"))
  }

  @Test func goingToAMessageKeepsItSelected() {
    let driver = ScreenDriver.opening(seed: 1)
    driver.press(.tab)
    driver.type("k\n\n")
    let picture = driver.picture(120, 36)
    #expect(picture.contains("event 21/34"), "\(picture)")
    #expect(picture.contains("Enter go to it"))
  }

  @Test func aNewLeadersNoOpIsNoCatchUp() {
    let picture = picture(seed: 71, ":partition 1,2\n2p\n5}4p\n:settle\n")
    #expect(picture.contains("S4 is elected"), "\(picture)")
    #expect(!picture.contains(" up on "))
  }

  @Test func onlyASlowNodeIsCalledSlow() {
    #expect(picture(seed: 1, ":slow 3\n:load 5\n").contains("slow +100 ms"))
    #expect(!picture(seed: 67, "p\n}2x:settle\n2X:settle\nF").contains("slow"))
  }

  @Test func theStatusLineFollowsASwitchToDirectCommits() {
    #expect(picture(seed: 1, "p\n}}}:direct\n").contains("Fast Raft +direct"))
  }
}
