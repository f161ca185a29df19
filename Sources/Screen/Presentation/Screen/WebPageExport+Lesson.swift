import Pictures
import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI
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

/// Turns a lesson's pages on a stage, and encodes what that shows.
private struct LessonPageEncoder {
  /// The JSON of each distinct picture. A frame refers to its pictures by their positions.
  private(set) var parts: [String] = []
  private var positions: [[UInt8]: Int] = [:]
  private let stops: [LessonStop]
  private var screen: ClusterScreen

  /// Any size will do that has room for a stage, because the painter makes its own layout.
  private static let size = Size(width: 120, height: 40)
  /// A longer movement leaves out some of its events.
  private static let frameCountMax: Int = 48

  init(_ lesson: LessonPlayback, names: MessageNames) {
    stops = lesson.stops
    screen = ClusterScreen(lesson: lesson, themeName: "", themeNames: [], isMouseOn: false, keyMap: .standard)
    screen.isHosted = true
    if names != screen.names { screen.use(names) }
  }

  mutating func page(at position: Int) -> String {
    let stop = stops[position]
    let paragraphs = stop.paragraphs.map { $0.plainText } + (stop.exercise?.task.summary(using: screen.names) ?? [])
    var members = [
      ("title", stop.title.json), ("paragraphs", paragraphs.jsonArray { $0.json }), ("reveals", stop.isReveal ? "true" : "false"),
      ("frames", JSONText.array(frames(at: position))),
    ]
    if let question = stop.question {
      let options = question.options.jsonArray { JSONText.array([$0.text.json, $0.isRight ? "true" : "false", $0.explanation.json]) }
      members.append(("question", JSONText.object([("text", question.text.json), ("options", options)])))
    }
    return JSONText.object(members)
  }

  /// The page's movement, as the JSON arrays `[time, pictures]`. The last is the page at rest.
  private mutating func frames(at position: Int) -> [String] {
    let stop = stops[position]
    screen.show(stop: position)
    let atRest = frame()
    guard stop.hasMovement else { return [atRest.json] }
    var frames: [(time: UInt64, json: String)] = []
    let stride = (stop.event - stop.firstEvent) / Self.frameCountMax + 1
    for event in Swift.stride(from: stop.firstEvent, to: stop.event, by: stride) {
      screen.go(to: Bookmark(branch: 0, event: event))
      let frame = frame()
      // Of the events at one time, only the last can be seen.
      if frames.count > 1 && frames.last?.time == frame.time { frames.removeLast() }
      frames.append(frame)
    }
    return frames.map { $0.json } + [atRest.json]
  }

  private mutating func frame() -> (time: UInt64, json: String) {
    _ = screen.frame(size: Self.size, glyphs: .unicode)
    let time = screen.simulatedRun?.cluster.time ?? 0
    let pictures = screen.hostedParts.pictures.map { $0.picture.json }
    return (time, JSONText.array([String(time), pictures.jsonArray { String(position(of: $0)) }]))
  }

  private mutating func position(of part: String) -> Int {
    if let known = positions[Array(part.utf8)] { return known }
    positions[Array(part.utf8)] = parts.count
    parts.append(part)
    return parts.count - 1
  }
}
