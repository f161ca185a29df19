import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// An event in words, as several parts of the screen tell it.
struct EventText {
  let run: Run
  /// The event.
  let event: Int
  /// What the run is called, if it was opened by name.
  var title: String?
  let keys: KeyMap
  let glyphs: GlyphSet

  /// The columns of an event's number and node.
  static let indent = 11

  /// What stands where nothing has happened yet: the scenario's own title, whole, and how to go on.
  func startLines(width: Int) -> [StyledText] {
    let title = title.map { glyphs.show(StyledText($0, .text, .bold)).wrapped(toColumns: max(width, 1)) } ?? []
    return title + [StyledText("Start of the run. Press \(keys.name(of: .forward)) to step forward.", .dim)]
  }

  /// A line with its number and its node.
  func text(of line: EventLine) -> StyledText {
    var text = StyledText((line.label + " ").padded(toColumns: max(7, line.label.count + 1)), .dim)
    text.append((line.node.map(nodeName) ?? "").padded(toColumns: 4), .text, line.part == 0 ? .bold : [])
    text.append(line.text, paint(of: line.kind), line.kind.isCommit ? .bold : [])
    return text
  }

  /// The line that tells most.
  var telling: EventLine? { run.mainLine(of: event) }

  /// The rule behind the event, if it follows one.
  var rule: Rule? { telling?.rule ?? run.lines(of: event).last { $0.rule != nil }?.rule }

  /// The rule in so many lines at most, or its name.
  func citationLines(width: Int, linesMax: Int = 2) -> [StyledText] {
    guard let rule else { return [] }
    let lines = glyphs.show(StyledText(rule.citation, .explanation)).wrapped(toColumns: width)
    return lines.count <= linesMax ? lines : [glyphs.show(StyledText(shortCitation(of: rule), .explanation))]
  }

  /// A rule by its name, and where to read the whole of it.
  private func shortCitation(of rule: Rule) -> String { "\(rule.name), \(rule.title)   \(keys.name(of: .why)) for details" }

  func paint(of kind: LineKind) -> StyleRole {
    switch kind {
    case .neutral, .heal: .text
    case .selfApproved: .selfApproved
    case .leaderApproved, .decision: .leaderApproved
    case .fastCommit: .committedFast
    case .classicCommit: .committedClassic
    case .election: .candidate
    case .recovery, .membership: .milestone
    case .refused: .dim
    case .fault: .fault
    case .read: .match
    case .violation: .error
    }
  }
}
