import TextFormats

/// A value of a JSON document, with its key and its line.
package struct JSONNode {
  package enum Kind {
    /// A string, a number or a literal. Tables make no difference between them.
    case scalar
    case array, object
  }

  package let kind: Kind
  /// The key in the enclosing object, or an empty string.
  package var key: String = ""
  package var line: Int
  /// The text of a scalar, which is empty for `null`.
  package var text: String = ""
  package var children: [JSONNode] = []

  /// The rows of an array of arrays of scalars.
  package var rows: [CSV.Row]? {
    let isGrid = kind == .array && children.allSatisfy { $0.kind == .array && $0.children.allSatisfy { $0.kind == .scalar } }
    guard isGrid, !children.isEmpty else { return nil }
    return children.map { row in CSV.Row(line: row.line, cells: row.children.map { $0.text }) }
  }

  /// Turns an object of columns, as pandas and R write it, into an array of records. Nil unless all columns have the same rows.
  package var recordsOfColumns: JSONNode? {
    guard kind == .object, children.count > 1, let first = children.first, !first.children.isEmpty else { return nil }
    let rowKeys = first.children.map { $0.key }
    let isTable = children.allSatisfy { column in
      column.children.map { $0.key } == rowKeys && column.children.allSatisfy { $0.kind == .scalar }
    }
    guard isTable else { return nil }
    let records = rowKeys.indices.map { row in
      let cells = children.map { JSONNode(kind: .scalar, key: $0.key, line: $0.children[row].line, text: $0.children[row].text) }
      return JSONNode(kind: .object, line: cells[0].line, children: cells)
    }
    return JSONNode(kind: .array, line: line, children: records)
  }

  /// Every scalar within this value, with the keys that lead to it.
  package var fields: [(path: [String], text: String)] {
    if kind == .scalar { return [(path: [], text: text)] }
    return children.flatMap { child in child.fields.map { (path: child.key.isEmpty ? $0.path : [child.key] + $0.path, text: $0.text) } }
  }
}
