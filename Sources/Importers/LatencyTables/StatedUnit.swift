import Tables

/// A unit that a JSON object states for the numbers in it, as in `"rtt_unit": "us"` or `"meta": {"units": {"latency": "us"}}`.
struct StatedUnit {
  /// The members that describe a whole object. A unit in any other member belongs to the numbers of that member.
  private static let settingKeys: Set<String> = JSONReader.descriptionKeys.union([
    "config", "configuration", "settings", "options", "params", "parameters", "header", "schema", "columns", "fields",
  ])

  let cell: TableCell
  /// What it is the unit of.
  private let quantity: Quantity

  /// The unit of the quantity that is likeliest to be the round trip, in the order in which a table's columns are chosen.
  static func best(in object: JSONNode) -> StatedUnit? {
    let members = object.children.filter { $0.kind == .scalar || settingKeys.contains($0.key.lowercased()) }
    let stated = members.flatMap { all(in: $0, path: $0.kind == .scalar || isUnitKey($0.key) ? $0.key : "") }
    return stated.filter { !$0.isForOtherTime }.max { $0.rank.lexicographicallyPrecedes($1.rank) }
  }

  static func isUnitKey(_ key: String) -> Bool { HeadingWord.words(of: key).contains { $0.text == "unit" || $0.text == "units" } }

  /// As in `"timeout_unit": "s"`. A unit that is not one of time stays, as it may show that the numbers are no round trips.
  private var isForOtherTime: Bool { quantity.subject == .other && cell.bareUnit != nil }

  private var rank: [Int] { quantity.rank + [quantity.isPlain ? 1 : 0] }

  private static func all(in node: JSONNode, path: String) -> [StatedUnit] {
    guard node.kind == .scalar else {
      // As in `{"name": "latency", "unit": "us"}`.
      let name = node.children.first { $0.key == "name" }?.text ?? ""
      return node.children.flatMap { all(in: $0, path: "\(path) \(name) \($0.key)") }
    }
    guard isUnitKey(path) else { return [] }
    let cell = TableCell(node.text)
    return cell.name == nil ? [] : [StatedUnit(cell: cell, quantity: Quantity(path, isColumn: true))]
  }
}
