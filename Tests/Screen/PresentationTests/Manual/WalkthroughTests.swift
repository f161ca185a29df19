import TestSupport
import Testing

@Suite("The manual's walkthroughs can be followed") struct WalkthroughTests {
  static let pages = ["README.md", Walkthrough.tutorialPage, "Documentation/Guides/Debugger.md", "Documentation/Reference/Keys.md"]

  @Test(arguments: pages) func theScreenSaysWhatThePageQuotes(page: String) throws {
    let walkthroughs = Walkthrough.all(in: try SourceTree.text(page))
    for walkthrough in walkthroughs {
      let statesResult = walkthrough.steps.contains { if case .read = $0 { true } else { false } }
      #expect(statesResult, "\(walkthrough.steps) checks nothing")
      try walkthrough.follow()
    }
  }

  @Test func everyWalkthroughIsFollowed() throws {
    for page in try Walkthrough.pages() {
      let text = try SourceTree.text(page)
      let markerCount = text.ranges(of: "<!-- walkthrough").count
      let passageCount = text.matches(of: Walkthrough.pattern).count
      let isListed = Self.pages.contains(page)
      #expect(markerCount == passageCount, "\(page) has a malformed walkthrough")
      #expect(isListed == (passageCount > 0), "\(page) must be listed if, and only if, it has a walkthrough")
    }
  }

  @Test func stepsAreReadInOrderAndTableRowsStandAlone() {
    let markdown = """
      <!-- walkthrough: fastraft -->
      Press `p Enter` to see “two
         words”. ![A picture](../Pictures/a-b.svg)
      <!-- end of walkthrough -->
      This `q` is not typed.
      <!-- walkthrough: fastraft -->
      | keys | result |
      | --- | --- |
      | `x` | “down” |
      | `t` | “candidate” |
      <!-- end of walkthrough -->
      """
    let expected: [[Walkthrough.Step]] = [
      [.press("p Enter"), .read("two words"), .picture("a-b")], [.press("x"), .read("down")], [.press("t"), .read("candidate")],
    ]
    let steps = Walkthrough.all(in: markdown).map { $0.steps }
    #expect(steps == expected)
  }
}
