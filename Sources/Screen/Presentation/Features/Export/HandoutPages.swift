import Exports
import Lessons
import Runs
import TextFormats

/// Collects the pages of lessons and the slides of talks for one web page.
struct HandoutPages {
  private let names: MessageNames
  private let hasNotes: Bool
  private var encoder: LessonPageEncoder
  private var pages: [String] = []
  /// The HTML for a viewer that runs no script.
  private var plain: String = ""

  init(_ first: LessonReader, names: MessageNames, hasNotes: Bool) {
    self.names = names
    self.hasNotes = hasNotes
    encoder = LessonPageEncoder(first, names: names)
  }

  var count: Int { pages.count }

  func text(title: String) -> String {
    WebPage.lesson.text(title: title, data: encoder.data(pages: JSONText.array(pages)), withoutScript: plain)
  }

  mutating func add(_ talk: TalkHandout) {
    var talk = talk
    encoder.begin(talk.reader)
    for position in talk.stops.indices { addSlide(of: &talk, at: position) }
  }

  mutating func addSlide(of talk: inout TalkHandout, at position: Int) {
    let slide = talk.slide(at: position)
    var paragraphs = slide.paragraphs
    plain += Self.element("h2", slide.stop.title) + paragraphs.map { Self.element("p", $0) }.joined()
    if let table = slide.table {
      plain += Self.element("pre", table)
      if slide.scenes.isEmpty { paragraphs.append(table) }
    }
    let note = hasNotes ? slide.stop.note : ""
    if !note.isEmpty { plain += Self.element("p", "Note: " + note) }
    pages.append(encoder.page(at: position, paragraphs: paragraphs, exhibit: slide.table == nil ? nil : slide.scenes, note: note))
  }

  mutating func add(lesson: LessonReader) {
    encoder.begin(lesson)
    var answer: String?
    for (position, stop) in lesson.stops.enumerated() {
      let paragraphs = stop.paragraphs.map { $0.plainText } + (stop.exercise?.task.summary(using: names) ?? [])
      pages.append(encoder.page(at: position, paragraphs: paragraphs))
      plain += Self.element("h2", stop.title)
      if stop.isReveal, let answer { plain += Self.element("p", "The answer: \(answer).") }
      for paragraph in paragraphs { plain += Self.element(paragraph.contains(text: "\n") ? "pre" : "p", paragraph) }
      guard let question = stop.question else { continue }
      plain += Self.element("p", question.text) + "<ul>\n" + question.options.map { Self.element("li", $0.text) }.joined() + "</ul>\n"
      answer = question.options.first { $0.isRight }?.text
    }
  }

  private static func element(_ name: String, _ text: String) -> String {
    "<\(name) dir=\"auto\">\(MarkupText.escaped(text))</\(name)>\n"
  }
}
