import Tables
import TextFormats

/// Reads a class from JSON: a list of records or of rows, or an object with a member for each student.
extension ClassTable {
  /// Returns nil if the document does not tell students apart.
  init?(json original: JSONNode) {
    let hasStudentColumn = original.children.contains { ClassColumn(heading: $0.key).identifiesStudent && Self.tokenCount(in: [$0]) == 0 }
    let document = (hasStudentColumn ? original.recordsOfColumns : nil) ?? original
    let records = Self.records(in: document, isRoot: true)
    let tokenCount = Self.tokenCount(in: [document])
    if !records.isEmpty && Self.tokenCount(in: records) == tokenCount {
      self.init(rows: Self.rows(of: records, areKeyed: false))
      return
    }
    let collection = Self.withoutWrappers(document)
    let members = collection.children.filter { $0.kind != .scalar || $0.text.isEmpty || TokenSearch.hasToken($0.text) }
    let isKeyed = collection.kind == .object
    guard var table = ClassTable(rows: collection.rows ?? Self.rows(of: members, areKeyed: isKeyed)), !table.listsTasks else { return nil }
    let hasOwnWork = members.contains { ClassColumn(heading: $0.key).kind == .answer && !ClassColumn.isTaskLabel($0.key) }
    let isListOfTokens = !isKeyed && members.allSatisfy { $0.kind == .scalar }
    if isListOfTokens || (hasOwnWork && Self.tokenCount(in: members) == Self.tokenCount(in: members.filter(Self.isAnswer))) { return nil }
    if isKeyed && table.nameSource == nil { table.nameSource = "the keys of the object on line \(collection.line)" }
    self = table
  }

  private static func isAnswer(_ member: JSONNode) -> Bool { ClassColumn(heading: member.key).kind == .answer }

  private static func tokenCount(in nodes: [JSONNode]) -> Int { nodes.flatMap { $0.fields }.count { TokenSearch.hasToken($0.text) } }

  /// The objects that name a student. A course has a name too, so those within an object come first, unless they are its answers.
  private static func records(in node: JSONNode, isRoot: Bool = false) -> [JSONNode] {
    let isNamed = node.kind == .object && node.children.contains { namesStudent($0) }
    let members = node.children.filter { member in
      let mayHoldStudents = isRoot || !isNamed || !isAnswer(member)
      return mayHoldStudents && (node.kind == .array || tokenCount(in: [member]) > 0)
    }
    let inner = members.flatMap { records(in: $0) }
    if tokenCount(in: inner) > 0 { return inner }
    return isNamed ? [node] : inner
  }

  private static func namesStudent(_ member: JSONNode) -> Bool {
    let column = ClassColumn(heading: member.key)
    let texts = member.fields.map { $0.text }
    let isLabel = !texts.contains { TokenSearch.hasToken($0) || ClassColumn.isTaskLabel($0) }
    return (column.isName || column.kind == .address) && member.kind != .array && isLabel
  }

  /// Skips objects such as `{"students": …}`, but not `{"Ada": [TOKEN], "Ben": []}`.
  private static func withoutWrappers(_ node: JSONNode) -> JSONNode {
    let holders = node.children.filter { tokenCount(in: [$0]) > 0 }
    guard node.kind == .object, holders.count == 1, holders[0].kind != .scalar else { return node }
    let mayBeStudent = ClassColumn(heading: holders[0].key).kind == .other
    let hasAbsentStudents = mayBeStudent && node.children.contains { $0.kind == holders[0].kind && $0.children.isEmpty }
    let inner = holders[0].children.filter { tokenCount(in: [$0]) > 0 }
    let isOwnWork = inner.allSatisfy { $0.kind == .scalar && ($0.key.isEmpty || isAnswer($0) || ClassColumn.isTaskLabel($0.key)) }
    return isOwnWork || hasAbsentStudents ? node : withoutWrappers(holders[0])
  }

  /// A header and a row for each record. Values with the same keys share a cell.
  private static func rows(of records: [JSONNode], areKeyed: Bool) -> [CSV.Row] {
    var headings: [String] = areKeyed ? ["Name"] : []
    var columns: [String: Int] = [:]
    var rows: [CSV.Row] = []
    for record in records {
      var cells: [Int: [String]] = areKeyed ? [0: [record.key]] : [:]
      for field in record.fields {
        let heading = field.path.isEmpty ? "Token" : field.path.joined(separator: ".")
        let column = columns[heading] ?? headings.count
        if column == headings.count { headings.append(heading) }
        columns[heading] = column
        cells[column, default: []].append(field.text)
      }
      rows.append(CSV.Row(line: record.line, cells: headings.indices.map { cells[$0, default: []].joined(separator: "\n.\n") }))
    }
    return [CSV.Row(line: records.first?.line ?? 0, cells: headings)] + rows
  }
}
