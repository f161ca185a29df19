import ClusterView
import Raft
import RaftSession
import TerminalUI

/// Formats the label of a row of messages: the senders and receivers, the content, and which messages have not arrived.
struct SequenceLabel {
  let view: ClusterView
  let names: MessageNames
  /// Whether the user explicitly chose a naming scheme for message types. If so, labels show the type name instead of a plain verb such
  /// as `append`. Otherwise, labels show the verb, followed by the type name if there is room.
  let prefersNames: Bool
  let glyphs: GlyphSet

  /// Returns the most detailed label that fits in `width`.
  func text(_ group: MessageGroup, isSingle: Bool, width: Int) -> StyledText {
    let content: MessageView.Content = group.content
    let kind: String = names.name(of: content.kind)
    let prefersNames: Bool = prefersNames && !content.isForeign
    let number: String = isSingle ? "#\(group.messages[0].number) " : ""
    let style: Style = Style(content.role)
    var head: StyledText = StyledText(number, .dim) + StyledText(group.route(in: view) + " ", content.role, .bold)
    // A reply's message type doesn't show whether the request was accepted or rejected, so add the verb after the type name.
    head.append(
      prefersNames ? kind + (group.isReply && content.purpose != .other && content.value.isEmpty ? " \(content.verb)" : "") : content.verb,
      style)
    if !content.value.isEmpty { head.append(" " + content.value, content.role, .bold) }
    if group.messages[0].isLate { head.append(" (late)", .text) }
    let detail: StyledText = StyledText(content.detail.isEmpty ? "" : ", " + content.detail, style)
    let status: StyledText = StyledText(status(of: group, among: [.lost, .blocked, .waited, .held, .inFlight, .unknown]), .text)
    let moving: Int = group.messages.count { $0.status == .inFlight }
    let briefs: [StyledText] = [self.status(of: group, among: [.inFlight]), moving > 0 ? " (\(moving) in flight)" : ""].map {
      head + StyledText($0)
    }
    let name: StyledText = StyledText(prefersNames || content.isForeign ? "" : "  " + kind, .dim)
    let forms: [StyledText] = [
      head + detail + status + name, isSingle ? head + status + name : head + detail + status, head + status,
    ]
    return (forms + briefs).lazy.map(glyphs.show).first { $0.columns <= width } ?? glyphs.show(head)
  }

  /// Describes the messages that haven't arrived, such as ` (in flight)` or ` (S3 lost; S4,S5 in flight)`. Empty if all have arrived.
  private func status(of group: MessageGroup, among statuses: [MessageView.Status]) -> String {
    let parts: [String] = statuses.compactMap { status in
      guard let some = group.filter({ $0.status == status }) else { return nil }
      return some.messages.count == group.messages.count
        ? status.word : "\(view.list(some.messages.map(group.peer).sorted())) \(status.word)"
    }
    return parts.isEmpty ? "" : " (" + parts.joined(separator: "; ") + ")"
  }
}
