import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// How messages and marks are written in a diagram: by shape first, colour repeats it.
struct DiagramText {
  let glyphs: GlyphSet

  /// The look of a message by what it is for.
  static func role(of kind: MessageKind) -> StyleRole {
    switch kind {
    case .fastProposal, .fastVote: .selfApproved
    case .vote, .voteResponse, .preVote, .preVoteResponse, .timeoutNow, .transferLeader: .candidate
    case .append, .appendResponse, .snapshot: .leaderApproved
    default: .message
    }
  }

  /// The end of a message. Where its label has no room, the shape still tells the fast track and elections from the rest.
  func arrival(of kind: MessageKind, isFromAbove: Bool) -> String {
    switch Self.role(of: kind) {
    case .selfApproved: glyphs.show("»")
    case .candidate: glyphs.show("◆")
    default: isFromAbove ? glyphs.arrivalFromAbove : glyphs.arrivalFromBelow
    }
  }

  /// A mark as the timeline and the logs write it, with the index or the term: `!3`, `=4`, `X`.
  func text(of kind: LaneMark.Kind) -> StyledText {
    switch kind {
    case .proposes(let tag): StyledText("+\(tag.cut(toColumns: 6, ellipsis: glyphs.ellipsis))", .text, .bold)
    case .reads: StyledText("read?", .text, .bold)
    case .campaigns(let term): StyledText("C\(term)", .candidate, .bold)
    case .elected(let term): StyledText("L\(term)", .milestone, .bold)
    case .decides(let index): StyledText("d\(index)", .leaderApproved, .bold)
    case .recovers(let index): StyledText("R\(index)", .milestone, .bold)
    case .commits(let indexes, let track):
      StyledText(
        (track == .fast ? "!" : "=") + (indexes.count == 1 ? "\(indexes.lowerBound)" : "\(indexes.lowerBound)-\(indexes.upperBound)"),
        track == .fast ? .committedFast : .committedClassic, .bold)
    case .crashes: StyledText("X", .fault, .bold)
    case .starts: StyledText("up", .text, .bold)
    case .cut: StyledText("-/-", .linkCut, .bold)
    case .mended: StyledText("h", .text, .bold)
    case .snapshot(let index): StyledText("s\(index)", .text, .bold)
    case .halts: StyledText("V", .error, .bold)
    }
  }

  /// Which marks come first where several stand in one place.
  static func rank(of kind: LaneMark.Kind) -> Int {
    switch kind {
    case .halts: 0
    case .crashes, .starts: 1
    case .commits(_, .fast): 2
    case .commits: 3
    case .elected: 4
    case .recovers: 5
    default: 6
    }
  }
}
