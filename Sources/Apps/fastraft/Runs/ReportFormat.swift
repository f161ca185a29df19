import Platform
import Simulation
import TerminalUI

/// The tables, numbers and JSON in the reports of `fastraft compare`.
enum ReportFormat {
  static func write(json value: some Encodable) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    try Output.document(String(decoding: try encoder.encode(value), as: UTF8.self) + "\n")
  }

  static func hundredths(_ value: Double) -> String {
    let count = Int((value * 100).rounded())
    return "\(count / 100).\(count % 100 / 10)\(count % 10)"
  }

  /// Formats a number with one decimal place if it is below 100, and as an integer otherwise.
  static func number(_ value: Double) -> String {
    abs(value) >= 100 ? "\(Int(value.rounded()))" : "\((value * 10).rounded() / 10)"
  }

  static func writeTable(_ rows: [[String]]) throws {
    let rows = rows.map { $0.map { Output.glyphs.plain($0) } }
    let widths = rows[0].indices.map { column in rows.map { $0[column].columns }.max() ?? 0 }
    for row in rows {
      let cells = zip(row, widths).map { cell, width in cell.padded(toColumns: width) }
      var line = cells.joined(separator: "  ")
      while line.last == " " { line.removeLast() }
      try Output.line(line)
    }
    try Output.line("")
  }
}

extension ComparedMode {
  /// The character that this mode's bars are drawn with.
  var barMark: String {
    switch self {
    case .classic: "="
    case .paper: "#"
    case .eager: "*"
    case .tuned: "+"
    case .acks: "o"
    case .direct: "@"
    case .recommended, .custom: "%"
    case .directOnly: "x"
    }
  }
}
