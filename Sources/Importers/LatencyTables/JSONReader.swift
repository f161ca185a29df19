import Tables
import TextFormats

/// Reads round trips from JSON of any shape. Each number becomes a row with the strings around it and the keys that lead to it.
struct JSONReader {
  private struct Context {
    var keys: [String] = []
    var fields: [(heading: String, cell: TableCell)] = []
    /// The lists of names that may label the rows and the columns of an array of arrays.
    var nameLists: [(key: String, names: [String])] = []
  }

  /// The objects whose strings also describe their siblings.
  static let descriptionKeys: Set<String> = ["meta", "metadata", "info", "units", "labels", "tags"]
  private static let fieldCountMax: Int = 16

  /// The numbers, by the length of their path.
  private var leaves: [Int: [(context: Context, node: JSONNode)]] = [:]
  /// The arrays of arrays that have their own names, as a CSV file does.
  private var grids: [TableRow] = []

  init(_ document: JSONNode) {
    let endpoints = document.children.map { Endpoint(heading: $0.key) }
    let hasSiteColumns = endpoints.contains(.source) && endpoints.contains(.destination)
    let records = hasSiteColumns ? document.recordsOfColumns : nil
    visit(records ?? document, in: Context())
  }

  func measurements(wanted: Set<String>) -> [RoundTrip] {
    let blocks = leaves.keys.sorted().map { block(depth: $0) }
    return blocks.flatMap { PairReader($0, wanted: wanted, isJSON: true).measurements }
      + TableBlock.blocks(of: grids).flatMap { $0.measurements(wanted: wanted) }
  }

  private func block(depth: Int) -> TableBlock {
    let found = leaves[depth, default: []]
    var seen: Set<String> = []
    let headings = found.flatMap { $0.context.fields }.map { $0.heading }.filter { seen.insert($0).inserted }.prefix(Self.fieldCountMax)
    var cache = TableCell.Cache()
    let rows = found.map { context, node in
      let fields = headings.map { heading in context.fields.last { $0.heading == heading }?.cell ?? .empty }
      return TableRow(line: node.line, cells: fields + context.keys.map { cache.cell(name: $0) } + [TableCell(node.text)])
    }
    let header = headings.map { TableCell($0) } + [TableCell](repeating: .empty, count: depth + 1)
    return TableBlock(header: TableRow(line: rows[0].line, cells: header), rows: rows.unifyingNames())
  }

  private mutating func visit(_ node: JSONNode, in outer: Context) {
    var context = outer
    switch node.kind {
    case .scalar:
      let cell = TableCell(node.text)
      if cell.number != nil || cell.isMissingValue { leaves[context.keys.count, default: []].append((context, node)) }
    case .object:
      context.fields += node.children.flatMap(Self.fields).filter { !StatedUnit.isUnitKey($0.heading) }
      if let unit = StatedUnit.best(in: node) { context.fields.append(("unit", unit.cell)) }
      context.nameLists += node.children.compactMap { child in Self.names(in: child).map { (child.key, $0) } }
      for child in node.children where !Self.isNumberedSite(child) {
        context.keys = outer.keys + [child.key]
        visit(child, in: context)
      }
    case .array:
      if let rows = node.rows { return visit(grid: node, rows: rows, in: context) }
      // An empty key shows that `"samples": [40, 41]` is no count.
      if node.children.first?.kind == .scalar { context.keys.append("") }
      for child in node.children { visit(child, in: context) }
    }
  }

  private mutating func visit(grid: JSONNode, rows: [CSV.Row], in outer: Context) {
    if rows.contains(where: { $0.cells.contains { TableCell($0).name != nil } }) {
      let title = (outer.keys + outer.fields.map { "\($0.heading) \($0.cell.text)" }).joined(separator: " ")
      let header = outer.nameLists.last { $0.names.count == rows[0].cells.count }?.names
      let heads = [[title], header ?? []].map { CSV.Row(line: grid.line, cells: $0) }
      grids += (heads + rows).map { TableRow(line: $0.line, cells: $0.cells.map { TableCell($0) }) }.filter { !$0.text.isEmpty }
      return
    }
    let lists = outer.nameLists.filter { $0.names.count == rows.count }
    guard let first = lists.first, rows.allSatisfy({ $0.cells.count == rows.count }) else { return }
    let sources = lists.first { Endpoint(heading: $0.key) == .source || ["index", "rows"].contains($0.key) } ?? first
    let destinations = lists.first { Endpoint(heading: $0.key) == .destination || $0.key == "columns" } ?? first
    var context = outer
    for (source, row) in zip(sources.names, grid.children) {
      for (destination, value) in zip(destinations.names, row.children) {
        context.keys = outer.keys + [source, destination]
        visit(value, in: context)
      }
    }
  }

  private static func isNumberedSite(_ member: JSONNode) -> Bool { Int(member.text) != nil && Endpoint(heading: member.key) != nil }

  /// The strings of an object's member that describe the numbers in the other members.
  private static func fields(of member: JSONNode) -> [(heading: String, cell: TableCell)] {
    if isNumberedSite(member) { return [(member.key, TableCell(name: member.text))] }
    let isDescription = Endpoint(heading: member.key) != nil || descriptionKeys.contains(member.key.lowercased())
    let scalars = member.kind == .object && isDescription ? member.children : [member]
    return scalars.compactMap { scalar in
      let heading = member.kind == .scalar ? member.key : "\(member.key) \(scalar.key)"
      // As in `"one_way": true`.
      let cell = TableCell(scalar.text == "true" ? scalar.key : scalar.text)
      return cell.name == nil ? nil : (heading, cell)
    }
  }

  /// The names in an array of strings, or of objects that have one.
  private static func names(in node: JSONNode) -> [String]? {
    guard node.kind == .array else { return nil }
    let names = node.children.compactMap { child in
      let members = child.kind == .object ? child.children.filter { $0.key == "name" } + child.children : [child]
      return members.first { TableCell($0.text).name != nil }?.text
    }
    return names.count == node.children.count ? names : nil
  }
}
