import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// What stands before a node's log: its name, its role, its timer, its term, its vote, its commit index.
struct NodeFields {
  @Boxed var view: ClusterView
  let kind: ScreenLayout.Kind
  let glyphs: GlyphSet

  private var isRoomy: Bool { kind == .medium || kind == .wide }
  /// Whether terms and indexes leave the timers room for their numbers, where room is short.
  private var hasTicks: Bool { view.term < 100 && view.indexLast < 1_000 }

  /// The names of the fields.
  var header: String { isRoomy ? " node  role     timer    t  vote commit" : hasTicks ? " node timer t commit" : " node      t  commit" }

  /// The fields of a node.
  func text(of row: NodeRow, isSelected: Bool) -> StyledText {
    let role = row.paint
    let attributes: Attributes = row.id == view.leader ? .bold : []
    let commit = row.fast > row.commit ? "\(row.commit)+\(row.fast - row.commit)" : "\(row.commit)"
    var text = StyledText(isSelected ? glyphs.pointer : " ", .borderFocused, .bold)
    text.append(nodeName(row.id) + mark(of: row.standing), role, attributes)
    text.append(" \(row.letter) ", role, attributes)
    if isRoomy {
      text.append(word(of: row).padded(toColumns: 10), role, attributes)
      text += timer(of: row)
      text.append("\(row.term)".padded(toColumns: 5, .right), role, attributes)
      text.append("  " + (row.vote == noNode ? "-" : nodeName(row.vote)).padded(toColumns: 4), role, attributes)
      text.append(commit.padded(toColumns: 7, .right), role, attributes)
    } else {
      text += timer(of: row)
      text.append("\(row.term)".padded(toColumns: hasTicks ? 3 : 4, .right), role, attributes)
      text.append(commit.padded(toColumns: hasTicks ? 7 : 8, .right), role, attributes)
    }
    return text
  }

  /// How the leader replicates to a node, or what waits for its disk.
  func secondLine(of row: NodeRow) -> StyledText {
    let writes = row.waitingWrites.count
    if writes > 0 { return StyledText("     \(writes) write\(writes == 1 ? "" : "s") wait\(writes == 1 ? "s" : "")", .text, .bold) }
    guard row.id != view.leader, let progress = row.progress else { return StyledText() }
    return StyledText("     \(progress.shortText)", .dim)
  }

  /// How much of its election timeout a node has left before it stands for election: a column that shrinks, and, where there is room, the ticks.
  private func timer(of row: NodeRow) -> StyledText {
    let width = isRoomy ? 4 : hasTicks ? 3 : 1
    guard let clock = row.electionClock, row.isAlive, row.role != .leader, clock.timeoutTicks > 0 else {
      return StyledText(String(repeating: " ", count: width))
    }
    let left = max(clock.timeoutTicks - clock.elapsedTicks, 0)
    let isShort = 4 * left <= clock.timeoutTicks
    let ticks = width > 1 ? "\(min(left, isRoomy ? 999 : 99))".padded(toColumns: width - 1, .right) : ""
    let level = glyphs.level(left, of: clock.timeoutTicks)
    // In ASCII the level is a digit, which must not read as a part of the number.
    let wouldJoin = level.allSatisfy(\.isNumber) && (isRoomy ? left > 99 : hasTicks)
    return StyledText(wouldJoin ? " " : level, isShort ? .candidate : .dim, isShort ? .bold : [])
      + StyledText(ticks, isShort ? .candidate : .dim)
  }

  /// In a joint configuration: who is coming and who is going.
  private func mark(of standing: MembershipView.Standing) -> String {
    switch standing {
    case .incoming: "+"
    case .outgoing: "-"
    default: " "
    }
  }

  private func word(of row: NodeRow) -> String {
    if row.isUnknown { return "unknown" }
    if !row.isAlive { return "crashed" }
    if row.isLearner { return "learner" }
    if !row.isMember && view.leader != nil { return "no member" }
    return switch row.role {
    case .leader: "leader"
    case .candidate: "candidate"
    case .preCandidate: "pre-cand."
    case .follower: "follower"
    }
  }
}
