import ClusterView
import Pictures
import Raft
import TerminalUI

/// The top line of the screen. It shows the leader, any partition, the position in the run and any safety violation.
struct StatusLine {
  let view: ClusterView
  let event: Int
  let eventCount: Int
  /// What is moving the cursor. Nil while it is paused.
  let mode: String?
  /// Whether the screen shows a live cluster. In that case `mode` warns that key presses affect real nodes, so `mode` is one of the last
  /// items to be dropped when the line is too long.
  let isLive: Bool
  /// The number that the user has typed so far, such as the 7 in `7l` or the 4 in `4x`.
  let count: Int?
  /// The simulation's random seed, or nil if the run is not simulated.
  let seed: UInt64?
  /// The ways to name the cluster's mode, longest first. A trace has its origin instead.
  let rules: [String]
  /// The name of the request that the user follows.
  var followed: String?
  /// The condition that `watch` has set.
  var watched: String?
  /// False for an audience, which has no use for the seed or the event's number.
  var showsPosition: Bool = true

  private static let roomyWidth: Int = 110
  private static let watchedColumnsMax: Int = 20
  /// Items of this rank and below are dropped only after the mode has been shortened.
  private static let essentialRank: Int = 5

  private struct Item {
    var text: StyledText
    /// Items with a higher rank are dropped first when the line is too long.
    var rank: Int
    var isRight: Bool = false
    /// Replaces the text when the item would be dropped.
    var brief: StyledText?
    var action: Action?
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    canvas.buffer.fill(rect, surface: .statusBar)
    let isRoomy = rect.width >= Self.roomyWidth
    let gap = isRoomy ? 3 : 2
    func fit(_ items: [Item]) -> Bool { items.reduce(2 - gap) { $0 + $1.text.columns + gap } <= rect.width }
    var items: [Item] = []
    for name in rules.isEmpty ? [""] : rules {
      items = self.items(rules: name, isRoomy: isRoomy, canvas.glyphs)
      for position in items.indices { items[position].text = canvas.glyphs.show(items[position].text) }
      if fit(items.filter { $0.rank <= Self.essentialRank }) { break }
    }
    while items.count > 1, !fit(items), let last = items.indices.max(by: { items[$0].rank < items[$1].rank }) {
      if let brief = items[last].brief.take() {
        items[last].text = brief
        items[last].rank = Self.essentialRank
      } else {
        items.remove(at: last)
      }
    }
    var left: Int = 1
    var right: Int = max(items.filter { $0.isRight }.reduce(rect.width - 1 + gap) { $0 - $1.text.columns - gap }, 0)
    for item in items {
      let column: Int = item.isRight ? right : left
      canvas.write(item.text, row: 0, column: column, in: rect)
      if let action = item.action { canvas.hit(rect.columns(column, count: item.text.columns), .action(action)) }
      if item.isRight { right += item.text.columns + gap } else { left += item.text.columns + gap }
    }
  }

  private func items(rules: String, isRoomy: Bool, _ glyphs: GlyphSet) -> [Item] {
    var items: [Item] = [
      Item(text: StyledText("fastraft", .statusBarStrong, .bold), rank: 6),
      Item(text: StyledText(view.nodes.contains { $0.isTermKnown } ? "term \(view.term)" : "term unknown", .statusBar), rank: 5),
      Item(text: StyledText(leaderText, .statusBarStrong, .bold), rank: 3),
    ]
    if let followed { items.append(Item(text: StyledText(" following \(followed) ", .selfApproved, [.bold, .reverse]), rank: 4)) }
    if let watched {
      let text = " watch \(watched.cut(toColumns: Self.watchedColumnsMax, ellipsis: "…")) "
      items.append(Item(text: StyledText(text, .prompt, [.bold, .reverse]), rank: 2))
    }
    if let partition = view.partitionText {
      items.append(
        Item(text: StyledText(isRoomy ? "Partitioned: \(partition)" : "Partitioned", .linkCut, [.bold, .reverse]), rank: 2, action: .links))
    }
    if !view.network.cuts.isEmpty {
      let cuts: [NetworkView.Cut] = view.network.cuts
      let text: String = cuts.count > 2 ? "\(cuts.count) links cut" : "Cut: " + cuts.map { $0.text(in: view) }.joined(separator: ", ")
      items.append(Item(text: StyledText(text, .linkCut, .bold), rank: 7, action: .links))
    }
    let isTrackUsual = view.fastTrack == .open || view.fastTrack == .unsupported || view.leader == nil
    if !isTrackUsual {
      items.append(Item(text: StyledText(view.fastTrack.text, .statusBar), rank: view.fastTrack == .withoutQuorum ? 7 : 5))
    }
    if let count { items.append(Item(text: StyledText(" \(count) ", .prompt, [.bold, .reverse]), rank: 2, isRight: true)) }
    items.append(Item(text: StyledText(rules, .statusBar), rank: view.isComplete ? 4 : 9, isRight: true))
    if let seed, isRoomy, showsPosition { items.append(Item(text: StyledText("seed \(seed)", .statusBar), rank: 10, isRight: true)) }
    if showsPosition {
      let brief = StyledText("event \(event)", .statusBar)
      items.append(Item(text: StyledText("event \(event)/\(eventCount)", .statusBar), rank: 8, isRight: true, brief: brief))
    }
    let playText = StyledText(mode ?? "paused", .statusBar, mode == nil ? [] : .bold)
    items.append(Item(text: playText, rank: playRank, isRight: true, action: .playPause))
    guard let property = view.violatedProperty else {
      let text: String = !view.isComplete ? "no violation so far" : glyphs.hasHalfBlocks ? "✓ safe" : "safe"
      return items + [Item(text: StyledText(text, .statusBar), rank: 0, isRight: true)]
    }
    return items + [Item(text: StyledText(" VIOLATED: \(property) ", .error, [.bold, .reverse]), rank: 0, isRight: true)]
  }

  private var playRank: Int {
    if isLive { return 1 }
    return mode == nil ? 10 : 7
  }

  private var leaderText: String {
    let leaders: [NodeView] = view.nodes.filter { $0.role == .leader }
    guard let leader = leaders.first else { return view.nodes.contains { $0.role == .unreported } ? "no known leader" : "no leader" }
    if leaders.count > 1 { return "leaders " + leaders.map { $0.name }.joined(separator: ", ") }
    return "leader \(leader.name)" + (leader.term < view.term ? " (term \(leader.term))" : "")
  }
}
