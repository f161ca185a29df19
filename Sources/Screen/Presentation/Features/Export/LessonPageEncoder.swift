import ClusterView
import ClusterViewBuilder
import Explanations
import Exports
import Lessons
import Narration
import Pictures
import Races
import Raft
import Runs
import Simulation
import TextFormats

/// Turns a lesson's pages, and encodes their scenes.
struct LessonPageEncoder {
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

  /// Goes on with the pages of another lesson or talk, which share the pictures so far.
  mutating func begin(_ next: LessonReader) {
    let parts = parts
    self = LessonPageEncoder(next, names: run.messageNames)
    self.parts = parts
  }

  func data(pages: String) -> String { JSONText.object([("pages", pages), ("parts", JSONText.array(parts.entries))]) }

  /// - Parameter exhibit: What takes the place of the page's pictures.
  mutating func page(at position: Int, paragraphs: [String], exhibit: [ScenePicture]? = nil, note: String = "") -> String {
    _ = reader.navigate(.page(position), in: &run, isAnimated: false)
    let stop = reader.stop
    let scenes = exhibit ?? stop.exhibit.flatMap { Self.scenes(of: $0, in: run) }
    let frames = scenes.map { [json(of: (run.cluster.time, $0))] } ?? frames()
    var members = [
      ("title", stop.title.json), ("paragraphs", paragraphs.jsonArray { $0.json }), ("reveals", stop.isReveal ? "true" : "false"),
      ("frames", JSONText.array(frames)),
    ]
    if !note.isEmpty { members.append(("note", note.json)) }
    if let question = stop.question {
      let options = question.options.jsonArray { JSONText.array([$0.text.json, $0.isRight ? "true" : "false", $0.explanation.json]) }
      members.append(("question", JSONText.object([("text", question.text.json), ("options", options)])))
    }
    return JSONText.object(members)
  }

  /// Nil if the painter cannot draw the exhibit, so that the page keeps its pictures.
  static func scenes(of exhibit: Exhibit, in run: Run) -> [ScenePicture]? {
    var context = ClusterScreen(run: run).context()
    context.backgroundRace.finish(run)
    let scenes = ExhibitPicture(exhibit, of: run, context).scenes(context)
    return scenes.isEmpty ? nil : scenes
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
    let view = run.clusterView(indexes: indexes, history: history.history(of: run), pictures: .tokens)
    return (run.cluster.time, reader.scenes(of: view, in: run))
  }

  private mutating func json(of frame: Frame) -> String {
    JSONText.array([String(frame.time), frame.pictures.jsonArray { String(parts.add($0.json)) }])
  }
}
