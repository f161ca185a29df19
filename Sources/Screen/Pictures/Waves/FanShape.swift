import ClusterView
import Raft
import TerminalUI

/// The texts of a fan and their widths. Senders join a vertical trunk from the left, and arrows
/// leave it to the right.
///
/// It is a class so that the columns, most of which are never measured, stay cheap to copy.
final class FanShape {
  /// Where a wire meets a node's row.
  struct End {
    let node: NodeID
    let message: MessageView
    /// A sender's answer, or a receiver's wire and fate.
    let text: StyledText
    /// What follows the fate on the row.
    var remark = StyledText()
    /// What the receiver did, for the line below the row, where it takes no width.
    var deed = StyledText()
  }

  let fan: Fan
  let label: [String]
  let namesRiders: Bool
  let role: StyleRole
  private(set) var senders: [End] = []
  private(set) var receivers: [End] = []
  /// The trunk's column, from the fan's left edge.
  private(set) var trunk: Int = 0
  /// Includes the gap to the next column.
  private(set) var width: Int = 0

  /// The columns before the nearest place of the next trunk, which a word between the rows may use.
  private static let trunkMin: Int = 2
  /// The width to which a fan may always grow for its remarks.
  private static let remarkedWidthMin: Int = 20

  init(_ fan: Fan, _ style: WaveStyle) {
    self.fan = fan
    let words = FanLabel(fan, style)
    label = words.lines
    namesRiders = words.namesRiders
    let firstRole = fan.first.content.role
    role = fan.wires.allSatisfy { $0.message.content.role == firstRole } ? firstRole : .message

    let labelWidth = label.reduce(0) { max($0, $1.columns) }
    // Under the paper's long names, longer arms cost nothing.
    let armLength = max(style.armLength, style.usesPaperNames && !style.isNarrow ? labelWidth / 4 : 0)
    addSenders(style)
    trunk = senders.reduce(1) { max($0, $1.text.columns) } + armLength
    addReceivers(armLength: armLength, style)
    let rightWidth = receivers.reduce(0) { max($0, $1.text.columns + $1.remark.columns, $1.deed.columns - Self.trunkMin) }
    width = max(trunk + 1 + rightWidth, labelWidth + style.labelGap)
  }

  private func addSenders(_ style: WaveStyle) {
    for wire in fan.isReply ? fan.wires : [fan.wires[0]] {
      let content = wire.message.content
      var text = content.answer
      if content.hasEntries && fan.isReply && !content.isForeign {
        let name = style.values.name(of: content)
        text = content.kind == .voteResponse ? "yes (\(name))" : name
      }
      let answer = style.word(text).cut(toColumns: max(style.width / 2, 1), ellipsis: style.glyphs.ellipsis)
      let ink = content.isRefusal ? StyleRole.linkCut : content.role
      senders.append(End(node: wire.message.from, message: wire.message, text: StyledText(answer, ink)))
    }
  }

  private func addReceivers(armLength: Int, _ style: WaveStyle) {
    let arrivals = fan.isReply ? [fan.wires] : fan.wires.map { [$0] }
    // A fan leaves room for its replies.
    let room = min(max(style.width / 2, Self.remarkedWidthMin), style.width) - trunk - 1
    var words: [(remark: StyledText, deed: StyledText)] = []
    for wires in arrivals {
      let hasSpareLine = style.nodesWithSpareLine.contains(wires[0].message.to)
      let deeds = deeds(on: wires, isBrief: !hasSpareLine && style.isNarrow && !style.usesPaperNames, style)
      let remarks = order(of: wires[0]) + (hasSpareLine ? [] : deeds)
      let remark = StyledText.joining(remarks, separator: " ", within: room, style.glyphs)
      let deed = StyledText.joining(hasSpareLine ? deeds : [], separator: ", ", within: room, style.glyphs)
      words.append((remark, deed))
    }
    let hasWords = words.contains { !$0.remark.isEmpty } || (style.isNarrow && fan.has(.lost))
    let arm = hasWords ? style.armLength - 1 : armLength
    for (wires, own) in zip(arrivals, words) {
      let message = wires[0].message
      var end = End(node: message.to, message: message, text: arrow(to: message.status, armLength: arm, style))
      // In some fonts, an arrowhead is wider than its cell.
      end.remark = own.remark.isEmpty ? " " : " " + own.remark + " "
      end.deed = own.deed
      receivers.append(end)
    }
  }

  private func arrow(to status: MessageView.Status, armLength: Int, _ style: WaveStyle) -> StyledText {
    let fate: StyledText =
      switch status {
      case .received: StyledText("▶", role)
      case .inFlight: StyledText("▷", .title)
      case .blocked, .waited: StyledText(style.usesPaperNames ? "blocked" : "ø", .linkCut, .bold)
      case .lost: StyledText("lost", .linkCut)
      case .held: StyledText("held", .messageHeld)
      case .unknown: StyledText("?", role)
      }
    return style.glyphs.show(StyledText(String(repeating: "─", count: armLength), status.isStopped ? .dim : role) + fate)
  }

  private func order(of wire: Fan.Wire) -> [StyledText] {
    let wasTaken = wire.notes.contains { $0.kind == .earlierRival }
    if wire.arrivalRank == 1 && !wasTaken { return [StyledText("1st", role, .bold)] }
    let hasFallenBehind = fan.isLate && wire.message.isSlow
    return hasFallenBehind && wire.arrivalRank == nil ? [StyledText("slow", .dim)] : []
  }

  /// - Parameters:
  ///   - wires: The wires that end at one node.
  ///   - isBrief: Whether a commit is only a check mark, so that all its waves fit.
  private func deeds(on wires: [Fan.Wire], isBrief: Bool, _ style: WaveStyle) -> [StyledText] {
    var parts: [StyledText] = []
    let rank = wires[0].arrivalRank
    let notes = wires.flatMap { $0.notes }
    let commits = notes.contains { $0.kind == .commit }
    // A change of leader, a commit or a refusal is the news, whatever else the node did.
    for note in notes.filter({ [.election, .stepDown, .commit, .refusal].contains($0.kind) }) + notes {
      let isToldByRank = note.kind == .earlierRival && rank ?? 1 > 1
      let isToldByCommit = note.kind == .answer && commits
      let isMark = isBrief && (note.kind == .commit || note.kind == .answer)
      let text = isMark ? StyledText(style.glyphs.tick, .committedFast, .bold) : style.text(of: note)
      if !isToldByRank && !isToldByCommit && !parts.contains(text) { parts.append(text) }
    }
    return parts
  }

}

extension MessageView.Status {
  var isStopped: Bool { self == .blocked || self == .lost }
}
