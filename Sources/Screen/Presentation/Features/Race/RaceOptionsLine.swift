import Lessons
import Races
import Raft
import Runs
import Simulation
import TerminalUI

/// Draws the race's settings, such as the loss rate, each with the key that changes it.
struct RaceOptionsLine {
  private struct Item {
    let actions: [Action]
    /// The label in a wide, a narrow and a very narrow line.
    let labels: [String]
    let value: String
  }

  /// The gap between items, for each length of their labels.
  private static let gaps: [Int] = [4, 2, 2]

  private let items: [Item]

  init(_ mode: RaceMode, proposer node: NodeID) {
    let options = mode.script.options
    let isEager = options.appendsEagerly || options.commitsDirectly
    let network = mode.script.networkText
    var items = [Item(actions: [.nextNetwork], labels: ["network: ", "network: ", ""], value: network)]
    // The results say where their own proposals were made.
    let proposer = Item(actions: [.rowDown, .rowUp], labels: ["next proposer: ", "next: ", "next: "], value: nodeName(node))
    if mode.sweeps == nil { items.append(proposer) }
    let loss = Item(actions: [.loseMore], labels: ["loss: ", "loss: ", "loss: "], value: "\(options.lossPermille / 10)%")
    if mode.sweeps?.shown.axis != .loss { items.append(loss) }
    let protocolItems = [
      Item(actions: [.eagerAppend], labels: ["eager append: ", "eager: ", "eager: "], value: isEager ? "on" : "off"),
      Item(actions: [.directCommits], labels: ["direct commits: ", "direct: ", "direct: "], value: options.commitsDirectly ? "on" : "off"),
    ]
    let own = mode.race.fastMode
    let rules = Item(actions: [.recommended], labels: ["upper lane: ", "lane: ", ""], value: own.name)
    // The charts have every mode.
    if mode.sweeps == nil { items += own == .custom ? protocolItems : [rules] }
    self.items = items
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let keys = canvas.keys
    let form = Self.gaps.indices.first { width(form: $0, keys) < rect.width } ?? Self.gaps.count - 1
    var column = 1
    for item in items {
      let text = canvas.showsKeyHints ? text(item, form: form, keys) : StyledText(item.labels[form], .dim) + StyledText(item.value)
      canvas.write(text, row: 0, column: column, in: rect)
      if let key = keys.keys(of: item.actions[0]).first { canvas.hit(rect.columns(column, count: text.columns), .key(key)) }
      column += text.columns + Self.gaps[form]
    }
  }

  private func width(form: Int, _ keys: KeyMap) -> Int {
    items.reduce(Self.gaps[form] * (items.count - 1)) { $0 + text($1, form: form, keys).columns }
  }

  private func text(_ item: Item, form: Int, _ keys: KeyMap) -> StyledText {
    let names = item.actions.map { keys.name(of: $0) }.joined(separator: " ")
    return StyledText(names, .text, .bold) + StyledText(" " + item.labels[form], .dim) + StyledText(item.value)
  }
}
