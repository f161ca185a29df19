import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("Breaking a rule, and watching it fail") struct RuleTalkTests {
  struct Story: Sendable, CustomTestStringConvertible {
    let rule: String
    /// What holds on the last slide with the rule off. It names logs and commits, and so does not rely on the safety checkers.
    let loss: [String]
    /// What holds where the repetition stops.
    let rescue: [String]
    /// The value that every node has in the end, if the repetition is left to finish.
    var value = "x"
    var testDescription: String { rule }
  }

  /// In the order of the list.
  static let stories = [
    Story(rule: "M2", loss: ["committed 2 x", "log 2 no-op t1 ✓ [y t2] [no-op t2]"], rescue: ["not committed 2 x", "slot 3 2 x"]),
    Story(rule: "M9", loss: ["committed 2 x", "log 4 no-op t1 ✓ [y t2] [no-op t2]"], rescue: ["log 4 no-op t1 ✓ [x t2] [no-op t2]"]),
    Story(rule: "M8", loss: ["committed 2 x", "log 4 no-op t1 ✓ [no-op t2]"], rescue: ["log 4 no-op t1 ✓ [x t2] [no-op t2]"]),
    Story(rule: "M8b", loss: ["committed 2 x", "log 4 no-op t1 ✓ [y t2] [no-op t2]"], rescue: ["log 4 no-op t1 ✓ [x t2] [no-op t2]"]),
    Story(rule: "M6", loss: ["committed 2 x", "log 2 no-op t1 ✓ [y t2] [no-op t2]"], rescue: ["committed 2 x", "role 2 candidate"]),
    Story(
      rule: "M12", loss: ["log 1 no-op t1 ✓ x t1 ✓ no-op t2 ✓", "log 2 no-op t1 ✓ y t1 ✓ no-op t2 ✓"], rescue: ["committed 2 y at all"],
      value: "y"),
    Story(
      rule: "M4", loss: ["committed 3 x", "log 1 no-op t1 ✓ [w t2] [y t3] [no-op t3]"],
      rescue: ["log 1 no-op t1 ✓ [w t2] [x t3] [y t3] [no-op t3]"]),
    Story(
      rule: "voteForgotten", loss: ["log 1 no-op t1 ✓ x t1 ✓", "log 2 no-op t1 ✓ y t1 ✓"], rescue: ["leader 1", "role 2 candidate"],
      value: "no-op"),
    Story(rule: "logsNotCompared", loss: ["committed 2 x", "log 2 no-op t1 ✓ [no-op t2]"], rescue: ["committed 2 x", "role 3 candidate"]),
    Story(
      rule: "acknowledgementBeforeDurable", loss: ["committed 2 x", "leader 2", "log 2 no-op t1 ✓ [no-op t2]"],
      rescue: ["down 2", "not committed 2 x"]),
    Story(
      rule: "olderTermsCommittedByCount", loss: ["committed 2 x", "log 3 no-op t1 ✓ [no-op t2]"],
      rescue: ["log 3 no-op t1 ✓ [x t1]", "progress 3 2", "not committed 2 x"]),
    Story(rule: "readsUnconfirmed", loss: ["committed 4 k=new", "read 1 k old"], rescue: ["unanswered 1 k"], value: "k=new"),
  ]

  private func firstScreen() -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.application.welcome()
    return driver
  }

  /// Presses Enter, and waits for the slide to come to rest.
  private func next(_ driver: ScreenDriver) {
    _ = driver.picture(80, 24)
    driver.press(.enter)
    for _ in 0..<300 where driver.application.wakeAfterMilliseconds != nil { driver.wait(500) }
  }

  @Test func everyRuleHasAStory() { #expect(RuleTalk.all.map(\.mutant.name) == Self.stories.map(\.rule)) }

  @Test(arguments: stories) func theValueIsLostWithTheRuleOffAndSavedWithItOn(_ story: Story) throws {
    let position = try #require(RuleTalk.all.firstIndex { $0.mutant.name == story.rule })
    let driver = firstScreen()
    driver.type("d" + String(repeating: "j", count: position) + "\n")
    #expect(driver.words().contains(RuleTalk.all[position].scenario.title) && !driver.words().contains("VIOLATED"))
    // One key for each slide, so no caption needs scrolling in the smallest terminal.
    let slideCount = HostedScreen(driver.application).slideCount
    #expect((4...6).contains(slideCount))
    for _ in 1..<slideCount { next(driver) }
    #expect(driver.words().contains("Rule off Enter Repeat with the rule on"))
    var broken = driver.application.run
    #expect(broken.settings.mutants.names == story.rule && broken.settings.learnerCount == 0 && broken.settings.nodeCount <= 4)
    for claim in story.loss { try broken.perform(line: "expect " + claim) }

    next(driver)
    #expect(driver.words().contains("Rule on Enter Choose another rule"))
    var sound = driver.application.run
    #expect(sound.settings.mutants.isEmpty && sound.isAtHead)
    for claim in story.rescue { try sound.perform(line: "expect " + claim) }
    for line in ["restart all", "heal", "release all"] { _ = try? sound.perform(line: line) }
    try sound.perform(line: "settle")
    try sound.perform(line: "expect committed any \(story.value) at all")
    #expect(sound.cluster.violations.isEmpty)

    next(driver)
    next(driver)
    #expect(driver.words().contains(RuleTalk.all[(position + 1) % RuleTalk.all.count].scenario.title))
    #expect(driver.words().contains("Rule off"))
  }

  @Test func sixKeysShowWhyAMajorityIsNoFastQuorum() {
    let driver = firstScreen()
    #expect(driver.words().contains("d Break a rule"))
    driver.type("d")
    for _ in 1...4 { next(driver) }
    #expect(driver.words().contains("The committed value is lost"))
    next(driver)
    #expect(driver.words().contains("Two votes are not enough"))
  }

  @Test func theHelpLeadsToTheList() {
    let driver = ScreenDriver.opening()
    driver.type("?")
    #expect(driver.words().contains(":rules Break a rule"))
    driver.type("/break a rule\n")
    #expect(driver.words().contains("A fast commit needs three quarters of the votes"))
  }

  @Test func theWebPageHasButtonsForTheRepetition() throws {
    let driver = ScreenDriver.opening()
    driver.application.isHosted = true
    driver.type(":rules\n\nG")
    #expect(try #require(HostedScreen(driver.application).lessonCard).buttons.last?.label == "Repeat with the rule on")
    driver.press(.pageDown)
    #expect(try #require(HostedScreen(driver.application).lessonCard).heading.hasPrefix("Rule on"))
  }

  @Test func aSavedTalkKeepsItsRepetition() throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named("break-m2")).scenario(), file: "talk")
    runner.runToEnd()
    let saved = try #require(runner.script).savedText(of: runner.run, isTalk: true)
    let driver = ScreenDriver.opening()
    try driver.application.load(scenario: saved, from: "saved")
    driver.type("G")
    #expect(try #require(TalkHandout(driver.application)).text.contains("2. Two votes are not enough"))
  }

  @Test(arguments: [
    ("cluster nodes=3\ncampaign 1\n# Saved\nshow rule-on", "t:4: no rule is switched off"),
    ("cluster break=M2\ncampaign 1\nshow rule-on", "t:3: nothing to show"),
    ("cluster break=M2\ncampaign 1\n# One\nshow rule-on\n# Two\nshow rule-on", "t:6: a second show rule-on"),
  ]) func aMisplacedRepetitionIsRefused(text: String, message: String) {
    let error = #expect(throws: ScenarioError.self) { try Scenario.parse(text, file: "t", rules: .current) }
    #expect(error?.description.hasPrefix(message) == true)
  }
}
