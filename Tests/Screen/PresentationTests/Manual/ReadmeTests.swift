import Exports
import Foundation
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing
import UserFiles

@Suite("The README and the documentation match the program") struct ReadmeTests {
  @Test("the key table is the program's")
  func keys() throws { try expectInKeysPage(table, as: "keys") }

  @Test("the table of palette commands is the program's")
  func paletteCommands() throws {
    let rows = ScreenVerb.all.map { verb in
      let forms = verb.usage.components(separatedBy: " | ").map { "`:\($0.replacing("|", with: "\\|"))`" }
      return "| \(forms.joined(separator: ", ")) | \(verb.fullHelp) |\n"
    }
    try expectInKeysPage("\n| command | effect |\n| --- | --- |\n\(rows.joined())\n", as: "commands")
  }

  /// Two tests write this page when they record.
  private static let keysPageLock = NSLock()

  /// Compares the text between the comments that begin and end a generated part of the page.
  private func expectInKeysPage(_ expected: String, as part: String) throws {
    try Self.keysPageLock.withLock {
      let file = Recording.root.appendingPathComponent("Documentation/Reference/Keys.md")
      var text = try String(contentsOf: file, encoding: .utf8)
      let start = try #require(text.firstRange(of: try Regex("<!-- \(part): .* -->\n")))
      let end = try #require(text.range(of: "<!-- end of \(part) -->"))
      guard Recording.isOn else { return #expect(String(text[start.upperBound..<end.lowerBound]) == expected) }
      text.replaceSubrange(start.upperBound..<end.lowerBound, with: expected)
      try Data(text.utf8).write(to: file)
    }
  }

  /// A picture in the README or the manual.
  enum Picture: String, CaseIterable {
    case board, demo, exam, lesson, election, safety, collision, race, recovery, violation
    case classicMessages = "messages-classic"
    case fastMessages = "messages-fast"
    case tutorialCommit = "tutorial-commit"
    case tutorialCollision = "tutorial-collision"
    case tutorialCrash = "tutorial-crash"
    case tutorialRecovery = "tutorial-recovery"

    private static let size = Size(width: 100, height: 30)

    /// Presses the keys that produce this picture, and exports the screen as SVG.
    func svg(theme: Theme) throws -> String? {
      var driver = ScreenDriver.opening()
      switch self {
      case .board: return Self.board(theme: theme)
      case .demo: return Self.demo(theme: theme)
      case .classicMessages, .fastMessages: return try Self.messages(isFast: self == .fastMessages, theme: theme)
      case .tutorialCommit, .tutorialCollision, .tutorialCrash, .tutorialRecovery:
        let walkthroughs = Walkthrough.all(in: try SourceTree.text(Walkthrough.tutorialPage))
        let tutorial = try #require(walkthroughs.first)
        driver = try tutorial.follow(upTo: rawValue)
      case .lesson:
        driver.command("lesson the-fast-track 7")
      case .exam:
        driver.command("logs")
        driver.press(.enter)
        driver.finishJob()
        #expect(driver.shows("These logs are possible."))
        return driver.application.picture(.svg, of: nil, size: Size(width: 100, height: 27), glyphs: .unicode, theme: theme)
      case .election: driver.command("lesson leader-election 3")
      case .safety: driver.command("lesson safety-in-one-picture 2")
      case .collision:
        driver.type("vP}")
        #expect(driver.shows("S1 chooses"))
      case .race:
        driver.type("Fp\nL")
        #expect(driver.shows("Fast Raft wins"))
      case .recovery:
        driver.type("p")
        driver.press(.enter)
        driver.type("7lK")
        for line in ["drop all", "campaign 5", "deliver all MsgVote", "deliver all MsgVoteResp"] { driver.command(line) }
        driver.type("R")
        #expect(driver.application.run.cluster.elections.elections.last?.recoveries.count == 1)
      case .violation:
        let scenario = try #require(BuiltInScenario.named("break-m8"))
        try driver.application.load(scenario: scenario.text, from: scenario.name)
        driver.type("Gvv")
      }
      return driver.application.picture(.svg, of: nil, size: Self.size, glyphs: .unicode, theme: theme)
    }

    /// The messages of one proposal at a follower, until that follower can answer its client.
    private static func messages(isFast: Bool, theme: Theme) throws -> String? {
      let driver = try ScreenDriver(isFast: isFast)
      let first = driver.application.cursor + 1
      driver.command("propose 2 x")
      for _ in 1...(isFast ? 3 : 4) {
        #expect(driver.block(2, 2) != "xt1✓")
        driver.command("deliver all")
      }
      #expect(driver.block(2, 2) == "xt1✓")
      return driver.application.picture(.svg, of: .messages, from: first, size: Size(width: 80, height: 24), glyphs: .unicode, theme: theme)
    }

    /// An animation in which a value commits fast, two collide, the leader crashes, and the next one recovers a value.
    private static func board(theme: Theme) -> String {
      let driver = ScreenDriver.opening()
      var frames: [(buffer: CellBuffer, milliseconds: Int)] = []
      let scenes = [
        ("p\n", "proposes"), ("}", "votes"), ("", "commits ‘x’ on the fast track"), (":settle\n24P", "compete"), ("", "chooses"),
        (":settle\np\n}}", "on the fast track"), ("Kd", "CRASHED"), ("", "must keep"), ("", "answers"),
      ]
      for (keys, text) in scenes {
        driver.type(keys)
        for _ in 0..<20 where !driver.shows(text) { driver.type("}") }
        #expect(driver.shows(text))
        frames.append((driver.application.frame(size: Size(width: 120, height: 36), glyphs: GlyphSet.unicode.painted(in: theme)), 2600))
      }
      frames[frames.count - 1].milliseconds = 5000
      return SVGExport.animation(
        of: frames, theme: theme, ground: .dark, title: "fastraft: a fast commit, a collision, a crash and the recovery")
    }

    /// An animation of a fast and a classic commit, with one message delay per frame.
    private static func demo(theme: Theme) -> String {
      let driver = ScreenDriver.opening()
      var frames: [(buffer: CellBuffer, milliseconds: Int)] = []
      for keys in ["vp\n", "}", "}", "}", "fp\n", "}", "}", "}", "}", "F"] {
        driver.type(keys)
        frames.append((driver.application.frame(size: size, glyphs: GlyphSet.unicode.painted(in: theme)), 2000))
      }
      frames[frames.count - 1].milliseconds = 6000
      let last = driver.picture(size.width, size.height)
      #expect(["committed after 2 delays", "committed after 3 delays"].allSatisfy(last.contains))
      return SVGExport.animation(of: frames, theme: theme, ground: .dark, title: "fastraft: a fast commit and a classic one")
    }
  }

  private func pages() throws -> [String] {
    try ["README.md", "CONTRIBUTING.md"] + SourceTree.files(below: "Documentation", suffix: ".md")
  }

  @Test("each picture is what the program shows, and some page uses it", arguments: Picture.allCases)
  func picture(_ picture: Picture) throws {
    let theme = try ThemeLibrary { _ in nil }.theme(named: ThemeLibrary.defaultName)
    let made = try picture.svg(theme: theme)
    let svg = try #require(made)
    #expect(svg.utf8.count < 175_000)
    let name = "Pictures/\(picture.rawValue).svg"
    let file = Recording.root.appendingPathComponent("Documentation/" + name)
    if Recording.isOn {
      try Data(svg.utf8).write(to: file)
      return
    }
    #expect(try String(contentsOf: file, encoding: .utf8) == svg, "\(name) is outdated; FASTRAFT_RECORD=1 regenerates it")
    #expect(try pages().contains { try SourceTree.text($0).contains(name + ")") })
  }

  @Test("every file that a page links to exists") func links() throws {
    for page in try pages() {
      let folder = Recording.root.appendingPathComponent(page).deletingLastPathComponent()
      for match in try SourceTree.text(page).matches(of: /\]\(([^)#]+)[)#]/) where !match.output.1.hasPrefix("http") {
        let target = folder.appendingPathComponent(String(match.output.1))
        #expect(FileManager.default.fileExists(atPath: target.path), "\(page) links to \(match.output.1)")
      }
    }
  }

  @Test("every heading that a page links to exists") func anchors() throws {
    var count = 0
    for page in try pages() + ["CHANGELOG.md"] {
      let file = Recording.root.appendingPathComponent(page)
      for match in try SourceTree.text(page).matches(of: /\]\(([^)#:]*)#([^)]+)\)/) {
        let target = match.1.isEmpty ? file : file.deletingLastPathComponent().appendingPathComponent(String(match.1))
        let headings = try String(contentsOf: target, encoding: .utf8).split(separator: "\n").filter { $0.hasPrefix("#") }
        let exists = headings.map(anchor).contains(String(match.2))
        #expect(exists, "\(page) links to \(match.1)#\(match.2)")
        count += 1
      }
    }
    #expect(count > 50)
  }

  /// The anchor that GitHub gives to a heading.
  private func anchor(of heading: Substring) -> String {
    let title = heading.drop { $0 == "#" || $0 == " " }.lowercased().replacing(" ", with: "-")
    return title.filter { $0.isLetter || $0.isNumber || $0 == "-" }
  }

  @Test("the index lists every page of the manual") func index() throws {
    let index = try SourceTree.text("Documentation/README.md")
    let names = try SourceTree.files(below: "Documentation", suffix: ".md").map { $0.dropFirst("Documentation/".count) }
    #expect(names.count > 10)
    for name in names where name != "README.md" { #expect(index.contains("(\(name))")) }
  }

  private var table: String {
    var lines = ["", "| keys | what they do |", "| --- | --- |"]
    for group in KeyBinding.Group.allCases where group != .overlays {
      lines.append("| **\(group.rawValue)** | |")
      for binding in KeyBinding.table where binding.group == group {
        lines.append("| `\(binding.keyText.replacing("|", with: "\\|"))` | \(binding.help)\(binding.placeText) |")
      }
    }
    return lines.joined(separator: "\n") + "\n\n"
  }
}
