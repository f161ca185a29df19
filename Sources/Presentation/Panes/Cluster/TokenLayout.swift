import ClusterView
import Raft
import TerminalUI

/// Where the tokens were in the last frame. A token never moves back from there.
struct TokenPlaces: Sendable {
  fileprivate var boxes: [NodeID: Rect] = [:]
  /// The place of each token, by the number of its message.
  fileprivate var rects: [Int: Rect] = [:]
}

/// Places each message's token on its lane, as far along as the simulated time says. A token that would cover another one waits.
struct TokenLayout {
  struct Item {
    let token: MessageToken
    let lane: TokenLane
    var text = StyledText()
    var rect: Rect = .empty
    /// The symbol that replaces the token once it is lost or can go no further.
    var symbol: String?
    fileprivate var stops: [Rect] = []
    /// The position in `stops` that the simulated time asks for.
    fileprivate var goal: Int = 0
  }

  private(set) var items: [Item] = []
  /// The number of messages for which there is no room.
  private(set) var hiddenCount: Int = 0

  private let view: ClusterView
  private let geometry: ClusterGeometry
  private let time: UInt64
  private let glyphs: GlyphSet
  private let isWordy: Bool
  private let labels: [Rect]

  /// A lane that offers a token fewer places than this gets a shorter token, which can be seen to move.
  private static let stopCountMin: Int = 3
  private static let wordySize = Size(width: 54, height: 20)

  /// - Parameter labels: Areas other than the boxes that tokens must not cover.
  init(
    _ view: ClusterView, at time: UInt64, _ geometry: ClusterGeometry, in room: Rect, avoiding labels: [Rect], after last: TokenPlaces,
    glyphs: GlyphSet
  ) {
    (self.view, self.time, self.geometry, self.glyphs, self.labels) = (view, time, geometry, glyphs, labels)
    isWordy = room.size.holds(Self.wordySize) && view.nodes.count <= 7
    let previous: [Int: Rect] = last.boxes == geometry.boxes ? last.rects : [:]
    var unplaced: [Item] = []
    for token in view.tokens {
      guard let lane = TokenLane(NodeLink(from: token.message.from, to: token.message.to), geometry, in: room) else { continue }
      var item = Item(token: token, lane: lane)
      if let rect = previous[token.message.number], keep(&item, at: rect) { items.append(item) } else { unplaced.append(item) }
    }
    // Moving one token can make room for another, so go round twice.
    for _ in 0..<2 {
      for position in items.indices { advance(position) }
    }
    for item in unplaced.filter({ !$0.token.message.isRoutine }) + unplaced.filter({ $0.token.message.isRoutine }) {
      place(item, notBefore: previous[item.token.message.number])
    }
    for position in items.indices { markIfStopped(position) }
  }

  var places: TokenPlaces {
    TokenPlaces(boxes: geometry.boxes, rects: Dictionary(uniqueKeysWithValues: items.map { ($0.token.message.number, $0.rect) }))
  }

  /// Leaves a token where it was, provided that it still has a form of that width.
  private func keep(_ item: inout Item, at rect: Rect) -> Bool {
    guard let text = forms(of: item).first(where: { $0.columns == rect.width }), isFree(rect, margin: 0) else { return false }
    prepare(&item, text)
    item.rect = rect
    return item.stops.contains(rect)
  }

  private mutating func advance(_ position: Int) {
    let item: Item = items[position]
    guard item.token.message.status != .lost, let current = item.stops.firstIndex(of: item.rect), current < item.goal else { return }
    if let stop = item.stops[(current + 1)...item.goal].last(where: { isFree($0, margin: 1, ignoring: position) }) {
      items[position].rect = stop
    }
  }

  /// Puts a token in the free place that is nearest to its goal, in the longest form for which there is one.
  private mutating func place(_ item: Item, notBefore previous: Rect?) {
    var item: Item = item
    let forms: [StyledText] = forms(of: item)
    let least: Int = previous.map(item.lane.distance) ?? .min
    for margin in [1, 0] {
      for text in forms {
        prepare(&item, text)
        guard item.stops.count >= (margin == 0 || text == forms.last ? 1 : Self.stopCountMin) else { continue }
        let order: [Int] = item.stops.indices.sorted { (abs($0 - item.goal), $0) < (abs($1 - item.goal), $1) }
        guard
          let stop = order.lazy.map({ item.stops[$0] }).first(where: { item.lane.distance(of: $0) >= least && isFree($0, margin: margin) })
        else { continue }
        item.rect = stop
        return items.append(item)
      }
    }
    // Rather than hide a token whose new text fits only further back, let it go back.
    if previous != nil { return place(item, notBefore: nil) }
    if item.token.message.status != .blocked && item.token.message.status != .lost { hiddenCount += 1 + item.token.otherCount }
  }

  private func isFree(_ rect: Rect, margin: Int, ignoring own: Int? = nil) -> Bool {
    let area = Rect(x: rect.x - margin, y: rect.y, width: rect.width + 2 * margin, height: 1)
    return labels.allSatisfy { $0.intersection(area).isEmpty }
      && items.indices.allSatisfy { $0 == own || items[$0].rect.intersection(area).isEmpty }
  }

  private func prepare(_ item: inout Item, _ text: StyledText) {
    let message: MessageView = item.token.message
    let stops: [Rect] = item.lane.stops(width: text.columns)
    (item.text, item.stops) = (text, reachable(stops, by: message))
    item.goal = min(Int((message.progress(at: time) * Double(max(stops.count - 1, 0))).rounded()), max(item.stops.count - 1, 0))
  }

  /// A message stops at the wall of a partition, before the middle of a link that is cut or holds it, or in front of a node that is down.
  private func reachable(_ stops: [Rect], by message: MessageView) -> [Rect] {
    if view.network.isPartitioned(between: message.from, and: message.to), let side = geometry.side(of: message.from) {
      return stops.filter { $0.x >= side.x - 1 && $0.maxX <= side.maxX + 1 }
    }
    let isReceiverUp: Bool = view.nodes.contains { $0.id == message.to && $0.isRunning }
    return message.status == .held || (message.status == .blocked && isReceiverUp) ? Array(stops.prefix(stops.count * 2 / 5 + 1)) : stops
  }

  /// Uses the same symbols as the sequence diagram.
  private mutating func markIfStopped(_ position: Int) {
    let item: Item = items[position]
    if item.token.message.status == .lost { items[position].symbol = "×" }
    if item.token.message.status == .blocked && item.goal == item.stops.count - 1 { items[position].symbol = "ø" }
  }

  /// The ways to write a token, longest first.
  private func forms(of item: Item) -> [StyledText] {
    let (token, message): (MessageToken, MessageView) = (item.token, item.token.message)
    if message.isRoutine { return [StyledText(glyphs.show("●"), .message)] }
    let arrow: String = message.status == .held ? "■" : item.lane.arrow
    let word: String = message.content.word.cut(toColumns: 6, ellipsis: glyphs.ellipsis) + token.countText
    // Where trails are short, the lanes of a broadcast are hard to tell apart, so name the receiver.
    let receiver: String = message.content.kind.isResponse ? "" : view.name(of: message.to).cut(toColumns: 4, ellipsis: glyphs.ellipsis)
    func form(_ text: String, to name: String = "") -> String { item.lane.pointsLeft ? name + arrow + text : text + arrow + name }
    let sentence: String = message.content.summary.cut(toColumns: 14, ellipsis: glyphs.ellipsis) + token.countText
    // A message that will not arrive stays short, so that it gets close to what stops it.
    let forms: [String] =
      message.status == .blocked || message.status == .lost
      ? [form(word), arrow]
      : (isWordy ? [" \(form(sentence)) "] : []) + [form(word, to: receiver), form(word), form("", to: receiver), arrow]
    return forms.map { StyledText(glyphs.show($0), message.content.role, [.bold, .reverse]) }
  }
}
