import TextFormats

/// Where in a file some round trips were found, and how they were read.
package struct TableSource: Hashable, Sendable {
  /// The line of the table's header, or else of its first row.
  package let line: Int
  package let title: String?
  /// The column's heading, or the keys in JSON. It is nil for a matrix, and for a table without a header.
  package let column: String?
  var quantity: Quantity

  package var unit: String { (quantity.unit ?? .milliseconds).name }
  package var isUnitAssumed: Bool { quantity.unit == nil }
  /// Whether the table has one-way delays, which were doubled.
  package var isOneWay: Bool { quantity.path == .oneWay }

  /// Such as `the column "rtt" of the table at line 3`.
  var place: String {
    let table = "the table " + (title.map { SourceText.excerpt($0) + " " } ?? "") + "at line \(line)"
    return column.map { "the column \(SourceText.excerpt($0)) of \(table)" } ?? table
  }

  var text: String {
    let assumption = isUnitAssumed ? " (it names no unit)" : ""
    return "\(place), as \(isOneWay ? "one-way delays" : "round trips") in \(unit)\(assumption)\(isOneWay ? ", doubled" : "")"
  }
}
