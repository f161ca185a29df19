import Explanations
import Lessons
import TerminalUI
import TextFormats

/// A line of the course's contents, or of the results of a search.
enum ContentsRow: Sendable {
  case chapter(Course.Chapter, position: Int)
  case item(Course.Item)
  /// The heading of the user's earlier work.
  case earlierWork(count: Int)
  case earlier(EarlierPlace)
  /// The title of a group of results.
  case heading(String, count: Int)
  case page(FoundPage)
  case term(Glossary.Entry)

  var item: Course.Item? { if case .item(let item) = self { item } else { nil } }
  var page: FoundPage? { if case .page(let page) = self { page } else { nil } }
  var term: Glossary.Entry? { if case .term(let entry) = self { entry } else { nil } }

  var isHeading: Bool {
    switch self {
    case .chapter, .earlierWork, .heading: true
    case .item, .earlier, .page, .term: false
    }
  }

  /// What choosing the row does, once its list has closed.
  var screenActions: [ScreenAction] {
    switch self {
    case .item(let item): [.openPlace(item.kind == .lesson ? .lesson(item.name) : .scenario(item.name))]
    case .page(let page): [.openPlace(.lesson(page.address))]
    case .term(let entry): [.line("explain \(entry.word)")]
    case .earlier(let place): [.ask(.open(path: place.path))]
    case .chapter, .earlierWork, .heading: []
    }
  }

  /// The row with the part of its text that fits a search.
  func quoting(_ query: SearchQuery) -> ContentsRow { page.map { .page($0.quoting(query)) } ?? self }

  /// The description under the list. It has the name by which commands and links know an item.
  var summary: String { item.map { "\($0.name): \(description)" } ?? description }

  private var description: String {
    switch self {
    case .chapter, .earlierWork, .heading: ""
    case .earlier(let place): place.path
    case .item(let item): item.summary
    case .page(let page): page.excerpt
    case .term(let entry): entry.text
    }
  }

  private var label: String {
    switch self {
    case .chapter(let chapter, _): (chapter.number.map { "\($0)" } ?? " ") + " " + chapter.title
    case .item(let item): (item.isExercise ? "  Exercise: " : "") + (item.title.isEmpty ? item.name : item.title)
    case .earlierWork: "  Your earlier work"
    case .earlier(let place): place.label
    case .heading(let title, _): title
    case .page(let page): page.title
    case .term(let entry): entry.word
    }
  }

  func line(width: Int, _ progress: LessonProgress, _ glyphs: GlyphSet) -> DialogLine {
    let note = note(progress)
    let right = StyledText(" " + note, .dim)
    var line = DialogLine.row(title(width: max(width - right.columns, 1), progress, glyphs) + right)
    let isDone = item.map(progress.hasFinished) ?? false
    line.entry = HostedDialog.Entry(label: label, note: note, summary: description, isHeading: isHeading, isDone: isDone)
    return line
  }

  private func title(width: Int, _ progress: LessonProgress, _ glyphs: GlyphSet) -> StyledText {
    func fitted(_ text: String, to columns: Int) -> String {
      glyphs.show(text).padded(toColumns: max(columns, 1), ellipsis: glyphs.ellipsis)
    }
    if isHeading { return StyledText(fitted(label, to: width), .title, .bold) }
    let mark = item.map(progress.hasFinished) == true ? glyphs.check : ""
    let margin = StyledText("  " + mark.padded(toColumns: glyphs.check.columns + 1), .success, .bold)
    return margin + StyledText(fitted(label, to: width - margin.columns), .text)
  }

  private func note(_ progress: LessonProgress) -> String {
    switch self {
    case .chapter(let chapter, _):
      let lessons = chapter.items.filter { $0.kind == .lesson }
      return lessons.isEmpty ? "\(chapter.items.count)" : progress.tally(of: lessons)
    case .item(let item):
      guard item.kind == .lesson, let mark = progress[item.name], !mark.isFinished else { return item.effort }
      return "\(mark.stop)/\(mark.count)  \(item.effort)"
    case .earlier(let place): return place.age
    case .earlierWork(let count), .heading(_, let count): return "\(count)"
    case .page(let page): return page.lesson.name
    case .term: return ""
    }
  }
}

extension LessonProgress {
  func hasFinished(_ item: Course.Item) -> Bool { item.kind == .lesson && self[item.name]?.isFinished == true }

  /// A count such as `5 of 42 done`.
  func tally(of lessons: [Course.Item]) -> String { "\(lessons.count { hasFinished($0) }) of \(lessons.count) done" }
}
