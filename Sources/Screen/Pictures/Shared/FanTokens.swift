import ClusterView
import Raft
import TerminalUI

/// The tokens of a fan's messages in flight. They are all that moves on a board between two events.
package struct FanTokens: Sendable {
  struct Track: Sendable {
    let message: MessageView
    /// The cells between the sender's mark and the arrowhead.
    let path: [Point]
  }

  let tracks: [Track]
  /// The screen columns that a label may cover. Nil if the tokens stay on their wires.
  let labelSpan: Range<Int>?

  /// Draws each token as far along its wire as it has come.
  package func draw(at time: UInt64, on canvas: inout PictureCanvas) {
    var takenLines: [Int] = []
    for track in tracks {
      let path = track.path
      let progress = track.message.progress(at: time)
      guard progress > 0, !path.isEmpty else { continue }
      let point = path[min(Int(progress * Double(path.count)), path.count - 1)]
      // Tokens that travel together are one.
      if takenLines.contains(point.y) { continue }
      takenLines.append(point.y)
      let content = track.message.content
      let label = labelSpan.flatMap { Self.label(of: content, widthMax: $0.count, canvas.glyphs) }
      let span = label == nil ? nil : labelSpan
      let end = span?.upperBound ?? path[path.count - 1].x + 1
      let text = label ?? Self.token(of: content, widthMax: end - path[0].x, canvas.glyphs)
      let start = min(path[0].x, end - text.columns)
      let left = min(max(point.x - text.columns / 2, start), end - text.columns)
      let place = Rect(x: left, y: point.y, width: text.columns, height: 1)
      canvas.buffer.write(text, Style(content.isRefusal ? .linkCut : content.role, [.bold, .reverse]), row: 0, in: place)
      canvas.hit(place, .message(track.message.number))
    }
  }

  private static func label(of content: MessageView.Content, widthMax: Int, _ glyphs: GlyphSet) -> String? {
    guard content.kind != .heartbeat, content.kind != .heartbeatResponse else { return nil }
    let word = content.kind == .append && !content.hasEntries && content.index != nil ? "commit" : content.word
    var forms = [" \(word) ", word]
    if content.hasEntries && !content.isRefusal {
      let full = content.kind.isResponse ? " \(word) \(content.value) " : "  \(content.value)  "
      forms = [full, " \(content.value) "] + forms
    }
    return forms.map(glyphs.show).first { $0.columns <= widthMax }
  }

  private static func token(of content: MessageView.Content, widthMax: Int, _ glyphs: GlyphSet) -> String {
    // A reply's answer stands at its sender already.
    let isBare = content.kind == .heartbeat || content.kind.isResponse || content.isForeign
    let forms = isBare ? [] : [glyphs.show(content.word)]
    return forms.first { $0.columns <= widthMax } ?? glyphs.show("•")
  }
}
