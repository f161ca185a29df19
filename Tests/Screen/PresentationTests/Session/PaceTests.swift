import Explanations
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("A simulation plays at a pace that an audience can follow") struct PaceTests {
  private func playingProposal(isAnimated: Bool = true) -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.application.isAnimationEnabled = isAnimated
    driver.type("p\n ")
    _ = driver.picture(120, 36)
    return driver
  }

  @Test("two message delays take about two seconds, and the commit stays for two", arguments: Sample.take(1, of: [true, false]))
  func commit(isAnimated: Bool) throws {
    let driver = playingProposal(isAnimated: isAnimated)
    var frames: [(time: Int, showsCommit: Bool)] = []
    driver.wait(6000) { frames.append(($0, driver.shows("S1 commits ‘x’ on the fast track after 2 delays."))) }
    let first = try #require(frames.first { $0.showsCommit }).time
    let end = try #require(frames.first { $0.time > first && !$0.showsCommit }).time
    #expect((1600...2400).contains(first) && end - first >= 2000)
    let frameCount = frames.count { $0.time < first }
    #expect(isAnimated ? frameCount * 1000 / first >= 20 : frameCount < 10)
  }

  @Test("Space and l cast the same four votes") func sameVotes() {
    let (played, stepped) = (playingProposal(), ScreenDriver.opening())
    played.wait(12_000)
    stepped.type("p\n40l")
    for run in [played.application.run, stepped.application.run] {
      #expect(run.records(1...run.cursor).count { $0.delivered?.message.kind == .fastVote } == 4)
    }
  }

  @Test("heartbeats neither take over the headline nor push the commit out of the diagram") func heartbeats() throws {
    let driver = playingProposal()
    driver.type("]]]]]")
    driver.wait(8000)
    #expect(driver.application.run.cursor > 3000)
    #expect(driver.picture(120, 36).contains("S2 answers its client for ‘x’"))
    #expect(driver.picture(180, 50).contains("S1 commits x FAST, 2 delays"))
    driver.type(" hl")
    #expect(driver.picture(180, 50).contains("S1 commits x FAST, 2 delays"))
  }

  @Test("the wait for an election takes seconds, and the timers run down") func idleTime() {
    let driver = ScreenDriver.opening()
    driver.type("K ")
    var pictures: Set<String> = []
    driver.wait(9000) { _ in pictures.insert(driver.picture(120, 36).split(separator: "\n")[2...15].joined()) }
    #expect(driver.application.run.leaderID != nil && pictures.count >= 10)
  }

  @Test("pausing keeps the picture, and a paused screen asks for no frames") func pausing() {
    let driver = playingProposal()
    driver.wait(500)
    let playing = driver.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false)[3...18]
    driver.type(" ")
    #expect(
      driver.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false)[3...18] == playing
        && driver.application.wakeAfterMilliseconds == nil)
  }
}
