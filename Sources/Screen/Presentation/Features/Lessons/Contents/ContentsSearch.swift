import Explanations
import Lessons
import Raft
import Runs

/// Finds answers in the titles of the course, the glossary and the text of every page.
struct ContentsSearch: Sendable {
  private struct Candidate: Sendable {
    let row: ContentsRow
    /// A match here counts for more than one in the text.
    let name: SearchableText
    let text: SearchableText

    init(_ row: ContentsRow, name: String, text: String) {
      self.row = row
      self.name = SearchableText(name)
      self.text = SearchableText(name + " " + text)
    }
  }

  private struct Match {
    let row: ContentsRow
    let fit: SearchQuery.Fit
    let isInName: Bool
  }

  /// The course's words, and what learners call the same things.
  private static let learnersWords: KeyValuePairs<String, [String]> = [
    "stale leader": ["split brain", "two masters", "zombie", "fencing"],
    "partition": ["netsplit", "network failure", "disconnect", "CAP theorem"],
    "election": ["failover", "leader failure"],
    "split vote": ["tie", "deadlock", "livelock"],
    "leader": ["master", "primary", "coordinator"],
    "follower": ["slave", "secondary", "standby"],
    "term": ["epoch", "generation"],
    "heartbeat": ["ping", "keepalive"],
    "crash": ["outage", "reboot", "kill"],
    "lose": ["data loss", "durability"],
    "repair": ["rollback", "rolled back", "gap", "diverge", "out of sync", "truncate", "truncating", "truncation"],
    "reads": ["consistency", "dirty read"],
    "membership": ["add a server", "add a node", "remove a server", "scaling", "reconfiguration"],
    "snapshot": ["checkpoint", "garbage collection"],
    "duplicate": ["idempotent", "exactly once"],
    "contention": ["concurrent", "race condition"],
    "delays": ["performance", "speed"],
  ]

  private static let termWordCountMax: Int = 3

  /// In the order of the results. The scenarios come last, because most of them show a rule that is switched off.
  private let sections: [(title: String, candidates: [Candidate])]

  init(_ course: Course) {
    let lessons = course.items(.lesson)
    sections = [
      ("Lessons", lessons.map { Self.candidate(for: $0) }),
      ("Glossary", Glossary.entries.map { Self.candidate(for: $0) }),
      ("Pages", lessons.flatMap { Self.candidates(forPagesOf: $0) }),
      ("Scenarios", course.items(.scenario).map { Self.candidate(for: $0) }),
    ]
  }

  private static func candidate(for item: Course.Item) -> Candidate {
    let kind = item.isExercise ? "exercise" : item.kind.rawValue
    return Candidate(.item(item), name: "\(item.title) \(item.name)", text: "\(item.summary) \(kind)")
  }

  private static func candidate(for entry: Glossary.Entry) -> Candidate {
    Candidate(.term(entry), name: entry.names.joined(separator: " "), text: entry.text)
  }

  private static func candidates(forPagesOf item: Course.Item) -> [Candidate] {
    item.pages.map { page in
      let found = FoundPage(lesson: item, title: page.title, passages: page.passages)
      return Candidate(.page(found), name: page.title, text: page.passages.joined(separator: " "))
    }
  }

  /// The matches under their headings, the best first in each section. If no text has all the words, it looks for the term among them.
  func rows(matching text: String) -> [ContentsRow] {
    let rows = rows(matchingAllOf: text)
    guard rows.isEmpty, let term = Self.longestTerm(in: text) else { return rows }
    return self.rows(matchingAllOf: term.word)
  }

  private static func longestTerm(in text: String) -> Glossary.Entry? {
    let words = text.unicodeScalars.split { $0 == " " || $0 == "?" }.map { String($0) }
    for count in (1...termWordCountMax).reversed() where count <= words.count {
      for start in 0...(words.count - count) {
        if let term = Glossary.entry(for: words[start..<start + count].joined(separator: " ")) { return term }
      }
    }
    return nil
  }

  private func rows(matchingAllOf text: String) -> [ContentsRow] {
    let term = Glossary.entry(for: text)
    // Where the user has typed another name, a lesson uses the paper's for a message, and otherwise the glossary's.
    let paperName = MessageNames.kind(text).map { MessageNames.paper.name(of: $0) }
    let typed = SearchableText(text)
    let courseWord = Self.learnersWords.first { $0.value.contains { typed.contains(SearchableText($0)) } }?.key
    let query = SearchQuery(text, synonyms: [paperName, term?.word, courseWord].compactMap { $0 })
    let topic = SearchableText(courseWord ?? "")
    let matches = sections.map { $0.candidates.compactMap { Self.match($0, query, topic: topic) } }
    var rows: [ContentsRow] = []
    for (section, all) in zip(sections, matches) {
      let hasOwnWords = all.contains { $0.fit != .synonym }
      var best = all.filter { $0.fit != .synonym || !hasOwnWords }.sorted { Self.isBetter($0, than: $1) }
      if best.isEmpty { continue }
      if let term, let position = best.firstIndex(where: { $0.row.term == term }) { best.insert(best.remove(at: position), at: 0) }
      rows.append(.heading(section.title, count: best.count))
      rows += best.map { $0.row.quoting(query) }
    }
    return rows
  }

  private static func match(_ candidate: Candidate, _ query: SearchQuery, topic: SearchableText) -> Match? {
    guard let fit = query.fit(of: candidate.text) else { return nil }
    // A synonym is a guess, which only the text of a page is worth, or a title that names the topic.
    if fit == .synonym && candidate.row.page == nil && !candidate.name.contains(topic) { return nil }
    return Match(row: candidate.row, fit: fit, isInName: query.fit(of: candidate.name) == fit)
  }

  private static func isBetter(_ one: Match, than other: Match) -> Bool {
    one.fit == other.fit ? one.isInName && !other.isInName : one.fit < other.fit
  }
}

extension Lesson.Page {
  /// The paragraphs and the questions. Answers and hints are left out, so that a search gives nothing away.
  fileprivate var passages: [String] {
    items.compactMap { item in
      switch item {
      case .paragraph(let paragraph) where paragraph.sets == nil: paragraph.text
      case .question(let question): question.text
      default: nil
      }
    }
  }
}
