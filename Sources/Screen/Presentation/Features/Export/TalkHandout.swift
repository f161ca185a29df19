import ClusterView
import Lessons
import Narration
import Pictures
import Races
import Raft
import Runs
import TerminalUI

/// The slides of a talk, for reading without the program.
package struct TalkHandout: Sendable {
  /// A slide, and what its headline or its exhibit adds to the caption.
  struct Slide {
    let stop: LessonStop
    var sentence: String?
    /// The exhibit, as the terminal draws it.
    var table: String?
    /// The exhibit, as far as the web page's painter can draw it.
    var scenes: [ScenePicture] = []

    var paragraphs: [String] { stop.paragraphs.map { $0.text } + [sentence].compactMap { $0 } }
  }

  private var screen: ClusterScreen
  let reader: LessonReader
  private var backgroundRace = BackgroundRace()

  /// Returns nil unless the screen presents a talk.
  package init?(_ screen: ClusterScreen) {
    guard let talk = screen.talk, !talk.isSuspended else { return nil }
    self.screen = screen
    reader = talk.reader
  }

  package var stops: [LessonStop] { reader.stops }

  /// The captions, with what happens on each slide. A talk about a rule ends with its repetition.
  package var text: String {
    guard case .off? = screen.talk?.rulePart else { return slidesText }
    var repetition = screen
    repetition.repeatWithRuleOn()
    return slidesText + (TalkHandout(repetition).map { "\n" + $0.slidesText } ?? "")
  }

  private var slidesText: String {
    var handout = self
    let pages = stops.indices.map { position in
      let slide = handout.slide(at: position)
      let heading = "\(slide.stop.pageNumber). \(slide.stop.title)"
      return ([heading] + slide.paragraphs + [slide.table].compactMap { $0 }).joined(separator: "\n")
    }
    return pages.joined(separator: "\n\n") + "\n"
  }

  mutating func slide(at position: Int) -> Slide {
    let stop = stops[position]
    guard let exhibit = stop.exhibit else { return Slide(stop: stop, sentence: stop.news?.lead.sentence) }
    screen.show(stop: position)
    guard let run = screen.session.run else { return Slide(stop: stop) }
    backgroundRace.finish(run)
    var context = screen.context()
    context.backgroundRace = backgroundRace
    let picture = ExhibitPicture(exhibit, of: run, context)
    let sentence = picture.banner.map { $0.text + (exhibit.isRace ? ". " : " ") + picture.detail }
    let rows = picture.canvas(asScene: false, context).buffer.picture().split(separator: "\n")
    return Slide(stop: stop, sentence: sentence, table: rows.joined(separator: "\n"), scenes: picture.scenes(context))
  }

}
