import ClusterView
import Raft
import TerminalUI

/// Formats the label of a row of messages: the senders and receivers, the content, and which messages have not arrived.
struct SequenceLabel {
  let view: ClusterView
  let nameOfKind: (MessageKind) -> String
  /// Whether the user explicitly chose a naming scheme for message types. If so, labels show the type name instead of a plain verb such
  /// as `append`. Otherwise, labels show the verb, followed by the type name if there is room.
  let prefersNames: Bool
  /// False for an audience, which gets neither message numbers nor type names.
  let isTechnical: Bool
  let glyphs: GlyphSet

  /// Returns the most detailed label that fits in `width`.
  func text(_ group: MessageGroup, isSingle: Bool, width: Int) -> StyledText {
    let content: MessageView.Content = group.content
    let kind: String = nameOfKind(content.kind)
    let prefersNames: Bool = prefersNames && isTechnical && !content.isForeign
    let number: String = isSingle && isTechnical ? "#\(group.messages[0].number) " : ""
    let style = Style(content.role)
    var head: StyledText = StyledText(number, .dim) + StyledText(group.route(in: view) + " ", content.role)
    // A reply's message type doesn't show whether the request was accepted or rejected, so add the verb after the type name.
    head.append(
      prefersNames ? kind + (group.isReply && content.purpose != .other && content.value.isEmpty ? " \(content.verb)" : "") : content.verb,
      style)
    if !content.value.isEmpty { head.append(" " + content.value, content.role, .bold) }
    if group.messages[0].isResumed { head.append(" (resumed)", .text) }
    let detail = StyledText(content.detail.isEmpty ? "" : ", " + content.detail, style)
    let status = StyledText(status(of: group, among: [.lost, .blocked, .waited, .held, .inFlight, .unknown]), .text)
    let name = StyledText(prefersNames || content.isForeign || !isTechnical ? "" : "  " + kind, .dim)
    func fitting(_ form: StyledText) -> StyledText? {
      let shown: StyledText = glyphs.show(form)
      return shown.columns <= width ? shown : nil
    }
    let full: StyledText = head + detail + status
    if let form = fitting(full + name) ?? fitting(isSingle ? head + status + name : full) ?? fitting(head + status) { return form }
    let moving: Int = group.messages.count { $0.status == .inFlight }
    return fitting(head + StyledText(self.status(of: group, among: [.inFlight])))
      ?? fitting(head + StyledText(moving > 0 ? " (\(moving) in flight)" : "")) ?? glyphs.show(head)
  }

  /// Describes the messages that haven't arrived, such as ` (in flight)` or ` (S3 lost; S4,S5 in flight)`. Empty if all have arrived.
  private func status(of group: MessageGroup, among statuses: [MessageView.Status]) -> String {
    let parts: [String] = statuses.compactMap { status in
      guard group.messages.contains(where: { $0.status == status }), let some = group.filter({ $0.status == status }) else { return nil }
      if some.messages.allSatisfy({ $0.isReceiverDown }) && (status == .blocked || status == .lost)
        && (!group.isReply || some.messages.count == group.messages.count)
      {
        return "\(view.list(Set(some.messages.map { $0.to }).sorted())) down"
      }
      return some.messages.count == group.messages.count
        ? status.word : "\(view.list(some.messages.map(group.peer).sorted())) \(status.word)"
    }
    return parts.isEmpty ? "" : " (" + parts.joined(separator: "; ") + ")"
  }
}
