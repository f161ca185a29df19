import ClusterView
import ClusterViewBuilder
import Pictures
import Raft
import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

extension WebPageExport {
  /// Exports a lesson with the pages, the pictures and the movements that it has on the stage.
  public static func text(of lesson: LessonPlayback, names: MessageNames = .paper) -> String {
    var encoder = LessonPageEncoder(LessonReader(lesson, chapter: nil, next: nil), names: names)
    let pages = lesson.stops.indices.jsonArray { encoder.page(at: $0, paragraphs: lesson.stops[$0].paragraphTexts(using: names)) }
    let data = encoder.data(pages: pages)
    return WebPage.lesson.text(title: lesson.lesson.title, data: data, withoutScript: plainPages(of: lesson, names: names))
  }

  /// Exports a talk like a lesson, with a page for each slide.
  package static func text(of talk: TalkHandout, names: MessageNames = .paper) -> String {
    var encoder = LessonPageEncoder(talk.reader, names: names)
    let slides = talk.slides
    let pages = slides.indices.jsonArray { position in
      let scenes = talk.scenes(at: position)
      let table = scenes.isEmpty ? slides[position].table : nil
      let paragraphs = slides[position].paragraphs + [table].compactMap { $0 }
      return encoder.page(at: position, paragraphs: paragraphs, exhibit: slides[position].table == nil ? nil : scenes)
    }
    var plain = ""
    for slide in slides {
      plain += element("h2", slide.stop.title) + slide.paragraphs.map { element("p", $0) }.joined()
      if let table = slide.table { plain += element("pre", table) }
    }
    return WebPage.lesson.text(title: talk.reader.title, data: encoder.data(pages: pages), withoutScript: plain)
  }

  private static func element(_ name: String, _ text: String) -> String { "<\(name) dir=\"auto\">\(MarkupText.escaped(text))</\(name)>\n" }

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

/// Turns a lesson's pages, and encodes their scenes.
private struct LessonPageEncoder {
  private typealias Frame = (time: UInt64, pictures: [ScenePicture])

  /// The JSON of the pictures. A frame refers to them by their positions.
  private var parts = TextSeries()
  private var reader: LessonReader
  private var run: Run
  private var history = RecentHistory()

  /// A longer movement leaves out some of its events.
  private static let frameCountMax: Int = 48

  init(_ reader: LessonReader, names: MessageNames) {
    self.reader = reader
    run = reader.recordedRun
    run.messageNames = names
  }

  func data(pages: String) -> String { JSONText.object([("pages", pages), ("parts", JSONText.array(parts.entries))]) }

  /// - Parameter exhibit: What takes the place of the page's pictures.
  mutating func page(at position: Int, paragraphs: [String], exhibit: [ScenePicture]? = nil) -> String {
    _ = reader.navigate(.page(position), in: &run, isAnimated: false)
    let stop = reader.stop
    let frames = exhibit.map { [json(of: (run.cluster.time, $0))] } ?? frames()
    var members = [
      ("title", stop.title.json), ("paragraphs", paragraphs.jsonArray { $0.json }), ("reveals", stop.isReveal ? "true" : "false"),
      ("frames", JSONText.array(frames)),
    ]
    if let question = stop.question {
      let options = question.options.jsonArray { JSONText.array([$0.text.json, $0.isRight ? "true" : "false", $0.explanation.json]) }
      members.append(("question", JSONText.object([("text", question.text.json), ("options", options)])))
    }
    return JSONText.object(members)
  }

  /// The page's movement, as the JSON arrays `[time, pictures]`. The last is the page at rest.
  private mutating func frames() -> [String] {
    let stop = reader.stop
    let atRest = frame()
    guard stop.hasMovement else { return [json(of: atRest)] }
    var frames: [Frame] = []
    let stride = (stop.event - stop.firstEvent) / Self.frameCountMax + 1
    for event in Swift.stride(from: stop.firstEvent, to: stop.event, by: stride) {
      run.seek(to: event)
      let frame = frame()
      // Of the events at one time, only the last can be seen.
      if frames.count > 1 && frames.last?.time == frame.time { frames.removeLast() }
      frames.append(frame)
    }
    return (frames + [atRest]).map { json(of: $0) }
  }

  private mutating func frame() -> Frame {
    let indexes = LogsPane.stageWindow(lastIndex: run.indexLast, highlights: reader.stop.highlights)
    let view = run.clusterView(indexes: indexes, history: history.history(of: run))
    return (run.cluster.time, reader.scenes(of: view, in: run))
  }

  private mutating func json(of frame: Frame) -> String {
    JSONText.array([String(frame.time), frame.pictures.jsonArray { String(parts.add($0.json)) }])
  }
}
