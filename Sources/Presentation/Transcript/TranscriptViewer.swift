import TerminalUI

/// Steps through the directives of an etcd/raft test transcript. It works like a ``Component``, but doesn't need a `Run`.
struct TranscriptViewer: Sendable {
  static let keyHints = [
    KeyHintSpec(.forward, label: "next"), KeyHintSpec(.back, label: "back"), KeyHintSpec(.start, .end, label: "start, end"),
    KeyHintSpec(.searchNext, .searchPrevious, label: "differences"), KeyHintSpec.rows("scroll"), KeyHintSpec(.help, label: "help"),
    KeyHintSpec(.leave, label: "quit"), KeyHintSpec(.quit, label: "quit", place: .help),
    KeyHintSpec(.nextMilestone, .previousMilestone, label: "differences", place: .help),
    KeyHintSpec(.playPause, .choose, label: "next", place: .help), KeyHintSpec(.pageDown, .pageUp, label: "scroll", place: .help),
  ]

  let name: String
  let steps: [TranscriptStep]
  var cursor = 0
  /// The first visible line of output. If nil, the viewer picks a position that shows the first difference.
  var firstLine: Int?
  var notice = ""

  /// Handles a key press.
  ///
  /// - Returns: Whether the key was handled.
  mutating func handle(_ press: KeyPress) -> Bool {
    let repeats = press.count
    switch press.action {
    case .forward, .playPause, .choose: go(to: cursor + (repeats ?? 1))
    case .back: go(to: cursor - (repeats ?? 1))
    case .start: go(to: repeats.map { $0 - 1 } ?? 0)
    case .end: go(to: repeats.map { $0 - 1 } ?? steps.count - 1)
    case .nextMilestone, .searchNext: goToDifference(after: true)
    case .previousMilestone, .searchPrevious: goToDifference(after: false)
    case .rowDown: scroll(by: repeats ?? 1)
    case .rowUp: scroll(by: -(repeats ?? 1))
    case .pageDown: scroll(by: 10)
    case .pageUp: scroll(by: -10)
    case nil where press.key == .backspace: go(to: cursor - (repeats ?? 1))
    default: return false
    }
    return true
  }

  /// Draws the current directive, the resulting cluster state, and the expected and actual output.
  mutating func draw(in rect: Rect, on canvas: inout Canvas) {
    var frame = TranscriptFrame(canvas: canvas, viewer: self)
    frame.draw(in: rect)
    (canvas, firstLine) = (frame.canvas, frame.firstLine)
  }

  /// Scrolls the output. The position is clamped to the end of the output when the next frame is drawn.
  mutating func scroll(by lines: Int) { firstLine = max((firstLine ?? 0) + lines, 0) }

  private mutating func go(to step: Int) {
    cursor = min(max(step, 0), max(steps.count - 1, 0))
    firstLine = nil
    notice = ""
  }

  private mutating func goToDifference(after: Bool) {
    let all = steps.indices.filter { !steps[$0].passed }
    guard let step = after ? all.first(where: { $0 > cursor }) : all.last(where: { $0 < cursor }) else {
      notice = all.isEmpty ? "All directives match." : "No \(after ? "later" : "earlier") directive differs."
      return
    }
    go(to: step)
  }
}
