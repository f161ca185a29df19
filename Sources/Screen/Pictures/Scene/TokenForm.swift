import ClusterView
import Raft
import TerminalUI

/// The ways to write a token, longest first. A value is shown whole or not at all.
enum TokenForm {
  /// The kind of message and its value, such as ` append x → `.
  case sentence
  /// ` x → `
  case word
  /// `x→`
  case tight

  private static let valueWidthMax: Int = 12
  private static let tightWidthMax: Int = 7

  func words(for content: MessageView.Content, usesPaperNames: Bool) -> String {
    let paperName = usesPaperNames ? content.paperName : nil
    let hasValue = content.hasEntries && Self.isWhole(content.value, within: Self.valueWidthMax)
    // A shorter word would be a second name for the message.
    if let paperName, self != .sentence { return hasValue ? content.value : paperName }
    // What a voter reports is the point of a recovery.
    if content.kind == .voteResponse && hasValue && self != .sentence { return content.answer }
    switch self {
    case .sentence where !content.isForeign:
      if hasValue { return (paperName ?? content.verb) + " " + content.value }
      let prefersWord = content.hasEntries && content.kind.isResponse
      return paperName ?? (prefersWord ? content.word : content.verb)
    case .sentence, .word: return Self.word(for: content, width: Self.valueWidthMax)
    case .tight: return Self.word(for: content, width: Self.tightWidthMax)
    }
  }

  static func heartbeatWord(_ content: MessageView.Content) -> String { content.kind.isResponse ? "ok" : "heartbeat" }

  private static func word(for content: MessageView.Content, width: Int) -> String {
    var words = [content.word, content.verb]
    if !content.isForeign && width > tightWidthMax {
      if content.kind == .fastVote && !content.isRefusal { words.insert(content.summary, at: 0) }
      if content.kind == .preVote || content.kind == .snapshot { words.reverse() }
    }
    return words.first { isWhole($0, within: width) } ?? content.verb.cut(toColumns: width, ellipsis: "…")
  }

  private static func isWhole(_ text: String, within width: Int) -> Bool { text.columns <= width && !text.unicodeScalars.contains("…") }
}
