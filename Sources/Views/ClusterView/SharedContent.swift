/// The content of many messages, such as those of a broadcast. It is immutable, so reading one field copies nothing.
@usableFromInline
final class SharedContent: Hashable, Sendable {
  @usableFromInline let content: MessageView.Content
  let fanLabel: Fan.Label

  @usableFromInline
  init(_ content: MessageView.Content) {
    self.content = content
    fanLabel = content.fanLabel
  }

  @usableFromInline
  static func == (one: SharedContent, other: SharedContent) -> Bool { one === other || one.content == other.content }

  @usableFromInline
  func hash(into hasher: inout Hasher) {
    hasher.combine(fanLabel)
  }
}
