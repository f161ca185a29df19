import TestSupport
import Testing

@Suite struct PlayStageTests {
  private func playing() throws -> PageDriver {
    let page = try PageDriver(columns: 112, rows: 22, view: "stage")
    #expect(page.layout == "opening")
    try page.send("control", "begin")
    return page
  }

  @Test func freePlayHasPicturesAndNoCells() throws {
    let page = try playing()
    try page.tap("Propose", "Next delay", "Next delay")
    #expect(page.layout == "play")
    #expect(page.lead.contains("commits ‘x’ on the fast track"))
    #expect(Set(page.pictures.compactMap { $0["kind"] as? String }) == ["cluster", "logs", "tally", "results"])
    #expect(page.text.allSatisfy { $0.isWhitespace })
    try page.tap("Back")
    #expect(!page.lead.contains("commits"))
  }

  @Test func theTrackButtonsChooseRatherThanToggle() throws {
    let page = try playing()
    for name in ["useClassicTrack", "useClassicTrack"] { try page.send("control", name) }
    try page.tap("Propose", "Next delay", "Next delay", "Next delay")
    #expect(page.objects("rows", of: "results").first?["outcome"] as? String == "classic")
  }

  @Test func aKeyForAnotherPaneBringsUpThePanes() throws {
    let page = try playing()
    try page.press("E")
    #expect(page.layout == "panes")
    try page.send("view", "stage")
    #expect(page.layout == "play")
  }

  @Test(arguments: Sample.take(1, of: ["w", "W", "i", "R"])) func aSheetHasOnlyWordsOfTheTerminalsDialog(key: String) throws {
    let stage = try playing()
    let panes = try PageDriver(columns: 160, rows: 90)
    try panes.press("J")
    for page in [stage, panes] { try page.press("P", "}", "K", key) }
    let terminalWords = Set(panes.text.split { !$0.isLetter && !$0.isNumber })
    let words = stage.sheetText.split { !$0.isLetter && !$0.isNumber }
    #expect(words.count > 20)
    #expect(words.filter { !terminalWords.contains($0) } == [])
    #expect(stage.text.allSatisfy { $0.isWhitespace })
  }

  @Test(arguments: [[], ["Propose", "Next delay"]]) func oneButtonStagesARecovery(before: [String]) throws {
    let page = try playing()
    for label in before + ["Recover a value"] { try page.tap(label) }
    try page.send("pick", "key Enter")
    #expect(page.sheetText.contains("kept ‘x’ at index 2"))
    #expect(page.objects("rows", of: "results").count == 1)
  }

  @Test func theExplanationFollowsTheSteps() throws {
    let page = try playing()
    try page.tap("Propose", "Why?")
    let first = page.sheetText
    try page.tap("Next delay")
    #expect(!page.sheetText.isEmpty && page.sheetText != first)
  }

  @Test func backStepsBackInTheRace() throws {
    for view in ["stage", "panes"] {
      let page = try PageDriver(view: view)
      try page.press("F")
      try page.tap("Next delay", "Next delay")
      let earlier = page.text
      try page.tap("Next delay", "Back")
      #expect(page.text == earlier)
      #expect(earlier.contains("▷"))
    }
  }

  @Test func manyRequestsGetAHistogram() throws {
    let page = try playing()
    try page.tap("Many requests")
    let counts = page.objects("rows", of: "results").flatMap { $0["histogram"] as? [Int] ?? [] }
    #expect(counts.reduce(0, +) == 50)
  }

  @Test func anActionInAnExerciseIsAnnounced() throws {
    let page = try PageDriver(view: "stage")
    try page.send("link", "lesson/elect-a-leader")
    try page.press("3", "t")
    #expect(page.spoken.hasPrefix("S3"))
  }
}
