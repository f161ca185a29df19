import Runs

/// A titled page of a lesson, which the stage may show in several parts.
package struct FoundPage: Sendable {
  /// An excerpt starts at a multiple of this many words.
  private static let excerptStep: Int = 4

  package let lesson: Course.Item
  package let title: String
  package let passages: [String]
  /// The passage that fits the search best, and its text from just before the words that do.
  private var passage: String = ""
  package private(set) var excerpt: String = ""

  package init(lesson: Course.Item, title: String, passages: [String]) {
    self.lesson = lesson
    self.title = title
    self.passages = passages
  }

  package func quoting(_ query: SearchQuery) -> FoundPage {
    var page = self
    page.passage = Self.best(of: passages, for: query)
    let words = page.passage.unicodeScalars.split(separator: " ").map { String($0) }
    let fit = query.fit(of: SearchableText(page.passage))
    let start = stride(from: 0, to: words.count, by: Self.excerptStep).first { start in
      query.fit(of: SearchableText(words.dropFirst(start).prefix(2 * Self.excerptStep).joined(separator: " "))) == fit
    }
    page.excerpt = (start ?? 0 > 0 ? "… " : "") + words.dropFirst(start ?? 0).joined(separator: " ")
    return page
  }

  private static func best(of texts: [String], for query: SearchQuery) -> String {
    let fits = texts.map { query.fit(of: SearchableText($0)) }
    guard let best = fits.compactMap({ $0 }).min(), let position = fits.firstIndex(of: best) else { return texts.first ?? "" }
    return texts[position]
  }

  /// What `:lesson` needs to open the part with the passage. Only running the lesson gives the parts their numbers.
  package var address: String {
    guard let parsed = try? Lesson.parse(lesson.text, file: lesson.file, rules: .ofUnmarkedFiles),
      let played = try? LessonPlayback(parsed, file: lesson.file)
    else {
      return lesson.name
    }
    let parts = played.stops.indices.filter { played.stops[$0].title == title }
    let exact = parts.first { position in
      let stop = played.stops[position]
      return stop.question?.text == passage || stop.paragraphs.contains { $0.text == passage }
    }
    return "\(lesson.name) \((exact ?? parts.first ?? 0) + 1)"
  }
}
