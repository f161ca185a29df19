/// Shortens values for display so that different values never get the same label.
package struct ValueLabels: Sendable {
  private var labels: [String: String] = [:]

  /// The number of leading characters that are compared. Values that differ only beyond this get numbered labels.
  private static let comparedCount: Int = 512

  /// Computes a label for each value.
  ///
  /// - Parameter length: The preferred label length in characters. Labels grow beyond it when needed to tell values apart.
  package init(_ values: [String], length: Int) {
    guard values.contains(where: { $0.utf8.count > length }) else { return }
    let distinct: [String] = Set(values).sorted()
    let texts: [String] = distinct.map { $0.utf8.count <= Self.comparedCount ? $0 : String($0.prefix(Self.comparedCount)) }
    // A value that fits is shown whole, wherever it differs.
    let differences: [Int] = texts.indices.map { texts[$0].utf8.count <= length ? 0 : Self.firstDifference(at: $0, in: texts) }
    var short: [String] = distinct.map { Self.label(of: $0, length: length) }
    var clashes = Self.clashes(in: short)
    for extra in 0...8 where !clashes.isEmpty {
      for position in clashes { short[position] = Self.label(texts[position], differingAt: differences[position], length: length + extra) }
      clashes = Self.clashes(in: short)
    }
    for (number, position) in clashes.enumerated() {
      short[position] = String(texts[position].prefix(max(length - 3, 1))) + "…#\(number + 1)"
    }
    labels = Dictionary(uniqueKeysWithValues: zip(distinct, short).filter(!=))
  }

  /// Keeps both ends of a value, because similar values mostly differ at one of them.
  package static func label(of value: String, length: Int) -> String {
    let length = max(length, 4)
    guard value.utf8.count > length, !value.dropFirst(length).isEmpty else { return value }
    return String(value.prefix(length / 2)) + "…" + String(value.suffix((length - 1) / 2))
  }

  package subscript(value: String) -> String { labels.isEmpty ? value : labels[value] ?? value }

  /// Returns where a text first differs from all the others. In sorted order, one of its two neighbours shares the longest prefix with it.
  private static func firstDifference(at position: Int, in texts: [String]) -> Int {
    func sharedCount(with neighbour: Int) -> Int {
      guard texts.indices.contains(neighbour) else { return 0 }
      var count = 0
      for (own, other) in zip(texts[position], texts[neighbour]) {
        if own != other { break }
        count += 1
      }
      return count
    }
    return max(sharedCount(with: position - 1), sharedCount(with: position + 1))
  }

  private static func clashes(in labels: [String]) -> [Int] {
    if Set(labels).count == labels.count { return [] }
    let counts: [String: Int] = labels.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    return labels.indices.filter { counts[labels[$0]] != 1 }
  }

  private static func label(_ text: String, differingAt position: Int, length: Int) -> String {
    let length: Int = max(length, 4)
    if text.utf8.count <= length || text.count <= length { return text }
    if position < length - 1 { return String(text.prefix(length - 1)) + "…" }
    if position >= text.count - (length - 1) { return "…" + String(text.suffix(length - 1)) }
    return "…" + String(text.dropFirst(position - 1).prefix(length - 2)) + "…"
  }
}

/// The colours that tell open values apart on the fast track.
package enum ValueColour {
  /// With more open values than this, colours repeat.
  package static let count: Int = 5
}
