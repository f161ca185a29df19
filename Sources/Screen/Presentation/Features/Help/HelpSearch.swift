import Explanations
import Lessons
import Raft
import Runs

/// Finds the rows of the help that fit a few everyday words, such as `kill S4` or `start a classic cluster`.
struct HelpSearch {
  private typealias Word = ArraySlice<UInt8>

  /// How well a row fits.
  private struct Fit {
    let row: HelpRow
    let position: Int
    /// The number of the search's words that the row has.
    var wordCount: Int = 0
    var score: Int = 0
  }

  private static let fillers: [Word] = "a an and the of to at in on for with i me my it how do make show see want".searchWords
  /// A shorter word of a row is not taken for the stem of a typed word.
  private static let stemLengthMin: Int = 4
  private static let endingLengthMax: Int = 4
  private static let keyScore: Int = 8
  private static let namedNodeScore: Int = 4

  private let text: String
  private let words: [Word]
  private let nodes: [NodeID]

  /// - Parameter known: The nodes that a number can name. Empty if numbers are ordinary words.
  init(_ text: String, among known: [NodeID]) {
    self.text = text
    nodes = known.isEmpty ? [] : NodeNumber.nodes(mentionedIn: text, among: known)
    let typed = text.searchWords.filter { known.isEmpty || NodeNumber(word: $0, among: known) == nil }
    let meaningful = typed.filter { !Self.fillers.contains($0) }
    words = meaningful.isEmpty ? typed : meaningful
  }

  /// The rows that have the most words of the search, best first. The preferred part keeps its best rows even if another has better ones.
  ///
  /// - Parameter course: What the course has on the whole search. It comes before the rows that have only some of the words.
  func results(in rows: [HelpRow], preferring part: HelpRow.Part, course: [HelpRow]) -> [HelpRow] {
    let fits = rows.enumerated().compactMap { fit(of: $0.element, at: $0.offset) }.filter { $0.wordCount > 0 }
    let most = fits.map { $0.wordCount }.max()
    let mostInPart = fits.filter { $0.row.part == part }.map { $0.wordCount }.max()
    func rank(_ fit: Fit) -> [Int] {
      let partRank = fit.row.part == part ? 0 : 1
      return [-fit.wordCount, partRank, fit.row.part == .actions ? 0 : 1, -fit.score, fit.position]
    }
    let best = fits.filter { $0.wordCount == ($0.row.part == part ? mostInPart : most) }
    var results = best.sorted { rank($0).lexicographicallyPrecedes(rank($1)) }.map { fit in
      var row = fit.row
      if row.part != part && row.note.isEmpty { row.note = row.part.rawValue }
      return row
    }
    let listedTerms = results.compactMap { $0.term }
    let unlisted = course.filter { row in !listedTerms.contains { $0 == row.term } }
    let completeCount = best.count { $0.wordCount >= words.count }
    let actionCount = results.prefix(completeCount).prefix { $0.part == .actions }.count
    results.insert(contentsOf: unlisted.filter { !isNamed(lesson: $0) }, at: completeCount)
    results.insert(contentsOf: unlisted.filter { isNamed(lesson: $0) }, at: part == .actions ? actionCount : completeCount)
    return results
  }

  /// Whether the search is several words with which a lesson's title begins, such as `figure 8`. Only an action comes before that lesson.
  private func isNamed(lesson row: HelpRow) -> Bool {
    guard case .lesson(let found) = row.kind, found.item?.kind == .lesson else { return false }
    let typed = text.searchWords
    return typed.count > 1 && row.text.searchWords.starts(with: typed)
  }

  private func fit(of row: HelpRow, at position: Int) -> Fit? {
    guard let applied = nodes.isEmpty ? row : row.applied(to: nodes) else { return nil }
    var fit = Fit(row: applied, position: position)
    let name = row.name.searchWords
    // A word counts for more the earlier in this list it is found.
    let fields = [name.count == 1 ? name : [], name + row.keywords.searchWords, row.text.searchWords, row.detail.searchWords]
    for word in words {
      guard let field = fields.firstIndex(where: { $0.contains { Self.isMatch(word, $0) } }) else { continue }
      fit.wordCount += 1
      fit.score += fields.count - field
    }
    if row.part != .glossary && row.label.split(separator: " ").contains(text[...]) {
      fit.wordCount = max(fit.wordCount, 1)
      fit.score += Self.keyScore
    }
    if !words.isEmpty && name == words { fit.score += 1 }
    if case .atNodes = row.kind, !nodes.isEmpty {
      if words.isEmpty { fit.wordCount = 1 }
      fit.score += Self.namedNodeScore
    } else if row.isCommandAtNode && !nodes.isEmpty {
      fit.score += Self.namedNodeScore
    }
    return fit
  }

  /// Whether a typed word is the start of a row's word, or that word with an ending, as in `crashed` or `colliding`.
  private static func isMatch(_ typed: Word, _ word: Word) -> Bool {
    guard typed.isEmpty || typed.first == word.first else { return false }
    let stem = word.last == UInt8(ascii: "e") ? word.dropLast() : word
    let mayBeStem = stem.count >= stemLengthMin && typed.count - stem.count <= endingLengthMax
    return word.starts(with: typed) || (mayBeStem && typed.starts(with: stem))
  }
}

extension HelpSearch {
  /// Words for an action or a command that its description may lack.
  static func keywords(of name: String) -> String {
    (Verbs.synonyms[name, default: []] + [everydayWords[name, default: ""]]).joined(separator: " ")
  }

  private static let failing: String = "crash kill down stop fail dead die fault offline shut take server follower"

  private static let everydayWords: [String: String] = [
    "crash": failing,
    "kill-leader": "crash down stop fail dead die fault failover",
    "restart": "up online bring back server follower",
    "propose": "write send client request commit entry",
    "read": "query client value",
    "contend": "collide collision conflict compete contention concurrent simultaneous clash loser",
    "campaign": "election leader vote candidate",
    "fast-switch": "switch toggle slow mode commit",
    "race": "compare comparison versus vs both together side classic fast commit when win load sweep chart",
    "sweep": "when win classic fast compare",
    "slow": "lag lagging far distant straggler delay latency server follower",
    "load": "many requests clients writes traffic workload stress burst benchmark share percent fast random crashes",
    "new": "start over again reset restart fresh create classic fast raft cluster size nodes servers three four five seven nine",
    "direct": "commit",
    "partition": "brain isolate disconnect cut network",
    "links": "disconnect network",
    "heal": "repair fix reconnect restore network partition",
    "drop": "packet",
    "loss": "lose packet flaky unreliable network",
    "latency": "slow lag far network",
    "members": "join node server voter learner",
    "transfer": "change move leader",
    "play-pause": "run go animate resume",
    "slower": "speed",
    "faster": "speed",
    "back": "rewind",
    "undo": "revert mistake",
    "actions": "history what if without",
    "skip": "what if without remove delete omit action",
    "shrink": "minimize minimise minimal reduce simplify shorten messy",
    "reapply": "rebase rest",
    "replay": "what if with without other settings prevote pre vote compare",
    "watch": "breakpoint stop when condition",
    "find": "schedule overwrite lose split vote explore invariant",
    "save": "edit",
    "why": "reason",
    "inspect": "watch until field variable commit index disk memory",
    "follow": "slowest life latency",
    "why-not": "stuck waiting",
    "present": "demo audience projector talk lecture slides",
    "caption": "lecture slides record make write own annotate label",
    "note": "speaker lecture handout",
    "gallery": "tutorial course learn example reopen resume earlier autosave",
    "rules": "what would go wrong without safety switch off disable mutant bug",
    "share": "link token",
    "theme": "colour color dark light",
    "leave": "exit",
  ]
}
