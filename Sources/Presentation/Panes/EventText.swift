import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Formats an event's description for the panes that show it.
struct EventText {
  let run: Run
  let event: Int
  /// The run's title, if it was opened by name.
  var title: String?
  let keys: KeyMap
  let glyphs: GlyphSet

  /// The combined width of the two columns that show the event number and the node.
  static let indent = 11

  /// The placeholder before the first event: the scenario's full title and the key that steps forward.
  func startLines(width: Int) -> [StyledText] {
    let title = title.map { glyphs.show(StyledText($0, .text, .bold)).wrapped(toColumns: max(width, 1)) } ?? []
    return title + [StyledText("Start of the run. Press \(keys.name(of: .forward)) to step forward.", .dim)]
  }

  /// Formats a line of the event log, prefixed with its event number and node.
  func text(of line: EventLine) -> StyledText {
    var text = StyledText((line.label + " ").padded(toColumns: max(7, line.label.count + 1)), .dim)
    text.append((line.node.map(nodeName) ?? "").padded(toColumns: 4), .text, line.part == 0 ? .bold : [])
    text.append(line.text, paint(of: line.kind), line.kind.isCommit ? .bold : [])
    return text
  }

  /// The event's most important line.
  var mainLine: EventLine? { run.mainLine(of: event) }

  /// The protocol rule that explains the event, if any.
  var rule: Rule? { mainLine?.rule ?? run.lines(of: event).last { $0.rule != nil }?.rule }

  /// The rule's full citation, or just its name if the citation needs more than `linesMax` lines.
  func citationLines(width: Int, linesMax: Int = 2) -> [StyledText] {
    guard let rule else { return [] }
    let lines = glyphs.show(StyledText(rule.citation, .explanation)).wrapped(toColumns: width)
    return lines.count <= linesMax ? lines : [glyphs.show(StyledText(shortCitation(of: rule), .explanation))]
  }

  /// The rule's name and the key that shows its full text.
  private func shortCitation(of rule: Rule) -> String { "\(rule.heading)   \(keys.name(of: .why)) for details" }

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
