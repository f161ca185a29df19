import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("What a page's words mention is in its picture") struct MentionTests {
  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36)]

  @Test(arguments: BuiltInLesson.course.map(\.name)) func lesson(name: String) throws {
    try checkPages(of: ScreenDriver(lesson: name), name)
  }

  @Test func talk() throws {
    let driver = ScreenDriver.opening()
    driver.command("open fast-raft-in-ten-minutes")
    try checkPages(of: driver, "the talk")
  }

  @Test(arguments: RuleTalkTests.stories.indices) func talkOnRule(position: Int) throws {
    let driver = ScreenDriver.opening()
    driver.command("rules")
    driver.type(String(repeating: "j", count: position) + "\n")
    try checkPages(of: driver, RuleTalkTests.stories[position].rule + " off")
    let places = placesOfNodes(driver)
    driver.press(.enter)
    #expect(driver.shows("Rule on"))
    #expect(placesOfNodes(driver) == places)
    try checkPages(of: driver, RuleTalkTests.stories[position].rule + " on")
  }

  @Test func theCheckFindsWhatIsHidden() {
    let driver = ScreenDriver.opening()
    for value in ["a", "b", "c", "d", "e"] { driver.type(":propose 1 \(value)\n:settle\n") }
    let picture = driver.picture(80, 24).matches(of: /(log index|S\d (LEADER|follower)).*/).map(\.0)
    let text = "‘a’ is at index 2, and ‘e’ at index 6, both in term 1."
    let run = driver.application.run
    #expect(hidden(in: text, picture.joined(separator: "\n"), run) == ["index 2", "‘a’"])
    #expect(hidden(in: "term 1", "S1 LEADER", run) == ["term 1"])
  }

  /// The columns and the height of every node's label.
  private func placesOfNodes(_ driver: ScreenDriver) -> Set<[Int]> {
    _ = driver.picture(120, 36)
    let hits = driver.application.input.hits.filter { if case .node = $0.target { true } else { false } }
    return Set(hits.map { [$0.rect.x, $0.rect.width, $0.rect.height] })
  }

  private func checkPages(of driver: ScreenDriver, _ name: String) throws {
    for (position, stop) in try #require(driver.application.reader).stops.enumerated() {
      driver.application.show(stop: position)
      // An exercise names what the reader has yet to bring about.
      guard stop.exhibit == nil, stop.exercise == nil else { continue }
      let text = ([stop.title] + stop.paragraphs.map(\.text) + [stop.question?.text ?? ""]).joined(separator: " ")
      for size in Self.sizes {
        let board = driver.application.layOut(size: size, glyphs: .unicode).mode.plan.layout[.cluster]
        let buffer = driver.application.frame(size: size, glyphs: .unicode)
        let picture = buffer.part(board).picture()
        let missing = hidden(in: text, picture, driver.application.run) + hiddenVotes(in: picture, driver.application.run)
        if !missing.isEmpty { Issue.record("\(name), page \(position + 1) hides \(missing) at \(size.width)\n\(buffer.picture())") }
      }
    }
  }

  /// The indexes, values and terms that the text names and some node has, but that the picture does not show.
  private func hidden(in text: String, _ picture: String, _ run: Run) -> [String] {
    let nodes = run.cluster.nodes
    let entries = nodes.flatMap { node in (0...run.cluster.lastIndex).compactMap { node.entry(at: $0) } }
    let words = Set(picture.split { !$0.isLetter && !$0.isNumber }.map(String.init))
    let titles = picture.firstMatch(of: /log index(.*)/)?.1 ?? ""
    var missing: [String] = []
    for number in numbers(in: text, after: "index") where entries.contains(where: { $0.index == number }) {
      // The first title is that of the fold, if it stands right after the heading.
      let columns = titles.replacing(/^ {1,2}[\d…-]+/, with: "").matches(of: /\b\d+/).map { UInt64($0.0) }
      let isStated = picture.replacing("log index", with: "").matches(of: /(?:[Ii]ndex:?|up to) (\d+)/).contains { UInt64($0.1) == number }
      let isEndOfFold = text.contains(/(up to|ends at) index/) && titles.prefixMatch(of: /\s*(?:1-)?(\d+)/).map { UInt64($0.1) } == number
      let isApplied = text.contains("applied its log up to") && picture.contains("applied") && words.contains("\(number)")
      if !columns.contains(number) && !isStated && !isEndOfFold && !isApplied { missing.append("index \(number)") }
    }
    for value in text.matches(of: /‘([^’]+)’/).map({ String($0.1) }) {
      let isHeld = entries.contains { $0.displayValue == value || $0.displayValue.split(separator: "=").last == value[...] }
      if isHeld && !words.contains(value) && !picture.contains(value.count > 1 ? value : "‘\(value)’") { missing.append("‘\(value)’") }
    }
    for term in numbers(in: text, after: "term") {
      let isHeld = (entries.map(\.term) + nodes.compactMap(\.raft?.term)).contains { "\($0)" == "\(term)" }
      if isHeld && !words.contains("t\(term)") && !picture.matches(of: /[Tt]erm (\d+)/).contains(where: { UInt64($0.1) == term }) {
        missing.append("term \(term)")
      }
    }
    return missing
  }

  private func numbers(in text: String, after noun: String) -> [UInt64] {
    let phrases = text.lowercased().matches(of: /\b(index|term)(?:es|s)? \d+(?: (?:and|to) \d+\b)?/).filter { $0.1 == noun }
    return phrases.flatMap { $0.0.matches(of: /\d+/).compactMap { UInt64($0.0) } }
  }

  /// A node that wins needs its votes: as arrows, or by name.
  private func hiddenVotes(in picture: String, _ run: Run) -> [String] {
    guard picture.contains("wins"), let election = run.cluster.elections.elections.last(where: \.isWon) else { return [] }
    let isCounted = picture.contains("won with") || picture.contains("Votes for")
    return isCounted || picture.matches(of: /yes/).count + 1 >= election.grants.count ? [] : ["the votes"]
  }
}
