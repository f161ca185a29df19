import Foundation
import Presentation
import TerminalUI
import TestSupport
import Testing

/// A passage of the manual that tests follow as a reader would, in the smallest supported terminal.
///
/// It lies between `<!-- walkthrough: COMMAND -->` and `<!-- end of walkthrough -->`. Everything in backticks is typed, and everything
/// in curly double quotes must be on the screen at that point. In a table, each row starts the program afresh.
struct Walkthrough {
  enum Step: Equatable {
    case press(String)
    case read(String)
    case picture(String)
  }

  static let tutorialPage = "Documentation/Start/Tutorial.md"
  static let size = Size(width: 80, height: 24)
  static var pattern: Regex<(Substring, Substring, Substring)> { #/(?s)<!-- walkthrough: (.+?) -->(.+?)<!-- end of walkthrough -->/# }

  private static let namedKeys: [String: KeyEvent] = ["Enter": .enter, "Esc": .escape, "Tab": .tab, "Space": .character(" ")]

  let command: String
  let steps: [Step]

  /// The README and the pages of the manual.
  static func pages() throws -> [String] { try ["README.md"] + SourceTree.files(below: "Documentation", suffix: ".md") }

  static func all(in markdown: String) -> [Walkthrough] {
    var walkthroughs: [Walkthrough] = []
    for match in markdown.matches(of: pattern) {
      let body = String(match.output.2)
      let rows = body.components(separatedBy: "\n").filter { $0.hasPrefix("|") }
      let passages: [String] = rows.isEmpty ? [body] : Array(rows.dropFirst(2))
      for passage in passages { walkthroughs.append(Walkthrough(command: String(match.output.1), steps: parse(passage))) }
    }
    return walkthroughs
  }

  /// Follows the steps to the end, or up to the named picture, and returns the screen as it is there.
  @discardableResult
  func follow(upTo picture: String? = nil) throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    switch command {
    case "fastraft": driver.application.welcome()
    case "fastraft --present": driver.application.presentFromStart()
    default: Issue.record("a walkthrough cannot start with \(command)")
    }
    var screen = driver.words(Self.size.width, Self.size.height)
    var typed = command
    for step in steps {
      switch step {
      case .press(let keys):
        typed += " " + keys
        for key in Self.events(for: keys) {
          driver.press(key)
          // Some keys depend on the layout, so draw after each one, as the program does.
          screen = driver.words(Self.size.width, Self.size.height)
        }
      case .read(let text):
        let isShown = screen.contains(text)
        try #require(isShown, "after \(typed), the screen does not say “\(text)”: \(screen)")
      case .picture(let name):
        if name == picture { return driver }
      }
    }
    if let picture { Issue.record("the walkthrough has no picture called \(picture)") }
    return driver
  }

  private static func parse(_ passage: String) -> [Step] {
    let line: String = passage.split(whereSeparator: { $0.isWhitespace }).joined(separator: " ")
    var steps: [Step] = []
    for match in line.matches(of: #/`([^`]+)`|“([^”]+)”|Pictures/([a-z\-]+)\.svg/#) {
      if let keys = match.output.1 { steps.append(.press(String(keys))) }
      if let text = match.output.2 { steps.append(.read(String(text))) }
      if let name = match.output.3 { steps.append(.picture(String(name))) }
    }
    return steps
  }

  /// Spaces only separate keys, except in a palette command.
  private static func events(for keys: String) -> [KeyEvent] {
    let words: [String] = keys.hasPrefix(":") ? [keys] : keys.components(separatedBy: " ")
    return words.flatMap { word -> [KeyEvent] in
      if let key = namedKeys[word] { return [key] }
      return word.map { KeyEvent.character($0) }
    }
  }
}
