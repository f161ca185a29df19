import Raft
import TerminalUI
import Testing

/// Reads a board's logs and tallies from its characters alone, column by column.
struct LogsReader {
  struct Column {
    let index: LogIndex
    let span: Range<Int>
  }

  let rows: [[Character]]
  private(set) var nodes: [(id: NodeID, place: Point)] = []
  private(set) var columns: [Column] = []

  init(_ buffer: CellBuffer) throws {
    rows = (0..<buffer.size.height).map { buffer.row($0).map(\.character) }
    let title = try #require(place(of: "log index"))
    let labelsEnd = title.x + "log index".count
    let nameX = labelsEnd - "S1 candidate t1".count
    for y in title.y + 1..<(try #require(place(of: "[  ]"))).y {
      guard let label = String(rows[y][nameX..<labelsEnd]).wholeMatch(of: /S(\d) .* t\d+/), let id = NodeID(label.1) else { continue }
      nodes.append((id, Point(x: nameX, y: y)))
    }
    let pitch = buffer.size.width < 110 ? 8 : 11
    for x in stride(from: labelsEnd + 4, through: buffer.size.width - pitch, by: pitch) {
      let number = try #require(String(rows[title.y][x..<x + pitch]).firstMatch(of: /\d+/))
      columns.append(Column(index: try #require(LogIndex(number.0)), span: x..<x + pitch - 1))
    }
  }

  func place(of text: String) -> Point? {
    let wanted = Array(text)
    return rows.indices.lazy.compactMap { y in rows[y].firstRange(of: wanted).map { Point(x: $0.lowerBound, y: y) } }.first
  }

  func text(in column: Column, y: Int) -> String { String(rows[y][column.span].filter { $0 != " " && $0 != "╍" }) }

  /// The node that counts, and the row that says so.
  var counter: (id: NodeID, y: Int)? {
    let y = (nodes.last?.place.y ?? 0) + 2
    return String(rows[y]).firstMatch(of: /S(\d) (?:needs|chooses after|chose (?:\S+ )?from|must keep|keeps with|recovered from)/).flatMap {
      NodeID($0.1)
    }.map {
      ($0, y)
    }
  }

  func nodes(marked mark: Character, in column: Column) -> [NodeID] {
    nodes.filter { rows[$0.place.y][column.span.upperBound] == mark }.map(\.id)
  }
}
