import Exports
import Lessons
import Runs
import TextFormats

/// Exports a talk like a lesson, with a page for each slide.
struct TalkPageExport: StepwiseExport {
  static let stepsPerPiece: Int = 4

  private var talk: TalkHandout
  private var pages: HandoutPages

  init(_ talk: TalkHandout, names: MessageNames) {
    self.talk = talk
    pages = HandoutPages(talk.reader, names: names, hasNotes: false)
  }

  var stepCount: Int { talk.stops.count }

  mutating func writeStep() { pages.addSlide(of: &talk, at: pages.count) }

  func finish() -> ExportedText { ExportedText(pages.text(title: talk.reader.title)) }
}
