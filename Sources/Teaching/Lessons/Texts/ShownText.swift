import Explanations
import Raft
import Runs
import Simulation

/// A user-visible text and its source, for reviewing the program's wording.
package struct ShownText: Hashable, Sendable {
  /// The source, such as `key l`, `glossary: quorum` or `the-fast-track.lesson:12`.
  package var place: String
  package var text: String
  /// The values proposed in the run that the text describes. The readability check requires the text to quote them.
  package var values: Set<String>
  /// Whether the text is a line of the event log rather than a full sentence.
  package var isNote: Bool

  package init(_ place: String, _ text: String, values: Set<String> = [], isNote: Bool = false) {
    self.place = place
    self.text = text
    self.values = values
    self.isNote = isNote
  }

  /// The readability problems that ``PlainEnglish`` finds in the text.
  package var problems: [String] { PlainEnglish.problems(in: text, values: values, isNote: isNote) }
}

extension ShownText {
  /// Every sentence, question and answer of a lesson.
  ///
  /// - Throws: ``ScenarioFailure`` if the lesson fails its checks. The lesson has to be run to collect the values that it proposes.
  package static func all(in lesson: Lesson, file: String) throws(ScenarioFailure) -> [ShownText] {
    var run = try LessonPlayback(lesson, file: file).run
    run.seek(to: run.eventCount)
    let values = Set(run.cluster.requests.map { $0.value.tag }.filter { !$0.contains("=") })
    let title = [ShownText("\(file): title", lesson.title), ShownText("\(file): teaches", lesson.teaches)]
    return title
      + lesson.pages.flatMap { page in
        page.items.flatMap { item -> [ShownText] in
          switch item {
          case .paragraph(let paragraph):
            let place = "\(file):\(paragraph.spans.first?.line ?? page.line)"
            return paragraph.sets == nil ? [ShownText(place, paragraph.text, values: values)] : []
          case .question(let question): return [ShownText("\(file):\(question.line)", question.text, values: values)]
          case .step, .cue, .task: return []
          }
        }
      }
  }

  /// Returns the comments in a scenario file. Adjacent comment lines are joined into one text.
  package static func comments(ofScenario text: String, file: String) -> [ShownText] {
    var texts: [ShownText] = []
    var isOpen = false
    for (number, line) in text.split(omittingEmptySubsequences: false, whereSeparator: { $0.isNewline }).enumerated() {
      guard line.hasPrefix("#") else {
        isOpen = false
        continue
      }
      let words = line.drop { $0 == "#" || $0 == " " }
      if isOpen { texts[texts.count - 1].text += " " + words } else { texts.append(ShownText("\(file):\(number + 1)", String(words))) }
      isOpen = true
    }
    return texts.filter { !$0.text.isEmpty }
  }

  /// Every definition in the glossary.
  package static let glossary = Glossary.entries.map { ShownText("glossary: \($0.word)", $0.text) }
}
