import ClusterView
import Raft
import TerminalUI

/// The words on the border of the cluster pane. They describe only what is drawn.
struct ClusterCaption {
  private let view: ClusterView
  private let look: ClusterLook
  private let tokens: TokenLayout
  /// Nil on a lesson's stage, where the lesson's text says what is happening.
  private let wave: WaveCaption?

  init(_ view: ClusterView, _ look: ClusterLook, _ tokens: TokenLayout) {
    self.view = view
    self.look = look
    self.tokens = tokens
    wave = look.isOnStage ? nil : WaveCaption(view, drawn: tokens.items.flatMap { [$0.token.message] + $0.joined })
  }

  private var showsLastWave: Bool { tokens.items.contains { $0.token.message.status == .received } }

  var titleSuffix: String {
    if let delay = wave?.delay { return ": delay \(delay) in flight" }
    // On the stage, the title has to name the halves of a joint configuration.
    let isTitleTaken = look.stage != nil && view.jointText != nil
    return showsLastWave && !isTitleTaken ? ": last wave" : ""
  }

  /// The entries of the bottom border, most important first.
  func entries(width: Int) -> [StyledText] {
    var entries = Self.warning(hiddenCount: tokens.hiddenCount)
    if let sentence = wave?.text(width: width) { return entries + [StyledText(sentence, .text)] + tokenSymbols }
    entries += tokenSymbols
    if look.isOnStage { entries += paperNames }
    if look.showsTimers && view.nodes.contains(where: { $0.timer != nil }) { entries.append(key("━━", .text, "ticks to election")) }
    if look.selectedNode != nil && !look.isOnStage { entries.append(key("▸", .dim, "selected")) }
    return entries
  }

  static func warning(hiddenCount: Int) -> [StyledText] { hiddenCount > 0 ? [StyledText("\(hiddenCount) more in flight", .warning)] : [] }

  private var tokenSymbols: [StyledText] {
    let moving = tokens.items.filter { $0.symbol == nil }
    var keys: [StyledText] = showsLastWave ? [StyledText("faded = delivered", .dim)] : []
    if tokens.items.contains(where: { $0.symbol == "ø" }) { keys.append(key("ø", .linkCut, "blocked")) }
    if tokens.items.contains(where: { $0.symbol == "×" }) { keys.append(key("×", .linkCut, "lost")) }
    if moving.contains(where: { $0.token.message.status == .held && !$0.isDot }) { keys.append(key("■", .text, "held")) }
    if let stacked = moving.first(where: { $0.form.showsOthers(of: $0.token) && $0.token.message.status != .held }) {
      keys.append(key(stacked.lane.arrow + stacked.lane.arrow, .text, "several messages"))
    }
    if moving.contains(where: { $0.isDot }) { keys.append(key("●", .message, "heartbeat")) }
    return keys
  }

  /// Gives the Raft paper's name for each kind of token that is too short to show it.
  private var paperNames: [StyledText] {
    var named: Set<String> = []
    var keys: [StyledText] = []
    for item in tokens.items where item.symbol == nil && item.form != .sentence && item.form != .arrow {
      if item.token.message.isRoutine { continue }
      let content = item.token.message.content
      let words = item.form.words(for: content, isOnStage: true)
      guard let name = content.paperName, name != words, named.insert(name).inserted else { continue }
      keys.append(StyledText(" \(words) ", content.role, [.bold, .reverse]) + StyledText(" " + name, .dim))
    }
    return keys
  }

  private func key(_ symbol: String, _ role: StyleRole, _ meaning: String) -> StyledText {
    StyledText(symbol, role) + StyledText(" " + meaning, .dim)
  }
}
