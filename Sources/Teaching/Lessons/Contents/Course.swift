import Runs
import TextFormats

/// The lessons and scenarios that can be opened by name: the user's own, followed by the built-in ones.
package struct Course: Sendable {
  package struct Item: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
      case lesson, scenario
    }

    package let kind: Kind
    package let name: String
    /// The name to use in errors.
    package let file: String
    package let text: String
    package let title: String
    /// Whether it is a lesson that sets a task.
    package let isExercise: Bool
    /// A one-line description.
    package let summary: String
    /// A lesson's reading time, or a built-in exercise's difficulty.
    package fileprivate(set) var effort: String = ""
    /// A lesson's pages, for searching.
    package private(set) var pages: [Lesson.Page] = []

    package init(_ lesson: Lesson, name: String, file: String, text: String) {
      kind = .lesson
      self.name = name
      self.file = file
      self.text = text
      title = lesson.title
      summary = lesson.teaches.isEmpty ? lesson.title : lesson.teaches
      isExercise = lesson.pages.contains { $0.items.contains { if case .task = $0 { true } else { false } } }
      effort = lesson.readingTime
      pages = lesson.pages
    }

    package init(scenarioTitled title: String, name: String, file: String, text: String) {
      kind = .scenario
      self.name = name
      self.file = file
      self.text = text
      self.title = title
      summary = title
      isExercise = false
    }
  }

  /// A part of the contents.
  package struct Chapter: Sendable {
    /// Nil for the user's own items and for the scenarios.
    package var number: Int?
    package var title: String
    package var items: [Item]
  }

  private static let builtInChapters: [Chapter] = CourseChapter.all.enumerated().map { position, chapter in
    Chapter(number: position, title: chapter.title, items: chapter.lessons.compactMap { item(for: $0) })
  }

  private static func item(for builtIn: BuiltInLesson) -> Item? {
    guard let lesson = try? builtIn.lesson() else { return nil }
    var item = Item(lesson, name: builtIn.name, file: builtIn.name, text: builtIn.text)
    if let effort = builtIn.statedEffort { item.effort = effort }
    return item
  }

  package static let builtInLessons: [Item] = builtInChapters.flatMap { $0.items }
  static let builtInScenarios: [Item] = BuiltInScenario.all.map {
    Item(scenarioTitled: $0.title, name: $0.name, file: $0.name, text: $0.text)
  }

  /// The user's own lessons and scenarios. Each hides a built-in one of the same kind and name.
  package private(set) var own: [Item] = []

  package init() {}

  /// Adds an item at the end of the user's own, or replaces the one with the same kind and name.
  package mutating func add(_ item: Item) {
    if let position: Int = own.firstIndex(where: { $0.kind == item.kind && $0.name == item.name }) {
      own[position] = item
    } else {
      own.append(item)
    }
  }

  /// The contents: the user's own items, the built-in chapters and the built-in scenarios.
  package var chapters: [Chapter] {
    var builtIn = Self.builtInChapters + [Chapter(title: "Scenarios", items: Self.builtInScenarios)]
    for position in builtIn.indices { builtIn[position].items.removeAll { hides($0) } }
    return ([Chapter(title: "Your course", items: own)] + builtIn).filter { !$0.items.isEmpty }
  }

  /// The title of a built-in lesson's chapter.
  package func chapterTitle(of item: Item) -> String? { Self.builtInChapters.first { $0.items.contains(item) }?.title }

  private func hides(_ builtIn: Item) -> Bool { own.contains { $0.kind == builtIn.kind && $0.name == builtIn.name } }

  /// All items of one kind, in the order of the contents.
  package func items(_ kind: Item.Kind) -> [Item] {
    own.filter { $0.kind == kind } + (kind == .lesson ? Self.builtInLessons : Self.builtInScenarios).filter { !hides($0) }
  }

  package func item(_ kind: Item.Kind, named name: String) -> Item? { items(kind).first { $0.name == name } }

  /// Splits `NAME PAGE` or `NAME/PAGE`. The name of the user's own lesson may itself contain a space.
  package func lessonAndPage(in text: String) -> (name: String, page: String?) {
    let scalars: [Unicode.Scalar] = Array(text.unicodeScalars)
    let splits: [(name: String, page: String?)] = scalars.indices.filter { scalars[$0] == " " || scalars[$0] == "/" }.prefix(16).map {
      (SourceText.string(scalars[..<$0]), SourceText.trimmed(scalars[($0 + 1)...]))
    }
    let names: [String] = items(.lesson).map { $0.name }
    return ([(text, nil)] + splits).first { Keyword.match($0.name, in: names) != nil } ?? (text, nil)
  }

  /// The lesson or exercise after `lesson` in the contents. The user's own lessons don't lead on to the built-in ones.
  package func lesson(after lesson: Item) -> Item? {
    let isOwn = own.contains(lesson)
    let series: [Item] = isOwn ? own.filter { $0.kind == .lesson } : Self.builtInLessons
    // The tour is a preview, so no lesson leads to it.
    return series.drop { $0 != lesson }.dropFirst().first { isOwn || $0.name != "tour" }
  }
}
