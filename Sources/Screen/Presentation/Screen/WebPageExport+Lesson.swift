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
    var encoder = LessonPageEncoder(lesson, names: names)
    let pages = lesson.stops.indices.jsonArray { encoder.page(at: $0) }
    return WebPage.lesson.text(
      title: lesson.lesson.title, data: JSONText.object([("pages", pages), ("parts", JSONText.array(encoder.parts))]))
  }
}

/// Turns a lesson's pages, and encodes their scenes.
private struct LessonPageEncoder {
  /// The JSON of each distinct picture. A frame refers to its pictures by their positions.
  private(set) var parts: [String] = []
  private var positions: [[UInt8]: Int] = [:]
  private let names: MessageNames
  private var reader: LessonReader
  private var run: Run
  private var history = RecentHistory()

  /// A longer movement leaves out some of its events.
  private static let frameCountMax: Int = 48

  init(_ lesson: LessonPlayback, names: MessageNames) {
    self.names = names
    reader = LessonReader(lesson, chapter: nil, next: nil)
    run = lesson.run
    run.messageNames = names
  }

  mutating func page(at position: Int) -> String {
    _ = reader.navigate(.page(position), in: &run, isAnimated: false)
    let stop = reader.stop
    let paragraphs = stop.paragraphs.map { $0.plainText } + (stop.exercise?.task.summary(using: names) ?? [])
    var members = [
      ("title", stop.title.json), ("paragraphs", paragraphs.jsonArray { $0.json }), ("reveals", stop.isReveal ? "true" : "false"),
      ("frames", JSONText.array(frames())),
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
    guard stop.hasMovement else { return [atRest.json] }
    var frames: [(time: UInt64, json: String)] = []
    let stride = (stop.event - stop.firstEvent) / Self.frameCountMax + 1
    for event in Swift.stride(from: stop.firstEvent, to: stop.event, by: stride) {
      run.seek(to: event)
      let frame = frame()
      // Of the events at one time, only the last can be seen.
      if frames.count > 1 && frames.last?.time == frame.time { frames.removeLast() }
      frames.append(frame)
    }
    return frames.map { $0.json } + [atRest.json]
  }

  private mutating func frame() -> (time: UInt64, json: String) {
    let indexes = LogsPane.stageWindow(lastIndex: run.indexLast, highlights: reader.stop.highlights)
    let view = run.clusterView(indexes: indexes, history: history.history(of: run))
    let time = run.cluster.time
    let pictures = reader.scenes(of: view, in: run).map { $0.json }
    return (time, JSONText.array([String(time), pictures.jsonArray { String(position(of: $0)) }]))
  }

  private mutating func position(of part: String) -> Int {
    if let known = positions[Array(part.utf8)] { return known }
    positions[Array(part.utf8)] = parts.count
    parts.append(part)
    return parts.count - 1
  }
}
