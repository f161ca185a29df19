import Foundation
import Presentation
import RaftSession
import RaftSimulation
import TerminalUI
import Testing
import UserFiles

@Suite("The README and the documentation match the program") struct ReadmeTests {
  @Test("the key table is the program's")
  func keys() throws {
    let file = Recording.root.appendingPathComponent("Documentation/UsingFastraft.md")
    var text = try String(contentsOf: file, encoding: .utf8)
    let start = try #require(text.range(of: "writes it anew -->\n"))
    let end = try #require(text.range(of: "<!-- end of keys -->"))
    let expected = table
    if Recording.isOn {
      text.replaceSubrange(start.upperBound..<end.lowerBound, with: expected)
      try Data(text.utf8).write(to: file)
      return
    }
    #expect(String(text[start.upperBound..<end.lowerBound]) == expected)
  }

  /// A picture in the README.
  enum Picture: String, CaseIterable {
    case fastCommit = "fast-commit"
    case demo, lesson, race, recovery, messages, violation

    /// Presses the keys that produce this README picture, and exports the screen as SVG.
    func svg(theme: Theme) throws -> String? {
      let driver = self == .messages ? try ScreenDriver() : ScreenDriver.opening()
      switch self {
      case .demo: return try Self.demo(theme: theme)
      case .fastCommit:
        driver.type("p")
        driver.press(.enter)
        driver.type("7l")
      case .lesson:
        driver.command("lesson the-fast-track")
        driver.press(.enter)
      case .race: driver.type("FpLPL")
      case .recovery:
        driver.type("p")
        driver.press(.enter)
        driver.type("7lK")
        for line in ["drop all", "campaign 5", "deliver all MsgVote", "deliver all MsgVoteResp"] { driver.command(line) }
        driver.type("R")
        #expect(driver.application.run.cluster.elections.elections.last?.recoveries.count == 1)
      case .messages:
        driver.command("propose 1 x")
        driver.command("settle")
        return driver.application.picture(
          .svg, of: .messages, from: 26, size: Size(width: 80, height: 24), glyphs: .unicode, theme: theme)
      case .violation:
        let scenario = try #require(BuiltInScenario.named("break-m4"))
        try driver.application.load(scenario: scenario.text, from: scenario.name)
        driver.type("G")
      }
      let size = self == .fastCommit ? Size(width: 120, height: 36) : Size(width: 100, height: 30)
      return driver.application.picture(.svg, of: nil, size: size, glyphs: .unicode, theme: theme)
    }

    /// Returns an animation of a fast commit, with one message delivery per frame.
    private static func demo(theme: Theme) throws -> String {
      var run = ScreenDriver.opening().application.run
      var frames: [(buffer: CellBuffer, milliseconds: Int)] = []
      func capture(_ milliseconds: Int) {
        var screen = ClusterScreen(run: run)
        frames.append((screen.frame(size: Size(width: 120, height: 36), glyphs: .unicode), milliseconds))
      }
      try run.perform(line: "propose 2 x")
      capture(2500)
      while !run.stepForward().milestones.contains(.commitFast) {
        try #require(frames.count < 12)
        capture(1300)
      }
      capture(5000)
      return SVGExport.animation(of: frames, theme: theme, ground: .dark, title: "fastraft: a fast commit, step by step")
    }
  }

  @Test("the README's pictures are what the program shows after the keys that the README names", arguments: Picture.allCases)
  func picture(_ picture: Picture) throws {
    let theme = try ThemeLibrary { _ in nil }.theme(named: ThemeLibrary.defaultName)
    let made = try picture.svg(theme: theme)
    let svg = try #require(made)
    #expect(svg.utf8.count < 150_000)
    let name = "Documentation/\(picture.rawValue).svg"
    let file = Recording.root.appendingPathComponent(name)
    if Recording.isOn {
      try Data(svg.utf8).write(to: file)
      return
    }
    #expect(try String(contentsOf: file, encoding: .utf8) == svg, "\(name) is outdated; FASTRAFT_RECORD=1 regenerates it")
    let readme = try String(contentsOf: Recording.root.appendingPathComponent("README.md"), encoding: .utf8)
    #expect(readme.contains("](\(name))"))
  }

  @Test("every file that README and documentation link to exists", arguments: ["README.md", "Documentation"])
  func links(_ name: String) throws {
    let place = Recording.root.appendingPathComponent(name)
    let files = name.hasSuffix(".md") ? [place] : try FileManager.default.contentsOfDirectory(at: place, includingPropertiesForKeys: nil)
    for file in files where file.pathExtension == "md" {
      let text = try String(contentsOf: file, encoding: .utf8)
      for match in text.matches(of: /\]\(([^)#]+)\)/) where !match.output.1.hasPrefix("http") {
        let target = file.deletingLastPathComponent().appendingPathComponent(String(match.output.1))
        #expect(FileManager.default.fileExists(atPath: target.path), "\(file.lastPathComponent) links to \(match.output.1)")
      }
    }
  }

  private var table: String {
    var lines = ["", "| keys | what they do |", "| --- | --- |"]
    for group in KeyBinding.Group.allCases {
      lines.append("| **\(group.rawValue)** | |")
      for binding in KeyBinding.table where binding.group == group {
        lines.append("| `\(binding.keyText.replacing("|", with: "\\|"))` | \(binding.help)\(binding.placeText) |")
      }
    }
    return lines.joined(separator: "\n") + "\n\n"
  }
}
