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
    /// A sender's dot or answer, or a receiver's wire and fate.
    let text: StyledText
    /// What follows the fate: the order of arrival, and what the receiver did.
    var remark = StyledText()
    /// The rest of the remark, for the free line beside the row.
    var overflow = StyledText()
  }

  let fan: Fan
  let label: [String]
  let role: StyleRole
  private(set) var senders: [End] = []
  private(set) var receivers: [End] = []
  /// The trunk's column, from the fan's left edge.
  private(set) var trunk: Int = 0
  /// Includes the gap to the next column.
  private(set) var width: Int = 0

  /// Wide enough for a title such as `delay 1`.
  private static let labelWidthMin: Int = 7
  /// The width to which a fan may always grow for its remarks.
  private static let remarkedWidthMin: Int = 20
  /// Labels contain spaces, so one would not keep two labels apart.
  static let labelGap: Int = 2

  init(_ fan: Fan, _ style: WaveStyle) {
    self.fan = fan
    label = Self.label(of: fan, style)
    let firstRole = fan.first.content.role
    role = fan.wires.allSatisfy { $0.message.content.role == firstRole } ? firstRole : .message

    let labelWidth = label.reduce(Self.labelWidthMin) { max($0, $1.columns) }
    // Under the paper's long names, longer arms cost nothing.
    let armLength = max(style.armLength, style.usesPaperNames ? labelWidth / 4 : 0)
    addSenders(style)
    trunk = senders.reduce(0) { max($0, $1.text.columns) } + armLength
    addReceivers(armLength: armLength, style)
    let rightWidth = receivers.reduce(0) { max($0, $1.text.columns + max($1.remark.columns, $1.overflow.columns)) }
    width = max(trunk + 1 + rightWidth + 1, labelWidth + Self.labelGap)
  }

  private func addSenders(_ style: WaveStyle) {
    for wire in fan.isReply ? fan.wires : [fan.wires[0]] {
      let content = wire.message.content
      let text = content.answer.isEmpty ? "●" : content.answer
      let answer = style.word(text).cut(toColumns: max(style.width / 2, 1), ellipsis: style.glyphs.ellipsis)
      let ink = content.isRefusal ? StyleRole.linkCut : content.role
      senders.append(End(node: wire.message.from, message: wire.message, text: StyledText(answer, ink)))
    }
  }

  private func addReceivers(armLength: Int, _ style: WaveStyle) {
    let arrivals = fan.isReply ? [fan.wires] : fan.wires.map { [$0] }
    let remarks = arrivals.map { self.remarks(on: $0, style) }
    let hasLongRemark = remarks.joined().contains { $0.columns > "2nd".count }
    receivers.reserveCapacity(arrivals.count)
    for (wires, parts) in zip(arrivals, remarks) {
      let message = wires[0].message
      let alike = receivers.last?.message.status == message.status ? receivers.last?.text : nil
      let text = alike ?? arrow(to: message.status, armLength: hasLongRemark ? style.armLength - 1 : armLength, style)
      var end = End(node: message.to, message: message, text: text)
      defer { receivers.append(end) }
      if parts.isEmpty { continue }
      // A fan leaves room for its replies.
      let room = min(max(style.width / 2, Self.remarkedWidthMin), style.width) - trunk - text.columns - 1
      let inlineCount = style.hasSpareLines && remarks.count(where: { $0.count > 1 }) == 1 ? 1 : parts.count
      end.remark = StyledText.joining(Array(parts.prefix(inlineCount)), separator: " ", within: room, style.glyphs)
      end.overflow = StyledText.joining(Array(parts.dropFirst(inlineCount)), separator: " ", within: room, style.glyphs)
    }
  }

  private static func label(of fan: Fan, _ style: WaveStyle) -> [String] {
    let content = fan.first.content
    var label = fan.label
    if let name = style.nameOfKind, !content.isForeign {
      label.kind = name(content.kind) + (content.isCopy ? " copy" : "")
      if content.isRefusal && content.answer.isEmpty { label.subject = "refused" }
    } else if style.usesPaperNames, let name = content.paperName {
      label.kind = name
      if content.kind == .vote || content.kind == .readIndex { label.subject = content.detail }
    }
    // On one line, a reply's index would take more room than it is worth.
    if !style.hasTwoLabelLines && fan.isReply && label.subject == content.detail { label.subject = "" }
    var lines = style.label(label.kind, label.subject)
    if let rider = fan.riders.first { lines[lines.count - 1] += rider.content.kind == .fastVote ? " +vote" : " +commit" }
    return lines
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

  /// - Parameter wires: The wires that end at one node.
  private func remarks(on wires: [Fan.Wire], _ style: WaveStyle) -> [StyledText] {
    var parts: [StyledText] = []
    let rank = wires[0].arrivalRank
    if let rank {
      parts.append(StyledText(Self.ordinal(rank), rank == 1 ? Style(role, .bold) : Style(.dim)))
    } else if fan.isLate {
      parts.append(StyledText("late", .dim))
    }
    let notes = wires.flatMap { $0.notes }
    let commits = notes.contains { $0.kind == .commit }
    // A change of leader, a commit or a refusal is the news, whatever else the node did.
    for note in notes.filter({ [.election, .stepDown, .commit, .refusal].contains($0.kind) }) + notes {
      let isToldByRank = note.kind == .earlierRival && rank ?? 1 > 1
      let isToldByCommit = note.kind == .answer && commits
      let text = style.text(of: note)
      if !isToldByRank && !isToldByCommit && !parts.contains(text) { parts.append(text) }
    }
    return parts
  }

  private static func ordinal(_ rank: Int) -> String {
    switch rank {
    case 1: "1st"
    case 2: "2nd"
    case 3: "3rd"
    default: "\(rank)th"
    }
  }
}

extension MessageView.Status {
  var isStopped: Bool { self == .blocked || self == .lost }
}
