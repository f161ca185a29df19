import ClusterView
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Draws the last line: the keys of the topmost overlay, or of the main screen.
  func drawFooter(_ context: RenderContext, on canvas: inout Canvas) {
    let help: KeyHintSpec = KeyHintSpec(.help, label: "help")
    if let top = stack.last { return canvas.drawKeyBar(of: top) }
    guard let rect = context.ui.layout?.hints else { return }
    if presenter.isOn {
      presenter.draw(in: rect, on: &canvas, playback.autoplay)
    } else if let letter = input.pendingLetter {
      canvas.drawKeyBar(letter.keyHints, in: rect)
    } else if let footer = context.source.traits.footer {
      canvas.drawKeyBar(footer, last: footer.contains { $0.actions == [.help] } ? nil : help, in: rect)
    } else {
      canvas.drawKeyBar(mainKeyHints(context), last: help, in: rect)
    }
  }

  /// Returns the footer's key hints: the focused pane's keys, then the keys that are useful in the cluster's current state.
  private func mainKeyHints(_ context: RenderContext) -> [KeyHintSpec] {
    if exercise != nil {
      let own: [KeyHintSpec] = focus.pane == .lesson ? [] : self[focus.pane].keyHints + [KeyHintSpec(.nextPane, label: "pane")]
      return own
        + self[.lesson].keyHints.filter { hint in
          focus.pane == .lesson || (hint.actions != [.choose] && !own.contains { $0.actions == hint.actions })
        }
    }
    let view: ClusterView = context.cluster
    let hasFaultyLinks: Bool = view.network != NetworkView()
    var actions: [Action] = [.forward, .back, .propose, view.leader == nil ? .campaign : .killLeader, hasFaultyLinks ? .heal : .partition]
    if view.nodes.contains(where: { $0.role == .crashed }) { actions.append(.restart) }
    actions += [.playPause, .why] + (view.fastTrack == .unsupported || run.settings.isRecorded ? [] : [.race]) + [.command, .nextPane]
    if focus.pane != .logs && focus.pane != .lesson { actions.insert(.nextPane, at: 0) }

    var keyHints: [KeyHintSpec] = self[focus.pane].keyHints
    for action in actions where !keyHints.contains(where: { $0.actions.contains(action) }) {
      guard let binding = keyMap.bindings.first(where: { $0.action == action }) else { continue }
      // Show the arrow key if one is bound, because it is self-explanatory. Don't in ASCII mode, where the arrow's replacement character
      // would be mistaken for a different key.
      let arrow: KeyEvent? = context.ui.glyphs.isASCII ? nil : binding.keys.first { $0 == .left || $0 == .right }
      keyHints.append(arrow.map { KeyHintSpec(fixed: KeyName.text($0), label: binding.hint) } ?? KeyHintSpec(action, label: binding.hint))
    }
    return keyHints
  }
}
