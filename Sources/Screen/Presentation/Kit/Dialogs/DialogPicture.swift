import Pictures
import TerminalUI

/// A dialog that has been laid out.
indirect enum DialogPicture {
  case cells(DialogLayout)
  case page(PageRenderer, DialogContent, [KeyHintSpec])
}

extension Canvas {
  /// - Parameter position: The dialog's index in the stack of open dialogs.
  mutating func draw(_ dialog: DialogPicture, over backdrop: Backdrop, at position: Int, _ context: RenderContext) {
    owner = .top(position)
    defer { owner = .main }
    hit(bounds, .beside)
    let isBesideLogs = backdrop == .logs && (context.dialogDock != nil || showsSheets)
    if backdrop != .visible && !isBesideLogs {
      buffer.dim()
      hosted.isDimmed = true
    }
    draw(dialog, isFocused: true, context)
  }

  mutating func draw(_ dialog: DialogPicture, isFocused: Bool, _ context: RenderContext) {
    switch dialog {
    case .cells(var layout):
      layout.moveToSubject(on: self)
      hosted.dialog = nil
      CellRenderer(layout: layout, isFocused: isFocused).render(on: &self, context)
    case .page(let renderer, let content, let keyHints):
      let page = renderer.render(content, keyHints, over: self)
      hosted.dialog = page
      for button in page.buttons { hit(.empty, .key(button.key)) }
      for target in page.lines.compactMap({ $0.target }) { hit(.empty, target) }
      for target in page.lines.flatMap({ $0.options }).compactMap({ $0.target }) { hit(.empty, target) }
    }
  }
}
