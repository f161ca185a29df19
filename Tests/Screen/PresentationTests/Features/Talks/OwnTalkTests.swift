import Exports
import Foundation
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("A talk is recorded by captioning a run") struct OwnTalkTests {
  private let driver = ScreenDriver.opening()
  private static let recording = "35P\"Two rivals set out\n}}\"Neither gets four votes\n:note Ask who will win\nL\"The leader chooses\n"

  init() { driver.application.isAnimationEnabled = false }

  private func opened(_ text: String) throws -> ScreenDriver {
    let other = ScreenDriver.opening()
    other.application.isAnimationEnabled = false
    try other.application.load(scenario: text, from: "mine")
    return other
  }

  /// The caption and the state of each slide, as the clicker shows them.
  private func clickThrough(_ driver: ScreenDriver) -> [String] {
    driver.application.slides.map { _ in
      defer { driver.press(.pageDown) }
      return "\(driver.application.reader?.stop.title ?? "") \(driver.application.run.stateDigest())"
    }
  }

  @Test func theRunIsPresentedFromItsFirstCaption() {
    driver.type(Self.recording + "v")
    #expect(driver.shows("Two rivals set out") && driver.shows("1 of 3"))
    driver.press(.pageDown)
    #expect(driver.shows("Neither gets four votes") && !driver.shows("Ask who will win"))
    driver.type("K")
    #expect(driver.shows("Off the script"))
    driver.press(.pageDown)
    #expect(driver.shows("2 of 3"))
  }

  @Test func aTalkThatWasLeftOnADetourReopensWithAllItsSlides() throws {
    driver.type("Ku" + Self.recording + "vK")
    let reopened = try ScreenDriver.reopening(try driver.copy())
    #expect(reopened.shows("Off the script") && reopened.application.slides.count == 3)
  }

  @Test func everySlideRestsOnTheEventThatWasCaptioned() throws {
    for seed in Seeds.range(usual: 300, sample: 12) {
      let driver = ScreenDriver.opening(seed: seed, isFast: seed % 4 != 0)
      driver.application.isAnimationEnabled = false
      var keys = EverydayKeys(seed: seed)
      var digests: [String: UInt64] = [:]
      for number in 0..<24 {
        driver.type(keys.next())
        // A later caption on a detour would change the earlier ones' events.
        let hasCaption = driver.application.scriptText != nil
        if (seed + UInt64(number)) % 7 == 0 && !hasCaption { driver.type(number % 2 == 0 ? "u" : "3h") }
        driver.press(.escape)
        guard (seed + UInt64(number)) % 3 == 0 else { continue }
        let text = "\(number): \"é\" # 'a' \\ settle <b>"
        driver.command("caption " + text)
        digests[text] = driver.application.run.stateDigest()
      }
      driver.type("G:caption The end\n")
      digests["The end"] = driver.application.run.stateDigest()
      let expected = driver.captions.map { "\($0) \(digests[$0] ?? 0)" }
      #expect(expected.count == digests.count)
      let kept = try ScreenDriver.reopening(try driver.copy())
      kept.application.isAnimationEnabled = false
      let text = try driver.save()
      #expect(clickThrough(try opened(text)) == expected, "seed \(seed):\n\(text)")
      #expect(clickThrough(try opened(try opened(text).save())) == expected, "seed \(seed), saved twice")
      for presenter in [driver, kept] {
        presenter.type("v")
        #expect(clickThrough(presenter) == expected, "seed \(seed)")
      }
    }
  }

  @Test func theSameKeyEditsAndUndoTakesItBack() {
    driver.type("K\"One\n\" more\n")
    #expect(driver.captions == ["One more"])
    driver.type("u")
    #expect(driver.captions == ["One"])
    driver.type("uu")
    #expect(driver.captions.isEmpty && driver.application.run.leaderID == 1)
    driver.press(.control("r"), .control("r"), .control("r"))
    #expect(driver.captions == ["One more"] && driver.application.run.leaderID == nil)
  }

  @Test func aCaptionOnAnotherBranchKeepsTheLaterOnes() {
    driver.type("\"Shared\nK\"Crashed\nhp\n\"Proposed\n")
    #expect(driver.captions == ["Shared", "Proposed", "Crashed"])
    driver.type("v\"!\n")
    #expect(driver.shows("Proposed!") && driver.shows("2 of 3"))
  }

  @Test func anOverlongCaptionIsRefusedAndStaysInItsPrompt() {
    driver.type("\"")
    driver.press(.paste(String(repeating: "long ", count: 500)), .enter)
    #expect(driver.shows("expected at most 2000") && driver.application.topOverlayName == "a prompt")
    #expect(throws: ScenarioError.self) { try Scenario.parse("caption " + String(repeating: "x", count: 2001), file: "a", rules: .current) }
  }

  @Test func aFileMayMixCaptionsWithCommentsAndExhibits() throws {
    let talk = try opened("campaign 1\nsettle\n# Only a comment\npropose 2 x\ncaption Sent\nsettle\nCaption  Done\nshow results\n")
    #expect(talk.application.slides.map(\.title) == ["Sent", "Done", "Done"] && talk.application.slides[2].exhibit == .results)
    #expect(try talk.save().contains("# Only a comment"))
  }

  @Test func onlyAHandoutThatAsksForNotesHasThem() throws {
    driver.type(Self.recording + ":note </script><b>\n")
    let lecture = ClusterScreen(lecture: [try opened(try driver.save()).application])
    for hasNotes in [false, true] {
      let page = try #require(WebPageExport.text(ofLecture: lecture, names: .paper, hasNotes: hasNotes))
      let text = lecture.textOfSlides(size: Size(width: 80, height: 24), glyphs: .unicode, theme: Theme(name: "a"), hasNotes: hasNotes)
      #expect(page.contains("Ask who will win") == hasNotes && text.contains("Ask who will win") == hasNotes)
      #expect(page.components(separatedBy: "</script>").count == 3)
    }
  }

  @Test func aLectureCountsThroughItsItemsAndAddsNone() throws {
    driver.type(Self.recording)
    var items: [ClusterScreen] = [":lesson leader-election\n", ":open break-m2\n"].map { keys in
      let item = ScreenDriver.opening()
      item.application.isAnimationEnabled = false
      item.type(keys)
      return item.application.withoutPlacesBehind
    }
    items.append(try opened(try driver.save()).application.withoutPlacesBehind)
    let lecture = ScreenDriver(ClusterScreen(lecture: items + [items[0]]))
    let titles = lecture.application.lectureItems.flatMap { $0.slides }.map(\.title)
    for (position, title) in titles.enumerated() {
      #expect(lecture.shows("\(position + 1) of \(titles.count)") && lecture.application.reader?.stop.title == title)
      // A long caption takes more than one click.
      for _ in 0..<3 where lecture.application.reader?.number == position + 1 { lecture.press(.pageDown) }
    }
    #expect(lecture.shows("\(titles.count) of \(titles.count)") && lecture.application.placeIDs.count == 1)
    for _ in 0..<items[0].slides.count { lecture.press(.pageUp) }
    #expect(lecture.shows("The leader chooses"))
    lecture.type(":lesson reads\nq2\n")
    #expect(lecture.shows("2 of \(titles.count)"))
  }
}
