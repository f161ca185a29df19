import ClusterView
import RaftLessons
import TerminalUI

/// Where keys go.
package enum InputMode: String, Sendable {
  case main, dialog
  /// Keys are text for a prompt.
  case typing
}

/// A part of the last frame, and what the pointer does there.
package struct PointerArea: Hashable, Sendable {
  package enum Use: Int, Sendable {
    case inert, clickable, draggable
  }

  package let rect: Rect
  package let use: Use
}

// Describes the last frame to screen readers and pointers.
extension ClusterScreen {
  package var inputMode: InputMode { isTyping ? .typing : stack.isEmpty ? .main : .dialog }

  /// Later areas cover earlier ones.
  package var pointerAreas: [PointerArea] {
    input.hits.map { hit in
      switch hit.target {
      case .timeline: PointerArea(rect: hit.rect, use: .draggable)
      case .pane, .beside, .nothing: PointerArea(rect: hit.rect, use: .inert)
      default: PointerArea(rect: hit.rect, use: .clickable)
      }
    }
  }

  /// What a screen reader should say about a frame: the open dialog, or else the lesson's page or the headline, followed by the notice.
  package func spokenText(of frame: CellBuffer) -> String {
    if let dialog: String = dialogText(in: frame) { return dialog }
    let headline: String = (scene?.headline.shown ?? cache.viewModel?.headline).map { "\($0.lead) \($0.detail)" } ?? scenarioTitle ?? ""
    let feedback: [String] = notice.flatMap { $0.kind == .command ? nil : [$0.text] } ?? []
    return ((lessonPageText ?? [headline]) + spokenExercise + feedback).joined(separator: " ")
  }

  private var lessonPageText: [String]? {
    guard let stop: LessonStop = lesson.pane?.stop, cursor == stop.event, bookmark.branch == 0 || exercise != nil else { return nil }
    let options: [String] = (stop.question?.options ?? []).enumerated().map { "\(LessonPane.letter(of: $0)): \($1.text)." }
    return ["\(stop.title)."] + stop.paragraphs.map { $0.text } + (stop.question.map { [$0.text] } ?? []) + options
  }

  /// The text of the topmost dialog. Of a list, only the title and the selected row are read.
  private func dialogText(in frame: CellBuffer) -> String? {
    guard focus.showsWelcome || !stack.isEmpty else { return nil }
    let owner: HitArea.Owner = stack.isEmpty ? .main : .top(stack.count - 1)
    // A prompt has no box: it is on the notice line.
    let box: Rect =
      input.hits.last { $0.owner == owner && $0.target == .nothing }?.rect
      ?? (isTyping ? frame.bounds.row(frame.size.height - 2) : frame.bounds)
    let selected: Point? = frame.selection.flatMap { box.contains($0) && box != frame.bounds ? $0 : nil }
    let rows: [Int] = selected.map { [box.y, $0.y] } ?? Array(box.y..<box.maxY)
    return rows.filter { (0..<frame.size.height).contains($0) }.map { row in
      String(frame.row(row).dropFirst(max(box.x, 0)).prefix(box.width).filter { !$0.isContinuation }.map { $0.character })
    }.joined(separator: " ")
  }
}
