import Explanations
import Exports
import Lessons
import Runs
import TextFormats

extension WebPageExport {
  /// Exports a lesson with the pages, the pictures and the movements that it has on the stage.
  package static func text(of lesson: LessonPlayback, names: MessageNames = .paper) -> String {
    var encoder = LessonPageEncoder(LessonReader(lesson, chapter: nil, next: nil), names: names)
    let pages = lesson.stops.indices.jsonArray { encoder.page(at: $0, paragraphs: lesson.stops[$0].paragraphTexts(using: names)) }
    let data = encoder.data(pages: pages)
    return WebPage.lesson.text(title: lesson.lesson.title, data: data, withoutScript: plainPages(of: lesson, names: names))
  }

  /// Exports a talk like a lesson, with a page for each slide.
  package static func text(of talk: TalkHandout, names: MessageNames = .paper) -> String {
    TalkPageExport(talk, names: names).writeAll().text
  }

  static func element(_ name: String, _ text: String) -> String { "<\(name) dir=\"auto\">\(MarkupText.escaped(text))</\(name)>\n" }

  /// The lesson's text as HTML, for a viewer that runs no script.
  private static func plainPages(of lesson: LessonPlayback, names: MessageNames) -> String {
    var html = ""
    var answer: String?
    for stop in lesson.stops {
      html += element("h2", stop.title)
      if stop.isReveal, let answer { html += element("p", "The answer: \(answer).") }
      for paragraph in stop.paragraphTexts(using: names) { html += element(paragraph.contains(text: "\n") ? "pre" : "p", paragraph) }
      guard let question = stop.question else { continue }
      html += element("p", question.text) + "<ul>\n" + question.options.map { element("li", $0.text) }.joined() + "</ul>\n"
      answer = question.options.first { $0.isRight }?.text
    }
    return html
  }
}

extension LessonStop {
  fileprivate func paragraphTexts(using names: MessageNames) -> [String] {
    paragraphs.map { $0.plainText } + (exercise?.task.summary(using: names) ?? [])
  }
}
