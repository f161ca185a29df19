import ClusterView
import Narration
import Runs

extension Run {
  /// The slides of the current branch's captions. Each plays from the caption before it, and rests on its own event.
  ///
  /// - Parameter cues: Those of the run's scenario. Each `show` line adds a slide under the caption above it.
  package func captionedSlides(cues: [ScenarioScript.Cue]) -> [LessonStop] {
    var run = self
    var slides: [LessonStop] = []
    var exhibits = cues.filter { $0.isExhibit && $0.event <= eventCountFromMain }[...]
    let captions = branchCaptions.filter { !$0.caption.text.isEmpty }
    for (position, entry) in captions.enumerated() {
      run.seek(to: entry.event)
      let start = slides.last?.event ?? Waves(around: run, looksAhead: false).end(before: entry.event)
      let caption = ScenarioScript.Caption(heading: entry.caption.text)
      var slide = LessonStop(caption: caption, number: slides.count + 1, movement: min(start, entry.event)...entry.event)
      slide.news = run.news(since: slide.firstEvent)
      slide.namedIndexes = slide.indexesNamed(in: run)
      slides.append(slide)
      let nextEvent = position + 1 < captions.count ? captions[position + 1].event : .max
      while let cue = exhibits.first, cue.event < nextEvent, case .show(let exhibit) = cue.kind {
        let event = max(cue.event, entry.event)
        var shown = LessonStop(caption: caption, number: slides.count + 1, movement: event...event)
        shown.exhibit = exhibit
        slides.append(shown)
        exhibits.removeFirst()
      }
    }
    for position in slides.indices { slides[position].pageCount = slides.count }
    return slides
  }

  /// Gives each note of the current branch to the slide that plays its event.
  package func addNotes(to slides: inout [LessonStop]) {
    for (event, caption) in branchCaptions where !caption.note.isEmpty && !slides.isEmpty {
      let position = slides.firstIndex { $0.event >= event } ?? slides.count - 1
      slides[position].note += (slides[position].note.isEmpty ? "" : " ") + caption.note
    }
  }
}
