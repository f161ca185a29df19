import Raft
import TerminalUI

extension Canvas {

  /// Draws the key hints of a dialog or a race on the last line of the screen.
  mutating func drawLastLine(_ keyHints: [KeyHintSpec]) {
    guard bounds.size.holds(ScreenLayout.sizeForFooter) else { return }
    let help: KeyHintSpec? = keyHints.contains { $0.actions == [.help] } ? KeyHintSpec(.help, label: "help") : nil
    drawKeyBar(keyHints.filter { $0.actions != [.help] }, last: help, in: bounds.row(bounds.height - 1))
  }

  /// Highlights nodes in every picture that has been drawn.
  mutating func mark(_ nodes: [NodeID]) {
    if nodes.isEmpty { return }

    hosted.markedNodes += nodes
    for area in hits {
      guard case .node(let node) = area.target, nodes.contains(node) else { continue }
      buffer.restyle(area.rect) {
        $0 = Style(.prompt, [.bold, .reverse])
      }
    }
  }
}
