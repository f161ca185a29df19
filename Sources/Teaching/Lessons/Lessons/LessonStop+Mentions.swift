import Explanations
import Raft
import Runs
import Simulation

// What a page's text names, and its picture must therefore show.
extension LessonStop {
  /// How far before the end of the logs a value is looked for.
  private static let searchedIndexCount: LogIndex = 24

  /// Whether the text names a term by its number.
  var namesTerm: Bool { !numbers(after: ["term", "terms"]).isEmpty }

  /// The span of the indexes that the text names, by their numbers or by their values.
  ///
  /// - Parameter run: The page's run, with its cursor at the page's event.
  func indexesNamed(in run: Run) -> ClosedRange<LogIndex>? {
    let last = run.indexLast
    let indexes = numbers(after: ["index", "indexes"]) + quotedValues.compactMap { Self.lastIndex(of: $0, in: run) }
    let existing = indexes.filter { $0 > 0 && $0 <= last + 1 }
    guard let lowest = existing.min(), let highest = existing.max() else { return nil }
    return lowest...highest
  }

  private static func lastIndex(of value: String, in run: Run) -> LogIndex? {
    let last = run.indexLast
    let indexes = (last - min(last, searchedIndexCount)..<last).reversed().lazy.map { $0 + 1 }
    return indexes.first { index in
      // A write is shown with its key.
      run.cluster.nodes.compactMap { $0.entry(at: index)?.displayValue }.contains { $0 == value || $0.hasSuffix("=" + value) }
    }
  }

  private var titleAndProse: String { title + " " + prose }

  private var quotedValues: [String] {
    titleAndProse.split(separator: "‘", omittingEmptySubsequences: false).dropFirst().map { String($0.prefix { $0 != "’" }) }
  }

  /// The numbers in such phrases as `index 2` and `indexes 3 and 4`.
  private func numbers(after nouns: [String]) -> [UInt64] {
    var found: [UInt64] = []
    var isAfterNoun = false
    for word in titleAndProse.lowercased().split(whereSeparator: { !$0.isLetter && !$0.isNumber }).map({ String($0) }) {
      if isAfterNoun, let number = UInt64(word) {
        found.append(number)
      } else if word != "and" && word != "to" {
        isAfterNoun = nouns.contains(word)
      }
    }
    return found
  }
}
