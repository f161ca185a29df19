import Raft
import TerminalUI

/// Parses the panes' contents from the rendered terminal cells alone, without using the view model.
struct ScreenReader {
  let buffer: CellBuffer
  private let rows: [[Character]]

  init(_ buffer: CellBuffer) {
    self.buffer = buffer
    rows = (0..<buffer.size.height).map { buffer.row($0).map(\.character) }
  }

  private func find(_ text: String, from first: Int = 0) -> Point? {
    for y in first..<rows.count {
      if let range = rows[y].firstRange(of: Array(text)) { return Point(x: range.lowerBound, y: y) }
    }
    return nil
  }

  /// The words in the given columns of row `y`, each with the column at which it starts.
  private func words(_ y: Int, _ columns: Range<Int>) -> [(x: Int, text: String)] {
    rows[y][columns].split(separator: " ").map { ($0.startIndex, String($0)) }
  }

  struct Block {
    var text: String
    var style: Style
  }

  /// Each node's role and its log entries by index, as drawn in the logs pane.
  var logs: [NodeID: (role: String, blocks: [LogIndex: Block])] {
    guard let header = find(" index ") else { return [:] }
    let end = rows[header.y][(header.x + 1)...].firstIndex(of: "│") ?? buffer.size.width
    var titles = words(header.y, header.x..<end).dropFirst().prefix { $0.text != "index" && $0.text != "next" }
    if titles.last?.text.hasPrefix("delay") == true { titles.removeLast(2) }
    let columns = titles.compactMap { word in LogIndex(word.text).map { (index: $0, x: word.x) } }
    var result: [NodeID: (role: String, blocks: [LogIndex: Block])] = [:]
    for y in header.y + 1..<(find("─ Messages", from: header.y)?.y ?? rows.count) {
      let label = words(y, header.x + 1..<end)
      guard label.count > 1, label[0].x == header.x + 1, label[0].text.first == "S", let node = NodeID(label[0].text.dropFirst()) else {
        continue
      }
      result[node] = (label[1].text, Dictionary(uniqueKeysWithValues: columns.map { ($0.index, block(x: $0.x, y: y)) }))
    }
    return result
  }

  /// Each node's log entries by index, as drawn in the narrow logs of the overview. Rows that are scrolled out of view are missing.
  var overviewLogs: [NodeID: [LogIndex: Block]] {
    guard let title = find("─ Logs"), let end = rows[title.y][title.x...].firstIndex(of: "╮") else { return [:] }
    let columns = words(title.y + 1, title.x..<end).compactMap { word in LogIndex(word.text).map { (index: $0, x: word.x) } }
    var result: [NodeID: [LogIndex: Block]] = [:]
    for y in (title.y + 2..<rows.count).prefix(while: { rows[$0][title.x - 1] != "╰" }) {
      guard let label = words(y, title.x..<end).first?.text, let node = NodeID(label.filter(\.isNumber)) else { continue }
      result[node] = Dictionary(uniqueKeysWithValues: columns.map { ($0.index, block(x: $0.x, y: y)) })
    }
    return result
  }

  private func block(x: Int, y: Int) -> Block {
    let style = buffer[x, y].style
    guard style != .text else { return Block(text: "", style: style) }
    var (left, right) = (x, x)
    while buffer[left - 1, y].style == style { left -= 1 }
    while right + 1 < buffer.size.width && buffer[right + 1, y].style == style { right += 1 }
    return Block(text: String(rows[y][left...right].filter { $0 != " " }), style: style)
  }

  struct PendingMessage: Hashable {
    var kind: String
    var from: NodeID
    var to: NodeID
  }

  /// The pending messages that the screen lists, and the number of hidden messages that the pane's border reports.
  var pendingMessages: (drawn: [PendingMessage], hidden: Int) {
    guard let title = find("─ Messages: "), let right = rows[title.y][title.x...].firstIndex(of: "╮") else { return ([], 0) }
    let lanes = words(title.y + 1, title.x..<right).compactMap { word in NodeID(word.text.dropFirst()).map { (node: $0, x: word.x + 1) } }
    var drawn: [PendingMessage] = []
    var y = title.y + 2
    while rows[y][title.x - 1] != "╰" {
      defer { y += 1 }
      let label = words(y, (lanes.last?.x ?? 0) + 2..<right).map(\.text).filter { $0.first != "#" }
      let ends = label.first?.split(separator: "→").map { nodes(named: $0, among: lanes.map(\.node)) } ?? []
      guard ends.count == 2, label.count > 1 else { continue }
      let kind = String(label[1].prefix { $0.isLetter })
      let isReply = MessageKind(name: kind)?.isResponse == true
      let hub = ends[isReply ? 1 : 0][0]
      // If all replies are blocked, the mark is at their receiver.
      let marks = !isReply ? "◁▷■ø" : lanes.contains { $0.node == hub && rows[y][$0.x] == "ø" } ? "●" : "○■ø"
      for lane in lanes where ends[isReply ? 0 : 1].contains(lane.node) && marks.contains(rows[y][lane.x]) {
        if hub != lane.node { drawn.append(PendingMessage(kind: kind, from: isReply ? lane.node : hub, to: isReply ? hub : lane.node)) }
      }
    }
    let frame = words(y, title.x..<right).map(\.text)
    return (drawn, frame.firstIndex(of: "more").flatMap { Int(frame[$0 - 1]) } ?? 0)
  }

  private func nodes(named text: Substring, among all: [NodeID]) -> [NodeID] {
    if text == "all" { return all }
    return text.split(separator: ",").flatMap { part -> [NodeID] in
      let bounds = part.split(separator: "-").compactMap { NodeID($0.dropFirst()) }
      return all.filter { $0 >= bounds.first ?? 1 && $0 <= bounds.last ?? 0 }
    }
  }
}
