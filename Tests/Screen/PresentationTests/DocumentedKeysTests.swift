import Foundation
import Presentation
import RaftSession
import TerminalUI
import TestSupport
import Testing

/// Runs the sequences of keys in the manual. `ManualTests` has the steps of "Debugging a recovery", and `TalkTests` the talk's slides.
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

  private static let pages = [
    "README.md", "Documentation/Start/UsingFastraft.md", "Documentation/Guides/Teaching.md", "Documentation/Guides/Debugger.md",
  ]
  private static let forecast = "p\t3\nKR"
  private static let sequences = [
    Sequence("Press `p` and Enter to propose a value, then `}`", "p\n}}", shows: "commits ‘x’ on the fast track"),
    Sequence("p Enter } } }", "vp\n}}}", shows: "FAST", "answered"),
    Sequence("f p Enter } } } }", "vp\n}}}fp\n}}}}", shows: "FAST      committed 2", "classic   committed 3"),
    Sequence("`r` teaches Raft in ten minutes", "r", shows: "Raft in ten minutes"),
    Sequence("`s` shows what Fast Raft changes", "s", shows: "Fast Raft in ten minutes"),
    Sequence("`b` starts the full course", "b", shows: "Why consensus?"),
    Sequence("`p Enter L L K d L R`", "p\nLLKdLR", shows: "kept ‘x’ at index 2"),
    Sequence("`:slow 4`", ":slow 4\n", shows: "slow"),
    Sequence("`:load 50 with crashes`", ":load 50 with crashes\n", shows: "Results: 50 requests"),
    Sequence("There, Enter follows the slowest request", ":load 50\n\n", shows: "waited"),
    Sequence("`a` shows the rows", ":load 50\na", shows: "of 50"),
    Sequence("`w` gives the rule", forecast + "435\nw", shows: "Why, event"),
    Sequence("a digit goes to that node's vote", forecast + "435\n3", shows: "This is S3's response"),
    Sequence("`B` lists both runs", forecast + "435\n\n415\nqB", shows: "Branches"),
    Sequence("Tab then shows what would happen if it crashed now", "p\n}R\t", shows: "S1 crash"),
    Sequence("Tab goes from load to loss", "Fw\t", shows: "When does the fast track win?", "lost"),
    Sequence("`e` exports the chart as SVG", "Fwe", shows: "export svg race"),
    Sequence("`kill S4`", "?/kill S4\n", shows: "S4 crashes"),
    Sequence("`4x`", "4x", shows: "S4 crashes"),
    Sequence("`4X`", "4x4X", shows: "S4 restarts"),
    Sequence("`4t`", "4t", shows: "candidate", ":campaign 4"),
    Sequence("`45x`", "45x", shows: "S4 and S5 crash"),
    Sequence("`4p`", "4p\n", shows: ":propose 4 x"),
    Sequence("`4o`", "4o\n", shows: ":read 4"),
    Sequence("`24P`", "24P", shows: ":contend 2 x 4 y"),
    Sequence("`245P`", "245P", shows: ":contend 2 x 4 y 5 z"),
    Sequence("`3i`, `j` `j` to select the field, then `n`", "p\n3ijjn", shows: "S3's ‘commit index’ changes"),
    Sequence("`4i`", "4i", shows: "Inspector: S4"),
    Sequence("`4M`", "4M", shows: "S4"),
    Sequence("`7l`", "g7l", shows: "event 7/"),
    Sequence("`12g`", "12g", shows: "event 12/"),
    Sequence("such as `matchIndex`", "O/matchIndex", shows: "figure-2"),
  ]

  @Test(arguments: sequences) func theScreenSaysWhatTheManualPromises(sequence: Sequence) throws {
    let isDocumented = try Self.pages.contains { try SourceTree.text($0).contains(sequence.quote) }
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

  @Test func noSequenceOfTheManualIsLeftOut() throws {
    let numbered = /`\d+[xXtpoPiMlg]`/
    let spelledOut = /(?:[ `][a-z])+ Enter(?: \S(?=[ `]))+/
    var found: [String] = []
    for page in try ["README.md"] + SourceTree.files(below: "Documentation", suffix: ".md") {
      let text = try SourceTree.text(page)
      found += text.matches(of: numbered).map { String($0.output) }
      found += text.matches(of: spelledOut).map { String($0.output.drop { !$0.isLetter }) }
    }
    #expect(found.count > 10)
    for keys in found { #expect(Self.sequences.contains { $0.quote.contains(keys) }, "no test runs \(keys)") }
  }
}
