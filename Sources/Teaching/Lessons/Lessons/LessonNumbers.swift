import Explanations
import Raft
import Simulation

/// Heuristically checks the numbers and names in a lesson's prose, except those covered by a `{TEXT|QUERY}` claim. Produces only warnings.
///
/// The check recognizes node names, indexes, terms, values at indexes, group sizes (`two of five`) and sums. Any other number must appear
/// in a nearby command or claim. The prose may describe the past, so any value that an index has ever held is accepted.
struct LessonNumbers {
  /// The values that each index has held on any node so far.
  private var valuesSeen: [LogIndex: Set<String>] = [:]
  private var highestTerm: Term = 0
  private var nodeNames: Set<String> = []
  private var groupSizes: Set<Int> = []
  private var lastIndex: LogIndex = 0
  /// For each node, the end of the committed prefix that has already been scanned. Skipping that prefix keeps the check linear in the
  /// lesson's length.
  private var scanned: [NodeID: LogIndex] = [:]

  /// - Parameter commands: All commands of the lesson, because text may mention nodes that join later.
  init(commands: [String]) {
    for words in commands.map(LessonWord.words(of:)) where ["add", "joint", "learner"].contains(words.first?.text) {
      nodeNames.formUnion(words.compactMap { $0.number }.map { "S\($0)" })
    }
  }

  /// Records the cluster's current nodes, terms and values, so that the lesson's text may mention them from now on.
  ///
  /// - Parameter groupSizes: The totals that the text may use in a phrase such as "2 of 5", for example the number of voters or a quorum
  ///   size.
  mutating func look(at cluster: Cluster, groupSizes: Set<Int>) {
    self.groupSizes = groupSizes
    for node in cluster.nodes {
      nodeNames.insert("S\(node.id)")
      highestTerm = max(highestTerm, node.disk.hardState.term)
      let first = max(node.disk.firstIndex(), scanned[node.id, default: 0] + 1)
      let last = node.disk.lastIndex()
      scanned[node.id] = min(node.disk.hardState.commit, last)
      let entries = first <= last ? (try? node.disk.entries(from: first, to: last + 1, sizeInBytesMax: .max)) ?? [] : []
      for entry in entries + (node.raft?.replica.slots.entries ?? node.disk.slots) {
        valuesSeen[entry.index, default: []].insert(EntryValue(entry).tag)
        lastIndex = max(lastIndex, entry.index)
      }
    }
  }

  /// Describes the first statement in the text that doesn't match the run, or returns nil if there is none.
  ///
  /// - Parameter sources: The commands and claims that accompany `text` in the lesson.
  func problem(in text: String, beside sources: [String]) -> String? {
    let known = Set(sources.flatMap(LessonWord.words(of:)).flatMap { $0.numbers })
    let words = LessonWord.words(of: text)
    var subject: LessonWord.Subject?
    var values: [String] = []
    for (position, word) in words.enumerated() {
      if let name = word.nodeName, !nodeNames.contains(name) { return "the text mentions \(name), but there is no such node" }
      if let value = word.value { values.append(value) }
      if let found = word.subject { subject = found } else if word.number == nil && !word.joins { subject = nil }
      if word.isInDigits, let number = word.number, !LessonSum.holds(at: position, in: words) {
        let problem =
          switch subject {
          case .index: problem(index: LogIndex(number), values.suffix(1))
          case .indexes: problem(index: LogIndex(number), values[...])
          case .term: Term(number) > highestTerm ? "the text mentions term \(number), but the highest term so far is \(highestTerm)" : nil
          case .figure: nil as String?
          case nil: known.contains(number) ? nil : "the number \(number) is not checked; if it describes the run, write {\(number)|QUERY}"
          }
        if let problem { return problem }
      }
      if let problem = groupProblem(at: position, in: words, known) { return problem }
      if word.endsSentence {
        subject = nil
        values = []
      }
    }
    return nil
  }

  /// Describes what is wrong with a sentence that mentions `index`, or returns nil if the sentence is consistent with the run.
  ///
  /// - Parameter values: The values that the sentence mentions before the index. The index must have held at least one of them.
  private func problem(index: LogIndex, _ values: ArraySlice<String>) -> String? {
    if index > lastIndex + 1 { return "the text mentions index \(index), but the logs end at index \(lastIndex)" }
    guard let value = values.last, let seen = valuesSeen[index] else { return nil }
    // If an entry has the form `key=value`, the sentence may mention just the key or just the value.
    for value in values where seen.contains(where: { $0 == value || $0.hasPrefix(value + "=") || $0.hasSuffix("=" + value) }) { return nil }
    return "the text has ‘\(value)’ at index \(index), but that index has only ever held \(seen.sorted().joined(separator: ", "))"
  }

  /// Checks a phrase such as `two of six`. Returns a problem if the first number exceeds the second, or if the second is neither in `known`
  /// nor the size of a group of nodes (the voters, the live nodes or a quorum).
  private func groupProblem(at position: Int, in words: [LessonWord], _ known: Set<Int>) -> String? {
    guard words[position].text == "of", position > 0, !words[position - 1].endsClause, position + 1 < words.count,
      let part = words[position - 1].number,
      let whole = words[position + 1].number
    else { return nil }
    if part <= whole && (groupSizes.contains(whole) || known.contains(whole)) { return nil }
    return "the text mentions \(words[position - 1].text) of \(words[position + 1].text), but no group of nodes here has that size"
  }
}

/// Checks arithmetic in a lesson's text, such as `4 + 5 − 6 = 3`.
enum LessonSum {
  /// Returns whether the word at `position` is part of a correct equation, such as `4 + 5 − 6 = 3`.
  static func holds(at position: Int, in words: [LessonWord]) -> Bool {
    var first = position
    var last = position
    while first > 0, isPart(words[first - 1]) { first -= 1 }
    while last + 1 < words.count, isPart(words[last + 1]) { last += 1 }
    let sides = words[first...last].split { $0.text == "=" }
    guard sides.count == 2, let left = total(sides[0]), let right = total(sides[1]) else { return false }
    return left == right
  }

  private static func isPart(_ word: LessonWord) -> Bool { word.isInDigits || ["+", "−", "="].contains(word.text) }

  private static func total(_ words: ArraySlice<LessonWord>) -> Int64? {
    var sum: Int64 = 0
    var sign: Int64 = 1
    for word in words {
      switch word.text {
      case "+": sign = 1
      case "−": sign = -1
      default:
        guard let number = word.number else { return nil }
        sum += sign * Int64(number)
      }
    }
    return sum
  }
}
