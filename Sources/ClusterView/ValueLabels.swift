/// Shortens values for display so that different values never get the same label.
public struct ValueLabels: Sendable {
  private var labels: [String: String] = [:]

  /// The number of leading characters that are compared. Values that differ only beyond this get numbered labels.
  private static let comparedCount: Int = 512

  /// Computes a label for each value.
  ///
  /// - Parameter length: The preferred label length in characters. Labels grow beyond it when needed to tell values apart.
  public init(_ values: [String], length: Int) {
    guard values.contains(where: { $0.utf8.count > length }) else { return }
    let distinct: [String] = Set(values).sorted()
    let texts: [[Character]] = distinct.map { Array($0.prefix(Self.comparedCount)) }
    // Find where each value first differs from all the others. Comparing it with its two neighbours in sorted order is enough, because one
    // of them shares the longest prefix with it.
    let differences: [Int] = texts.indices.map { position in
      [position - 1, position + 1].filter(texts.indices.contains).map { zip(texts[$0], texts[position]).prefix { $0 == $1 }.count }.max()
        ?? 0
    }
    var short: [String] = zip(texts, differences).map { Self.label($0, differingAt: $1, length: length) }
    for extra in 1...8 {
      let clashes: [Int] = Self.clashes(in: short)
      if clashes.isEmpty { break }
      for position in clashes { short[position] = Self.label(texts[position], differingAt: differences[position], length: length + extra) }
    }
    for (number, position) in Self.clashes(in: short).enumerated() {
      short[position] = String(texts[position].prefix(max(length - 3, 1))) + "…#\(number + 1)"
    }
    labels = Dictionary(uniqueKeysWithValues: zip(distinct, short).filter(!=))
  }

  /// Shortens a value that need not be told apart from any other.
  public static func label(of value: String, length: Int) -> String {
    value.utf8.count <= length ? value : label(Array(value.prefix(length + 4)), differingAt: 0, length: length)
  }

  public subscript(value: String) -> String { labels.isEmpty ? value : labels[value] ?? value }

  private static func clashes(in labels: [String]) -> [Int] {
    if Set(labels).count == labels.count { return [] }
    let counts: [String: Int] = labels.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    return labels.indices.filter { counts[labels[$0]] != 1 }
  }

  private static func label(_ text: [Character], differingAt position: Int, length: Int) -> String {
    let length: Int = max(length, 4)
    if text.count <= length { return String(text) }
    if position < length - 1 { return String(text.prefix(length - 1)) + "…" }
    if position >= text.count - (length - 1) { return "…" + String(text.suffix(length - 1)) }
    return "…" + String(text[position - 1..<position + length - 3]) + "…"
  }
}
