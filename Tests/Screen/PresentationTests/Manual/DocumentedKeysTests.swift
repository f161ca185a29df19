import Foundation
import Presentation
import Runs
import TerminalUI
import TestSupport
import Testing

/// Presses the keys that the manual mentions in passing. `WalkthroughTests` follows its sequences of keys.
@Suite struct DocumentedKeysTests {
  struct Sequence: CustomTestStringConvertible {
    /// The manual's words.
    let quote: String
    let keys: String
    let screen: [String]

    var testDescription: String { "\(quote): \(keys.debugDescription)" }

    init(_ quote: String, _ keys: String, shows screen: String...) {
      self.quote = quote
      self.keys = keys
      self.screen = screen
    }
  }

  private static let sequences = [
    Sequence("`:load 50 with crashes`", ":load 50 with crashes\n", shows: "Results: 50 requests"),
    Sequence("Tab goes from load to loss", "Fw\t", shows: "When does the fast track win?", "lost"),
    Sequence("`e` exports the chart as SVG", "Fwe", shows: "export svg race"),
    Sequence("`kill S4`", "?/kill S4\n", shows: "S4 crashes"),
    Sequence("such as `matchIndex`", "O/matchIndex", shows: "figure-2"),
  ]

  @Test(arguments: sequences) func theScreenSaysWhatTheManualPromises(sequence: Sequence) throws {
    let isDocumented = try Walkthrough.pages().contains { try SourceTree.text($0).contains(sequence.quote) }
    #expect(isDocumented)
    let driver = ScreenDriver.opening()
    driver.application.welcome()
    for key in sequence.keys {
      if key == "\t" { driver.press(.tab) } else { driver.type(String(key)) }
      _ = driver.picture(120, 36)
    }
    let screen = driver.picture(120, 36)
    for text in sequence.screen { #expect(screen.contains(text), "\(screen)") }
  }

  @Test func everySequenceOfKeysIsInAWalkthrough() throws {
    let numbered = /`\d+[xXtpoPiMlg]`/
    let spelledOut = /(?:[ `][a-z])+ Enter(?: \S(?=[ `]))+/
    for page in try Walkthrough.pages() {
      let text = try SourceTree.text(page).replacing(Walkthrough.pattern, with: "")
      var found: [String] = text.matches(of: numbered).map { String($0.output) }
      found += text.matches(of: spelledOut).map { String($0.output) }
      #expect(found.isEmpty, "\(page) has keys outside a walkthrough")
    }
  }
}
