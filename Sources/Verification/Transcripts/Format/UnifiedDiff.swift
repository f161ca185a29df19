/// A line-based diff of two texts in the format of `diff -u`.
struct UnifiedDiff {
  fileprivate enum Step {
    case same(String)
    case removed(String)
    case added(String)
  }

  private static let contextLines = 3
  /// The maximum number of line pairs to compare, which limits the cost to a few megabytes and tens of milliseconds.
  private static let pairsMax = 4_000_000
  private let steps: [Step]

  init(from old: String, to new: String) {
    let old = old.lines
    let new = new.lines
    let prefix = zip(old, new).prefix { $0.hasSameBytes(as: $1) }.count
    let suffix = zip(old.dropFirst(prefix).reversed(), new.dropFirst(prefix).reversed()).prefix { $0.hasSameBytes(as: $1) }.count
    let changed = Self.steps(Array(old[prefix..<(old.count - suffix)]), Array(new[prefix..<(new.count - suffix)]))
    steps = old[..<prefix].map(Step.same) + changed + old[(old.count - suffix)...].map(Step.same)
  }

  /// Computes the edit script. If the inputs exceed `pairsMax`, all lines are treated as changed.
  private static func steps(_ old: [String], _ new: [String]) -> [Step] {
    if old.count > pairsMax / max(1, new.count) { return old.map(Step.removed) + new.map(Step.added) }
    let difference = new.difference(from: old) { $0.hasSameBytes(as: $1) }
    var removals = difference.removals.map { $0.offset }[...]
    var insertions = difference.insertions.map { $0.offset }[...]
    var steps: [Step] = []
    var row = 0
    var column = 0
    while row < old.count || column < new.count {
      if removals.first == row {
        removals.removeFirst()
        steps.append(.removed(old[row]))
        row += 1
      } else if insertions.first == column {
        insertions.removeFirst()
        steps.append(.added(new[column]))
        column += 1
      } else {
        steps.append(.same(old[row]))
        (row, column) = (row + 1, column + 1)
      }
    }
    return steps
  }

  /// Formats the hunks, numbering lines from `firstLine`. Returns an empty string if the texts are equal.
  func hunks(firstLine: Int) -> String {
    var text = ""
    var old = firstLine
    var new = firstLine
    var position = 0
    while let change = steps[position...].firstIndex(where: { $0.isChange }) {
      let start = max(position, change - Self.contextLines)
      let end = endOfHunk(from: change)
      for step in steps[position..<start] where !step.isChange { (old, new) = (old + 1, new + 1) }
      let removed = steps[start..<end].count { if case .added = $0 { false } else { true } }
      let added = steps[start..<end].count { if case .removed = $0 { false } else { true } }
      text += "@@ -\(range(old, removed)) +\(range(new, added)) @@\n"
      for step in steps[start..<end] { text += step.line + "\n" }
      (old, new) = (old + removed, new + added)
      position = end
    }
    return text
  }

  /// The diff as side-by-side rows.
  var rows: [AlignedRow] {
    var rows: [AlignedRow] = []
    var removed: [String] = []
    var added: [String] = []
    for step in steps {
      switch step {
      case .removed(let line): removed.append(line)
      case .added(let line): added.append(line)
      case .same(let line):
        rows += Self.paired(removed, added) + [AlignedRow(expected: line, actual: line)]
        removed = []
        added = []
      }
    }
    return rows + Self.paired(removed, added)
  }

  private static func paired(_ removed: [String], _ added: [String]) -> [AlignedRow] {
    (0..<max(removed.count, added.count)).map { position in
      AlignedRow(
        expected: position < removed.count ? removed[position] : nil, actual: position < added.count ? added[position] : nil)
    }
  }

  /// Formats a line range for a hunk header. An empty range is identified by the preceding line.
  private func range(_ first: Int, _ count: Int) -> String { "\(count == 0 ? first - 1 : first),\(count)" }

  /// Returns the end of the hunk that starts at `change`. Later changes join the hunk as long as their context lines overlap or are
  /// adjacent.
  private func endOfHunk(from change: Int) -> Int {
    var last = change
    for position in steps.indices[change...] where steps[position].isChange && position - last <= 2 * Self.contextLines + 1 {
      last = position
    }
    return min(steps.count, last + 1 + Self.contextLines)
  }
}

extension CollectionDifference.Change {
  /// The offset in the old lines for a removal, or in the new lines for an insertion.
  fileprivate var offset: Int {
    switch self {
    case .remove(let offset, _, _), .insert(let offset, _, _): offset
    }
  }
}

extension UnifiedDiff.Step {
  fileprivate var isChange: Bool { if case .same = self { false } else { true } }

  fileprivate var line: String {
    switch self {
    case .same(let line): " " + line
    case .removed(let line): "-" + line
    case .added(let line): "+" + line
    }
  }
}

/// One row of a side-by-side comparison of expected and actual output. A side is nil if it has no corresponding line.
package struct AlignedRow: Hashable, Sendable {
  package var expected: String?
  package var actual: String?

  /// Whether the two lines are identical, byte for byte.
  package var isSame: Bool {
    guard let expected, let actual else { return expected == nil && actual == nil }
    return expected.hasSameBytes(as: actual)
  }

  /// Aligns two outputs side by side. Identical lines share a row, as do lines changed at the same position.
  ///
  /// - Complexity: O(n × m) in the number of lines between the first and last difference. Above a few million pairs, those lines are paired
  ///   by position only.
  package static func rows(expected: String, actual: String) -> [AlignedRow] { UnifiedDiff(from: expected, to: actual).rows }
}
