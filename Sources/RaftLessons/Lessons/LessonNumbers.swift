import Raft
import RaftExplanation
import RaftSimulation

/// Holds the numbers and names in a lesson's sentences against its run, also where no `{TEXT|QUESTION}` asks for them.
///
/// It knows nodes (`S3`), indexes, terms, which value stood at an index, sizes of groups (`two of five`), and sums. Any other number in digits has to
/// come from a command or a claim beside it. What is said of an index may be past, so everything that stood anywhere since the start counts.
struct LessonNumbers {
  /// What stood at each index on some node, at this or an earlier place of the lesson.
  private var valuesSeen: [LogIndex: Set<String>] = [:]
  private var highestTerm: Term = 0
  private var nodeNames: Set<String> = []
  /// Sizes of groups of nodes that may be spoken of.
  private var groupSizes: Set<Int> = []

  /// - Parameter commands: those of the whole lesson. Sentences may speak of nodes that join later.
  init(commands: [String]) {
    for words in commands.map(LessonWord.words(of:)) where ["add", "joint", "learner"].contains(words.first?.text) {
      nodeNames.formUnion(words.compactMap(\.number).map { "S\($0)" })
    }
  }

  /// Takes in how the cluster is now.
  ///
  /// - Parameter groupSizes: how many nodes vote, answer, or are enough.
  mutating func look(at cluster: Cluster, groupSizes: Set<Int>) {
    self.groupSizes = groupSizes
    for node in cluster.nodes {
      nodeNames.insert("S\(node.id)")
      highestTerm = max(highestTerm, node.disk.hardState.term)
      let (first, last) = (node.disk.firstIndex(), node.disk.lastIndex())
      let entries = first <= last ? (try? node.disk.entries(from: first, to: last + 1, sizeInBytesMax: .max)) ?? [] : []
      for entry in entries + (node.raft?.replica.slots.entries ?? node.disk.slots) {
        valuesSeen[entry.index, default: []].insert(EntryValue(entry).tag)
      }
    }
  }

  /// The first thing in a text that is not the run's, in words; `nil` if there is none.
  ///
  /// - Parameter sources: the commands and claims that the text stands with.
  func problem(in text: String, beside sources: [String]) -> String? {
    let known = Set(sources.flatMap(LessonWord.words(of:)).flatMap(\.numbers))
    let words = LessonWord.words(of: text)
    var subject: LessonWord.Subject?
    var values: [String] = []
    for (position, word) in words.enumerated() {
      if let name = word.nodeName, !nodeNames.contains(name) { return "the text speaks of \(name), but there is no such node" }
      if let value = word.value { values.append(value) }
      if let found = word.subject { subject = found } else if word.number == nil && !word.joins { subject = nil }
      if word.isInDigits, let number = word.number, !LessonSum.holds(at: position, in: words) {
        let problem =
          switch subject {
          case .index: problem(index: LogIndex(number), values.suffix(1))
          case .indexes: problem(index: LogIndex(number), values[...])
          case .term: Term(number) > highestTerm ? "the text speaks of term \(number), but the highest is \(highestTerm)" : nil
          case .figure: nil as String?
          case nil: known.contains(number) ? nil : "nothing beside the text says \(number); expected {\(number)|QUESTION}"
          }
        if let problem { return problem }
      }
      if let problem = groupProblem(at: position, in: words, known) { return problem }
      if word.endsSentence { (subject, values) = (nil, []) }
    }
    return nil
  }

  /// - Parameter values: the values that the sentence may mean there.
  private func problem(index: LogIndex, _ values: ArraySlice<String>) -> String? {
    let last = valuesSeen.keys.max() ?? 0
    if index > last + 1 { return "the text speaks of index \(index), but the logs end at \(last)" }
    guard let value = values.last, let seen = valuesSeen[index] else { return nil }
    // A stored pair is key=value, and a sentence names one of them.
    for value in values where seen.contains(where: { $0 == value || $0.hasPrefix(value + "=") || $0.hasSuffix("=" + value) }) { return nil }
    return "the text has ‘\(value)’ at index \(index), but only \(seen.sorted().joined(separator: ", ")) stood there"
  }

  /// `two of six`: where nothing has six members, that is wrong.
  private func groupProblem(at position: Int, in words: [LessonWord], _ known: Set<Int>) -> String? {
    guard words[position].text == "of", position > 0, !words[position - 1].endsClause, position + 1 < words.count,
      let part = words[position - 1].number,
      let whole = words[position + 1].number
    else { return nil }
    if part <= whole && (groupSizes.contains(whole) || known.contains(whole)) { return nil }
    return "the text speaks of \(words[position - 1].text) of \(words[position + 1].text), but no group here has that size"
  }
}
