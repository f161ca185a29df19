import TerminalUI
import TextFormats

/// A line of the course's contents.
enum ContentsRow {
  case chapter(Course.Chapter, position: Int)
  case item(Course.Item)

  var item: Course.Item? { if case .item(let item) = self { item } else { nil } }

  static func searchText(of item: Course.Item) -> String {
    "\(item.isExercise ? "exercise" : item.kind.rawValue) \(item.name) \(item.title) \(item.summary)"
  }

  /// The description under the list. It has the name by which commands and links know an item.
  var summary: String {
    guard let item else { return "" }
    return "\(item.name): \(item.summary)"
  }

  func hosted(_ progress: LessonProgress) -> HostedDialog.Row {
    HostedDialog.Row(
      label: label, note: note(progress), summary: item?.summary ?? "", isHeading: item == nil,
      isDone: item.map(progress.hasFinished) ?? false)
  }

  private var label: String {
    switch self {
    case .chapter(let chapter, _): return (chapter.number.map { "\($0)" } ?? " ") + " " + chapter.title
    case .item(let item): return (item.isExercise ? "  Exercise: " : "") + (item.title.isEmpty ? item.name : item.title)
    }
  }

  func line(width: Int, _ progress: LessonProgress, _ glyphs: GlyphSet) -> StyledText {
    let right = StyledText(" " + note(progress), .dim)
    let room = max(width - right.columns, 1)
    return title(width: room, progress, glyphs) + right
  }

  private func title(width: Int, _ progress: LessonProgress, _ glyphs: GlyphSet) -> StyledText {
    func fitted(_ text: String, to columns: Int) -> String {
      glyphs.show(text).padded(toColumns: max(columns, 1), ellipsis: glyphs.ellipsis)
    }
    guard let item else { return StyledText(fitted(label, to: width), .title, .bold) }
    let mark = progress.hasFinished(item) ? glyphs.check : ""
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
    }
  }
}

extension LessonProgress {
  func hasFinished(_ item: Course.Item) -> Bool { item.kind == .lesson && self[item.name]?.isFinished == true }

  /// A count such as `5 of 42 done`.
  func tally(of lessons: [Course.Item]) -> String { "\(lessons.count { hasFinished($0) }) of \(lessons.count) done" }
}
