import RaftSimulation
import TerminalUI

/// A mark on the screen and what it means: the legend, the help and the manual are made from these.
package struct LegendEntry: Sendable {
  /// The mark as it is drawn.
  package var mark: String
  /// What it means.
  package var meaning: String
  var role: StyleRole
  var attributes: Attributes

  init(_ mark: String, _ meaning: String, _ role: StyleRole = .text, _ attributes: Attributes = []) {
    self.mark = mark
    self.meaning = meaning
    self.role = role
    self.attributes = attributes
  }
}

/// All marks, group by group.
package enum Legend {
  /// The marks of one part of the screen.
  package struct Group: Sendable {
    /// The part.
    package var title: String
    /// Its marks.
    package var entries: [LegendEntry]
  }

  /// All groups, from the top of the screen to its end.
  package static let groups = [
    Group(title: "The log of a node", entries: entries), Group(title: "Nodes", entries: nodes), Group(title: "Votes", entries: votes),
    Group(title: "Messages and links", entries: messages), Group(title: "Messages in time and space", entries: diagram),
    Group(title: "The timeline", entries: timeline),
  ]

  static let entries = [
    LegendEntry("(x₃)", "self-approved: the node holds value ‘x’ in its slot, inserted in term 3", .selfApproved),
    LegendEntry("[x₃]", "leader-approved: a leader appended it in term 3", .leaderApproved),
    LegendEntry("[x₃]!", "committed, first on the fast track", .committedFast, .bold),
    LegendEntry("[x₃]=", "committed, first on the classic track", .committedClassic, .bold),
    LegendEntry("(x₃)~", "differs from what the leader holds there", .conflict),
    LegendEntry("[·₃]", "a no-op, which a new leader appends", .leaderApproved),
    LegendEntry("{x₃} {x₃)", "in the node's memory only: the write waits for its disk", .leaderApproved),
    LegendEntry("..", "nothing here", .missing),
    LegendEntry("--", "compacted: the snapshot has it", .missing),
    LegendEntry("bold", "committed, as far as this node knows", .text, .bold),
    LegendEntry("line", "underlined: changed by this event", .text, .underline),
    LegendEntry("▔▔▔", "under the indexes: the selected node has applied so far", .applied),
    LegendEntry("6+1", "the commit index: classic 6, fast 7"),
  ]

  private static let nodes = [
    LegendEntry("L", "leader", .leader, .bold), LegendEntry("C", "candidate", .candidate),
    LegendEntry("P", "pre-candidate: asks whether it could win, before it starts an election", .candidate),
    LegendEntry("F", "follower", .follower),
    LegendEntry("o", "learner: receives the log, and has no vote", .learner), LegendEntry("X", "down: the row shows its disk", .crashed),
    LegendEntry("▅ 12", "the timer of a node: it starts an election after 12 more ticks", .dim),
    LegendEntry("▸", "the selected node: your commands act on it"),
  ]

  private static let votes = [
    LegendEntry("█", "a vote that the leader has counted", .tallyFilled), LegendEntry("▒", "a vote on its way", .tallyPending),
    LegendEntry("S4●yes", "the answer of S4 is on its way"),
    LegendEntry("S4 asked", "the request to S4 is on its way", .dim),
    LegendEntry("░", "a vote that is missing", .tallyEmpty),
    LegendEntry("✓", "the threshold is reached", .reached, .bold),
  ]

  private static let messages = [
    LegendEntry("14", "a message's number: :deliver 14, :drop 14", .message),
    LegendEntry("2nd delay", "how many messages, one after the other, it took to get here", .dim),
    LegendEntry("held", "kept back until it is released", .messageHeld),
    LegendEntry("S3-/-S5", "the link is cut both ways", .linkCut), LegendEntry("S3-/>S5", "nothing passes from S3 to S5", .linkCut),
  ]

  private static let diagram = [
    LegendEntry("━━━", "thick line: the node leads, thin line: it follows, no line: it is down", .leader, .bold),
    LegendEntry("···", "time in which clocks ticked and heartbeats travelled, and nothing else happened", .dim),
    LegendEntry("▼ ▲", "a message arrives, from above or below, with a label that says what it is", .message),
    LegendEntry("» ◆", "a message of the fast track arrives, or one of an election", .message),
    LegendEntry("●", "how far a message has come, with dots to the place where it will arrive", .message, .bold),
    LegendEntry("■", "a message that is held back", .messageHeld, .bold), LegendEntry("×", "a message was lost", .conflict, .bold),
    LegendEntry("/", "a message cannot arrive: its link is cut, or its receiver is down", .linkCut, .bold),
    LegendEntry("S2 F{3", "three writes of S2 wait for its disk", .text, .bold),
    LegendEntry("+a", "a client proposes a", .text, .bold),
    LegendEntry("C2", "the node starts an election in term 2", .candidate, .bold),
    LegendEntry("L2", "the node has won it, and leads from here on", .leader, .bold),
    LegendEntry("!3 =3", "index 3 is committed here first, on the fast or the classic track", .committedFast, .bold),
  ]

  private static let timeline =
    [LegendEntry("●", "where the screen is in the run", .timelineHead)]
    + MilestoneKind.allCases.map { kind in LegendEntry(String(kind.mark), words(for: kind), .milestone, .bold) }

  private static func words(for kind: MilestoneKind) -> String {
    switch kind {
    case .election: "a node became leader"
    case .decision: "the leader chose the value of an index from votes"
    case .recovery: "a new leader took a value that voters had reported"
    case .commitFast: "an index was committed on the fast track"
    case .commitClassic: "an index was committed on the classic track"
    case .fault: "a node went down or a link was cut"
    case .heal: "a node came up or a link was mended"
    case .snapshot: "a node took or restored a snapshot"
    case .membership: "a membership took effect"
    case .violation: "a safety property was broken"
    }
  }
}

extension Legend {
  /// Every mark, as it is drawn, with what it means.
  static func lines(_ glyphs: GlyphSet) -> [StyledText] {
    Array(groups.map { $0.lines(glyphs) }.joined(separator: [StyledText()]))
  }
}

extension Legend.Group {
  /// The marks of this part of the screen.
  func lines(_ glyphs: GlyphSet) -> [StyledText] {
    [StyledText(title, .heading, .bold)]
      + entries.flatMap { entry in
        let mark = StyledText("  \(glyphs.show(entry.mark))", entry.role, entry.attributes).padded(toColumns: 14)
        let meaning = StyledText(entry.meaning, .text).wrapped(toColumns: 56)
        return meaning.enumerated().map { $0.offset == 0 ? mark + $0.element : StyledText("").padded(toColumns: 14) + $0.element }
      }
  }
}
