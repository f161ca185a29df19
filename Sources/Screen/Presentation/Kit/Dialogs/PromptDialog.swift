import Raft
import TerminalUI

/// The controller of a dialog that takes an answer on the notice line.
protocol PromptDialog: Dialog {
  /// Passes a key to the prompt's editor.
  mutating func edit(_ press: KeyPress)
  func accepts(_ press: KeyPress) -> Bool
  /// What the answer does, once the prompt has closed.
  func submit(_ context: RenderContext) -> [ScreenAction]
}

extension PromptDialog {
  var isTyping: Bool { true }

  /// A prompt has nothing to select or scroll.
  var cursor: ListCursor {
    get { ListCursor() }
    set {}
  }

  func accepts(_ press: KeyPress) -> Bool { true }

  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if press.key == .escape { return [.close] }
    if press.key == .enter { return [.close] + submit(context) }
    guard accepts(press) else { return nil }
    edit(press)
    return []
  }
}

/// A prompt for nodes, which the user types or clicks.
protocol NodePrompt: PromptDialog {
  var editor: NodeEditor { get set }
  func line(_ context: RenderContext) -> DialogLine
}

extension NodePrompt {
  var shape: DialogShape { .prompt(width: .max) }
  var isTextField: Bool { false }

  mutating func edit(_ press: KeyPress) { editor.handle(press) }

  func accepts(_ press: KeyPress) -> Bool {
    if let digit = press.digit { return editor.nodes.contains(NodeID(digit)) }
    return press.key == editor.separator || press.key == .backspace || press.key == .character(" ")
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .node(let node) = target { editor.toggle(node) }
    return []
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    DialogContent(footer: [line(context)], chosenNodes: editor.chosen)
  }
}
