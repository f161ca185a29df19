import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("The screen has one focal point") struct FocalPointTests {
  static let sizes = [(79, 22), (80, 24), (120, 36), (200, 50)]

  private func firstScreen(isAnimated: Bool) -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.application.welcome()
    driver.application.isAnimationEnabled = isAnimated
    return driver
  }

  @Test(arguments: sizes) func theHeadlineIsOnTop(width: Int, height: Int) {
    for (keys, words) in [("p\n}}", "S1 commits ‘x’"), ("vp\n}}", "S1 commits ‘x’"), ("Fp\nL", "Fast Raft wins")] {
      let driver = ScreenDriver.opening()
      driver.type(keys)
      let picture = driver.picture(width, height)
      #expect(picture.split(separator: "\n", omittingEmptySubsequences: false)[1...2].joined().contains(words), "\(picture)")
    }
  }

  @Test(arguments: sizes) func theFirstScreenShowsAFastCommit(width: Int, height: Int) {
    let driver = firstScreen(isAnimated: false)
    let picture = driver.picture(width, height)
    for words in ["S1 commits ‘x’ on the fast track", "x t1 ✓", "with 4 votes", "Raft and Fast Raft work", "Learn Raft", "Try it yourself"]
    {
      #expect(picture.contains(words), "\(picture)")
    }
    #expect(!picture.contains("not drawn"))
    #expect(driver.application.wakeAfterMilliseconds == nil)
  }

  @Test func theFilmPlaysOnceAndEndsOnTheStill() {
    let driver = firstScreen(isAnimated: true)
    var pictures = [driver.picture(80, 24)]
    driver.wait(30_000) { _ in pictures.append(driver.picture(80, 24)) }
    #expect(pictures[0].contains("proposes ‘x’") && Set(pictures).count > 5)
    #expect(pictures.last == firstScreen(isAnimated: false).picture(80, 24))
    #expect(driver.application.wakeAfterMilliseconds == nil)
  }

  @Test(arguments: [0, 1500, 30_000], ["py\n", "l", "P}", " "]) func theFirstKeyActsOnTheUsualCluster(milliseconds: Int, keys: String) {
    let driver = firstScreen(isAnimated: true)
    _ = driver.picture(120, 36)
    driver.wait(milliseconds) { _ in _ = driver.picture(120, 36) }
    let usual = ScreenDriver.opening()
    usual.application.isAnimationEnabled = true
    _ = usual.picture(120, 36)
    driver.type(keys)
    usual.type(keys)
    #expect(driver.picture(120, 36) == usual.picture(120, 36))
  }

  @Test func aLargeTerminalHasEachTallyOnceAndNoFrames() {
    let driver = ScreenDriver.opening()
    driver.type("p\n}}")
    let picture = driver.picture(200, 50)
    #expect(picture.matches(of: /committed it fast with 4 votes/).count == 1)
    #expect(["Results", "Messages", "Events"].allSatisfy { picture.contains("─ " + $0) } && !picture.contains(/╭─ \w/))
  }
}
