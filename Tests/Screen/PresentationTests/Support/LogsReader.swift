import Raft
import TerminalUI
import Testing

/// Reads a board's logs and tallies from its characters alone, column by column.
struct LogsReader {
  struct Column {
    let index: LogIndex
    let span: Range<Int>
  }

  /// A row of a tally.
  struct Tally {
    var title: String
    var label: String
    /// The whole row.
    var text: String
    var counted: [NodeID] = []
    var inFlight: [NodeID] = []
    /// The number of places before the finishing line.
    var line: Int?

    /// The last index of the row, if it is about entries.
    var index: LogIndex? { title.firstMatch(of: /index (?:\d+-)?(\d+)/).flatMap { LogIndex($0.1) } }
  }

  let rows: [[Character]]
  private(set) var tallies: [Tally] = []
  private(set) var nodes: [(id: NodeID, place: Point)] = []
  private(set) var columns: [Column] = []

  init(_ buffer: CellBuffer) throws {
    rows = (0..<buffer.size.height).map { buffer.row($0).map(\.character) }
    let title = try #require(place(of: "log index"))
    let labelsEnd = title.x + "log index".count
    let nameX = labelsEnd - "S1 candidate t1".count
    // Open tallies may have the legend's line.
    let lastTally = rows.indices.last { String(rows[$0]).contains(/┃|^ index \d/) }
    let legend = try #require(place(of: "▶ arrived")?.y ?? lastTally.map { $0 + 1 })
    for y in title.y + 1..<legend {
      guard let label = String(rows[y][nameX..<labelsEnd]).wholeMatch(of: /S(\d) .* t\d+/), let id = NodeID(label.1) else { continue }
      nodes.append((id, Point(x: nameX, y: y)))
    }
    let pitch = buffer.size.width < 110 ? 8 : 11
    for x in stride(from: labelsEnd + 4, through: buffer.size.width - pitch, by: pitch) {
      let number = try #require(String(rows[title.y][x..<x + pitch]).firstMatch(of: /\d+/))
      columns.append(Column(index: try #require(LogIndex(number.0)), span: x..<x + pitch - 1))
    }
    for y in (nodes.last?.place.y ?? 0) + 1..<legend { addTally(in: buffer, y: y) }
  }

  private mutating func addTally(in buffer: CellBuffer, y: Int) {
    let text = String(rows[y])
    guard let opening = text.prefixMatch(of: /\s(index [\d-]+|term \d+|pre-vote|read|(?= {9}\S)) +(\S+)/) else { return }
    guard let title = opening.1.isEmpty ? tallies.last?.title : String(opening.1) else { return }
    var tally = Tally(title: title, label: String(opening.2), text: text)
    for x in rows[y].indices.dropLast(2) where rows[y][x] == "S" {
      guard let node = NodeID(String(rows[y][x + 1])) else { continue }
      if buffer[x, y].style.attributes.contains(.reverse) { tally.counted.append(node) }
      if rows[y][x + 2] == "▷" { tally.inFlight.append(node) }
    }
    if let line = text.firstIndex(of: "┃") { tally.line = text[opening.range.upperBound..<line].split(separator: " ").count }
    tallies.append(tally)
  }

  var hasLinesBetweenNodes: Bool { nodes[1].place.y > nodes[0].place.y + 1 }

  func place(of text: String) -> Point? {
    let wanted = Array(text)
    return rows.indices.lazy.compactMap { y in rows[y].firstRange(of: wanted).map { Point(x: $0.lowerBound, y: y) } }.first
  }

  func text(in column: Column, y: Int) -> String { String(rows[y][column.span].filter { $0 != " " && $0 != "╍" }) }
}
