import TerminalUI

/// Shows a directive of an etcd/raft transcript, the cluster after it, and its expected and actual output.
struct TranscriptPane: PaneContent {
  static let keyHints: [KeyHintSpec] = [
    KeyHintSpec(.choose, label: "next", help: "Go to the next directive.", place: .help), KeyHintSpec.rows("scroll").listedInKeyTable,
  ]
  private static let pageLines: Int = 10

  /// The first visible line of output. If nil, the pane picks a position that shows the first difference.
  private var firstLine: Int?
  /// The directive that `firstLine` belongs to.
  private var event: Int = 0

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    follow(context)
    let count = press.count ?? 1
    switch press.action {
    case .choose: return [.seek(context.cursor + count)]
    case nil where press.key == .backspace: return [.seek(context.cursor - count)]
    case .rowDown: scroll(by: count)
    case .rowUp: scroll(by: -count)
    case .newerIndexes: scroll(by: Self.pageLines)
    case .olderIndexes: scroll(by: -Self.pageLines)
    default: return nil
    }
    return []
  }

  /// Keeps the scroll position within the output.
  mutating func fit(in rect: Rect, _ context: RenderContext) {
    follow(context)
    guard let step = context.source.transcript?.step, let layout = TranscriptFrame.Layout(step, in: rect) else { return }
    firstLine = TranscriptOutputs(step, in: layout.outputs).firstLine(near: firstLine)
  }

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    guard let transcript = context.source.transcript else { return }
    var frame = TranscriptFrame(canvas: canvas, firstLine: firstLine ?? 0, transcript: transcript)
    frame.draw(in: rect)
    canvas = frame.canvas
  }

  private mutating func follow(_ context: RenderContext) {
    if event != context.cursor {
      event = context.cursor
      firstLine = nil
    }
  }

  /// The position is clamped to the end of the output when the next frame is laid out.
  private mutating func scroll(by lines: Int) { firstLine = max((firstLine ?? 0) + lines, 0) }
}
