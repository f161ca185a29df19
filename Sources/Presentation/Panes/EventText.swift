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
    return title + [StyledText("the start of the run; \(keys.name(of: .forward)) continues", .dim)]
  }

  /// A line with its number and its node.
  func text(of line: EventLine) -> StyledText {
    var text = StyledText((line.label + " ").padded(toColumns: max(7, line.label.count + 1)), .dim)
    text.append((line.node.map(nodeName) ?? "").padded(toColumns: 4), .text, line.part == 0 ? .bold : [])
    text.append(line.text, paint(of: line.kind), line.kind.isCommit ? .bold : [])
    return text
  }

  /// The line that tells most.
  var telling: EventLine? { run.tellingLine(of: event) }

  /// The rule behind the event, if it follows one.
  var rule: Rule? { telling?.rule ?? run.lines(of: event).last { $0.rule != nil }?.rule }

  /// The rule in so many lines at most, or its name.
  func citationLines(width: Int, linesMax: Int = 2) -> [StyledText] {
    guard let rule else { return [] }
    let lines = glyphs.show(StyledText(rule.citation, .explanation)).wrapped(toColumns: width)
    return lines.count <= linesMax ? lines : [glyphs.show(StyledText(shortCitation(of: rule), .explanation))]
  }

  /// A rule by its name, and where to read the whole of it.
  private func shortCitation(of rule: Rule) -> String { "\(rule.name), \(rule.title)   \(keys.name(of: .why)) says more" }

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

  /// The event and its rule in two lines, whatever pane is shown.
  func explanation(width: Int) -> [StyledText] {
    var lines: [StyledText] = []
    if let line = telling {
      var text = StyledText("\(line.label) ", .dim)
      if let node = line.node { text.append("\(nodeName(node)) ", .text, .bold) }
      text.append(line.text, paint(of: line.kind), line.kind.isCommit ? .bold : [])
      lines += glyphs.show(text).wrapped(toColumns: width)
    } else {
      lines = startLines(width: width)
    }
    if lines.count < 2, let rule {
      // A sentence that is cut says nothing; its name says where to read on.
      lines.append(StyledText(rule.citation.columns <= width ? rule.citation : shortCitation(of: rule), .explanation))
    }
    return Array(lines.prefix(2))
  }

  /// The event in one sentence, and the rule behind it where there is room: for a room that watches.
  func sentence(in room: Rect) -> [StyledText] {
    var lines = [StyledText("the start of the run", .text, .bold)]
    if let line = telling {
      let text = StyledText(line.node.map { "\(nodeName($0)) " } ?? "", .text, .bold) + StyledText(line.text, paint(of: line.kind), .bold)
      lines = room.height == 1 ? [text] : glyphs.show(text).wrapped(toColumns: room.width - 2)
    }
    if lines.count < room.height, rule != nil {
      lines += citationLines(width: room.width - 2, linesMax: room.height - lines.count)
    }
    return Array(lines.prefix(room.height))
  }
}

extension Run {
  /// The line of an event that tells most: of those that weigh most the last one.
  func tellingLine(of event: Int) -> EventLine? {
    let lines = lines(of: event)
    let weight = lines.map(\.kind.weight).max()
    // That a node is elected tells more than the no-op that it appends then.
    if weight == LineKind.election.weight, record(of: event)?.milestones.contains(.election) == true,
      let elected = lines.last(where: { $0.kind == .election })
    {
      return elected
    }
    // A recovery ends with where it found nothing; what it found comes first.
    if weight == LineKind.recovery.weight, !lines.contains(where: \.kind.isCommit) { return lines.first { $0.kind == .recovery } }
    return lines.last { $0.kind.weight == weight }
  }
}

extension LineKind {
  /// How much a line of this kind tells beside others of its event: a leader that recovers a value also appends its own entry.
  var weight: Int {
    switch self {
    case .violation: 3
    case .fastCommit, .classicCommit, .recovery: 2
    case .neutral: 0
    default: 1
    }
  }

  var isCommit: Bool { self == .fastCommit || self == .classicCommit }
}
