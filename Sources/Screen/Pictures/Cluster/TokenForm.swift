import ClusterView
import Raft
import TerminalUI

/// The ways to write a token, longest first. A value is shown whole or not at all.
enum TokenForm: CaseIterable, Comparable, Sendable {
  /// The kind of message and its value, such as ` append x → `.
  case sentence
  /// Like `word`, but on a lesson's stage a request without a value has the Raft paper's name, such as ` RequestVote → `.
  case name
  /// ` x → `
  case word
  /// `x→`
  case tight
  case arrow

  private static let valueWidthMax: Int = 12
  private static let tightWidthMax: Int = 7

  /// This form and the shorter ones.
  var andShorter: [TokenForm] { Self.allCases.filter { $0 >= self } }

  func text(of token: MessageToken, on lane: TokenLane, _ look: ClusterLook, _ glyphs: GlyphSet) -> StyledText {
    let message = token.message
    let namesHeartbeat = look.isOnStage && self <= .word
    if message.isRoutine && !namesHeartbeat { return StyledText(glyphs.show("●"), .message) }
    var arrow = message.status == .held ? "■" : lane.arrow
    if showsOthers(of: token) { arrow += lane.arrow }
    let words = message.isRoutine ? Self.heartbeatWord(message.content) : words(for: message.content, isOnStage: look.isOnStage)
    let space = self <= .word ? " " : ""
    let text = lane.pointsLeft ? arrow + space + words : words + space + arrow
    let style = message.status == .received ? Style(.dim) : Style(message.content.role, [.bold, .reverse])
    return StyledText(glyphs.show(space + text + space), style)
  }

  /// Whether the token has a second arrow, which stands for the other messages on its link.
  func showsOthers(of token: MessageToken) -> Bool { token.otherCount > 0 && self != .arrow }

  func words(for content: MessageView.Content, isOnStage: Bool) -> String {
    let paperName = isOnStage ? content.paperName : nil
    let hasValue = content.hasEntries && Self.isWhole(content.value, within: Self.valueWidthMax)
    switch self {
    case .sentence where !content.isForeign:
      if hasValue { return (paperName ?? content.verb) + " " + content.value }
      let prefersWord = content.hasEntries && content.kind.isResponse
      return paperName ?? (prefersWord ? content.word : content.verb)
    case .name where !hasValue: return paperName ?? Self.word(for: content, width: Self.valueWidthMax)
    case .sentence, .name, .word: return Self.word(for: content, width: Self.valueWidthMax)
    case .tight: return Self.word(for: content, width: Self.tightWidthMax)
    case .arrow: return ""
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

extension MessageView.Content {
  /// What lessons call the message, if it is not the token's usual word: the name in the Raft paper or thesis.
  var paperName: String? {
    switch kind {
    case .append: "AppendEntries"
    case .vote: "RequestVote"
    case .snapshot: "InstallSnapshot"
    case .heartbeat: "heartbeat"
    case .readIndex: "read index?"
    case .readIndexResponse: "read index"
    default: nil
    }
  }
}
