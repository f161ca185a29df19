import Lessons
import Raft
import Runs
import Simulation
import TerminalUI
import TestRuns
import TestSupport
import Testing
import TextFormats

@testable import Presentation

extension ScreenDriver {
  /// The texts of the script's `caption` lines, read without its parser.
  var captions: [String] {
    (application.scriptText ?? "").split(separator: "\n").filter { $0.hasPrefix("caption ") }.map { String($0.dropFirst(8)) }
  }

  static func opening(file text: String) throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.application.isAnimationEnabled = false
    let file = SourceFile(name: "a", path: "/a", digest: TextDigest.of(text.utf8))
    try driver.application.open(scenario: text, from: "a", file: file)
    driver.finishJob()
    return driver
  }
}

@Suite("The script is the talk") struct RevisingTests {
  @Test func aCaptionThatADetourCannotTakeStaysInItsPrompt() throws {
    let driver = try ScreenDriver.opening(file: Self.five)
    for line in ["crash 4", "replay classic", "caption Words to keep"] {
      driver.command(line)
      driver.finishJob()
    }
    #expect(driver.shows("other settings than the talk") && driver.application.draft?.text == "Words to keep")
  }

  private static let five = """
    # Five slides
    cluster nodes=5 seed=1 fast rules=\(Release.current.name)
    campaign 1
    settle
    caption One
    propose 2 x  # the first value
    caption Two
    note Ask
    # Only a comment
    settle
    expect committed 2 x fast
    caption Three
    repeat 3
      propose 3 y
      settle
    end
    caption Four
    crash 1
    caption Five

    """
  private static let titles = ["One", "Two", "Three", "Four", "Five"]
  private let driver: ScreenDriver

  init() throws { driver = try .opening(file: Self.five) }

  private var script: String { driver.application.scriptText ?? "" }
  private var shownTitles: [String] { driver.application.slides.map(\.title) }

  @Test(arguments: ["", "2\n4x", "2\nK}}v", "3\nKvhhp\n", "2\n4x:replay prevote\n"]) func aDetourLeavesTheFileAsItWas(keys: String) throws {
    driver.type(keys)
    driver.finishJob()
    driver.press(.escape)
    #expect(try driver.save() == Self.five)
    #expect(driver.shows("without this detour") == !keys.isEmpty)
  }

  @Test func aTalkIsRevisedWithoutAnEditor() throws {
    driver.type("2\n4x:reapply\n")
    #expect(driver.shows("3 of 5") && script.contains("note Ask\ncrash 4\n# Only a comment\n"))
    driver.type("\" and a half\n#jjjjd")
    driver.press(.escape)
    driver.type("GF\"The race\n")
    #expect(driver.shows("5 of 5") && driver.shows("Classic Raft"))
    let reopened = try ScreenDriver.opening(file: try driver.save())
    #expect(reopened.application.slides.map(\.title) == ["One", "Two", "Three and a half", "Five", "The race"])
    #expect(reopened.application.slides.map(\.exhibit) == [nil, nil, nil, nil, .race])
    #expect(!driver.application.isChanged)
  }

  @Test(arguments: [
    "2\n4x:reapply\n", "2\n4x\"New\n", "2\n4x:note New\n", "3\n\"!\n", ":note More\n", "2\nll\"Between\n", "F\"Race\n", "R\"Who\n",
    ":replay classic\n", "G#kd", "#d", ":shrink committed any x\n",
  ])
  func eachEditIsOneUndo(keys: String) throws {
    driver.type(keys)
    driver.finishJob()
    let edited = script
    try #require(edited != Self.five)
    #expect(Self.titles.dropFirst().allSatisfy { title in shownTitles.contains { $0.hasPrefix(title) } })
    #expect(try ScreenDriver.opening(file: edited).application.slides == driver.application.slides)
    #expect(try ScreenDriver.reopening(try driver.copy()).application.slides == driver.application.slides)
    driver.type("u")
    #expect(script == Self.five && shownTitles == Self.titles)
    driver.press(.control("r"))
    #expect(script == edited)
  }

  @Test func anEditNamesTheSlidesWhoseHeadlineHasChanged() {
    driver.type("K:reapply\n")
    #expect(driver.words(120, 36).contains(/Slides? .*[345].* new headline/), "\(driver.picture(120, 36))")
  }

  @Test func aLineThatCannotRunIsMarkedUntilItCan() throws {
    driver.type(":replay classic\n")
    #expect(driver.shows("1 line can no longer run") && script.contains("\n# cannot run: expect committed 2 x fast\n"))
    driver.type("#")
    #expect(driver.shows("cannot run: expect committed"))
    _ = try Run.passing(try driver.save())
    driver.type(":replay fast\n")
    #expect(script.contains("\nexpect committed 2 x fast\n") && shownTitles == Self.titles)
  }

  @Test func actingAtTheEndExtendsTheScript() throws {
    driver.type("G4xu3x")
    driver.press(.pageDown, .pageUp)
    #expect(try driver.save() == Self.five + "crash 3\n")
  }

  @Test func slidesOnOneEventAreEditedOneByOne() {
    driver.type("GF\"Race\n")
    driver.press(.pageUp)
    driver.type("4x\"Between\n")
    #expect(shownTitles.suffix(3) == ["Five", "Between", "Race"])
    driver.type("#d")
    #expect(shownTitles.suffix(2) == ["Five", "Race"])
  }

  @Test(arguments: ["", "\r\n"]) func whatFollowsAMistakeStaysAsItWasTyped(lineBreak: String) throws {
    var text = Self.five.replacing("2 x fast", with: "2 nothing")
    if !lineBreak.isEmpty { text = text.replacing("\n", with: lineBreak) }
    let failed = try ScreenDriver.opening(file: text)
    #expect(try failed.save() == text)
    failed.type("4x")
    #expect(try failed.save() == text.replacing("expect c", with: "crash 4\(lineBreak.isEmpty ? "\n" : lineBreak)expect c"))
    failed.type("#jjd")
    #expect(failed.application.session.script?.slides.count == 5, "\(failed.picture(120, 36))")
  }

  @Test func aScenarioThatIsSavedOverItselfKeepsTheLinesOfItsOtherBranch() throws {
    let plain = try ScreenDriver.opening(file: "# Plain\ncampaign 1\nsettle\n# Later\nrepeat 2\ntick\nend\nexpect leader 1\n")
    plain.type("l4x")
    let saved = try plain.save()
    #expect(try Run.passing(saved).allInputs == plain.application.run.allInputs)
    #expect(saved.contains("# Later\n# left out: repeat 2\n") && saved.contains("# left out: expect leader 1"))
  }

  @Test(arguments: [
    "wait 15\nwait 5\nwait 75 # a\npropose 2 x\nwait 19\nwait 4 # b\nwait 30 # c",
    "repeat 2\nstep 5\nrepeat 2\ndeliver all\nend\ntick\nend",
    "settle\npropose 2 x to 3 4\nplay until committed any x",
  ])
  func aCaptionFitsAtEveryEvent(commands: String) throws {
    let start = Start(
      scenario: try Scenario.parse("campaign 1\n\(commands)\ncaption End\n".withCurrentRules, file: "a", rules: .current), file: "a")
    for event in 0..<start.run.eventCount {
      var editor = try ScriptEditor(start.script, of: start.run, title: "")
      editor.go(to: Bookmark(branch: 0, event: event))
      try editor.add(CaptionLine(.caption, "Here"))
      #expect(commands.matches(of: /# \w/).allSatisfy { editor.script.source.contains(String($0.output)) })
      let opened = Start(scenario: try Scenario.parse(editor.script.source, file: "a", rules: .current), file: "a")
      #expect(opened.run.allInputs == start.run.allInputs && opened.script?.captionedEvents == [event, start.run.eventCount])
    }
  }

  @Test func aTalkOfCommentsIsRevisedInItsComments() throws {
    let talk = try ScreenDriver.opening(file: "# T\ncampaign 1\nsettle\n# Sent\n# to all\npropose 2 x\n# Race\nshow race\n")
    talk.type("2\n\" at once\nK\"Down\n")
    #expect(talk.application.scriptText?.contains("# Sent at once\n# to all\npropose 2 x\ncrash 1\n# Down\n\n# Race\n") == true)
    #expect(talk.application.reader?.stop.title == "Down")
  }

  @Test func captionsInARowAreSlidesInARow() throws {
    let long = String(repeating: "x", count: 1500)
    let text = "campaign 1\n> caption \(long)\n- Caption \(long)\n:note \(long)\nnote \(long)\n"
    let opened = try ScreenDriver.opening(file: text)
    #expect(try opened.save() == text && opened.application.slides.count == 2)
    driver.type(":")
    driver.press(.paste("> caption A\n> caption B\n"), .character("y"))
    #expect(shownTitles.prefix(4) == ["One", "A", "B", "Two"])
  }

  @Test func aNoteIsEditedAndNeverReplaced() {
    driver.type("2\n:note Wait\n:note\n!\n")
    #expect(driver.application.slides[1].note == "Ask Wait!")
  }

  @Test func aCaptionStandsAloneWhereNothingHappens() {
    driver.type(":")
    driver.press(.paste("caption A\ncaption B\n"), .character("y"), .pageUp)
    #expect(driver.shows("2 of 7") && !driver.shows("elected") && !driver.shows("Nothing"), "\(driver.picture(120, 36))")
  }

  @Test func sharingSaysThatItDropsTheCaptions() {
    driver.type("y")
    #expect(driver.shows("no captions or notes"))
  }

  @Test(arguments: ["3\n\" and a ha", ":note and a ha", "F\"and a ha"]) func aHalfTypedCaptionIsKept(keys: String) throws {
    driver.type(keys)
    let reopened = try ScreenDriver.reopening(try driver.copy())
    for screen in [driver, reopened] { screen.type("lf\n") }
    #expect(reopened.application.scriptText == script && script.contains("and a half"))
  }

  @Test func aFileThatHasChangedIsNotReplacedByEnter() throws {
    driver.type("\"!\n:save\n\n")
    guard case .save("a", let text)? = driver.effects().last else { throw CancellationError() }
    driver.application.askToReplace(ExistingFile(name: "a", path: "/a", digest: 1, freeName: "a-2"), with: text)
    #expect(driver.shows("a has changed since you opened it"))
    driver.press(.enter)
    #expect(driver.effects() == [.save(path: "a-2", text: text)])
  }

  @Test func aCopyGrowsByWhatHasChanged() throws {
    driver.type("G:play 3000\n")
    driver.finishJob()
    driver.type("\"Six\n")
    let length = try driver.copy().utf8.count
    driver.type("\"!\nl")
    let copy = try driver.copy()
    #expect(length > 15_000 && copy.utf8.count - length < 200)
    let cutShort = try ScreenDriver.reopening(String(copy.dropLast(3)))
    #expect(try cutShort.captions.last == "Six" && ScreenDriver.reopening(copy).captions.last == "Six!")
  }

  @Test func aLectureIsKeptAndExportedWhole() throws {
    let lesson = ScreenDriver.opening()
    lesson.type(":lesson leader-election\n")
    let items = [driver, lesson, driver].map { $0.application.withoutPlacesBehind }
    let lecture = ScreenDriver(ClusterScreen(lecture: items))
    lecture.application.isAnimationEnabled = false
    lecture.type("\" more\n")
    _ = try lecture.copy()
    lecture.type("G\" last\n")
    let reopened = try ScreenDriver.reopening(try lecture.copy())
    let titles = lecture.application.lectureItems.flatMap { $0.slides }.map(\.title)
    #expect(reopened.application.lectureItems.flatMap { $0.slides }.map(\.title) == titles)
    #expect(titles.first == "One more" && reopened.shows("Five last") && reopened.shows("\(titles.count) of \(titles.count)"))
    lecture.command("export html a.html")
    guard case .save(_, let page)? = lecture.effects().last else { throw CancellationError() }
    #expect(page.contains("<title>Five slides</title>") && page.ranges(of: "<h2 dir").count == titles.count && page.contains("Five last"))
  }

  @Test func theContentsSearchAndRemoveCopies() {
    driver.application.earlierPlaces = ["kiwi", "zebra"].map { EarlierPlace(path: "/\($0)", label: "a talk", age: "now", words: $0) }
    driver.type("O/ZEB")
    driver.press(.delete, .character("y"), .enter)
    #expect(driver.effects() == [.removeCopy(path: "/zebra"), .open(path: "/zebra")])
  }

  @Test(arguments: ["52a4ef73", "322085bb"]) func aReleasedTalkAndCopyOpen(release: String) throws {
    let text = try SourceTree.text("Tests/Compatibility/\(release)/talk.fastraft")
    let talk = try ScreenDriver.opening(file: text)
    #expect(talk.application.slides.map { "\($0.title)/\($0.note)" } == ["Two rivals, Zoë/Pause here", "The second slide/"])
    #expect(try talk.save() == text)
    let kept = try ScreenDriver.reopening(try SourceTree.text("Tests/Compatibility/\(release)/kept.place"))
    #expect(
      kept.application.run.branches.map(\.eventCount) == [51, 42] && kept.application.session.bookmark == Bookmark(branch: 1, event: 42))
    let saved = try ScreenDriver.opening(file: try kept.save()).application
    #expect(saved.slides.map(\.title) == ["Kept words"] && saved.run.stateDigest() == kept.application.run.stateDigest())
  }

  @Test func aCopyOfRelease12KeepsTheCaptionsOfEachBranch() throws {
    let copy = try SourceTree.text("Tests/Compatibility/52a4ef73/kept.place")
    // One caption on the main branch, where the other does not follow it.
    let both = try ScreenDriver.reopening(copy + ": caption 0 50 RWxkZXI Tm90ZQ\n")
    #expect(both.captions == ["Kept words"] && both.application.scriptText?.hasSuffix("caption Elder\n# left out: note Note\n") == true)
  }
}
