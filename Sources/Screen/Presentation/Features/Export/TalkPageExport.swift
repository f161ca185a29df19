import Exports
import Lessons
import Runs
import TextFormats

/// Exports a talk like a lesson, with a page for each slide.
struct TalkPageExport: StepwiseExport {
  static let stepsPerPiece: Int = 4

  private var talk: TalkHandout
  private var encoder: LessonPageEncoder
  private var pages: [String] = []
  /// The HTML for a viewer that runs no script.
  private var plain: String = ""

  init(_ talk: TalkHandout, names: MessageNames) {
    self.talk = talk
    encoder = LessonPageEncoder(talk.reader, names: names)
  }

  var stepCount: Int { talk.stops.count }

  mutating func writeStep() {
    let position = pages.count
    let slide = talk.slide(at: position)
    var paragraphs = slide.paragraphs
    plain += WebPageExport.element("h2", slide.stop.title) + paragraphs.map { WebPageExport.element("p", $0) }.joined()
    if let table = slide.table {
      plain += WebPageExport.element("pre", table)
      if slide.scenes.isEmpty { paragraphs.append(table) }
    }
    pages.append(encoder.page(at: position, paragraphs: paragraphs, exhibit: slide.table == nil ? nil : slide.scenes))
  }

  func finish() -> ExportedText {
    ExportedText(WebPage.lesson.text(title: talk.reader.title, data: encoder.data(pages: JSONText.array(pages)), withoutScript: plain))
  }
}
