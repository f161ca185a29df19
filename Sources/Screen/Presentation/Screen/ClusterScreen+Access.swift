import ClusterView
import RaftLessons
import TerminalUI

// Describes the last frame to screen readers and pointers.
extension ClusterScreen {
  /// Whether key presses are treated as text input.
  var isTyping: Bool { stack.last?.isTyping ?? false }

  package var inputMode: InputMode {
    if stack.isEmpty { return .main }
    return isTyping ? .typing : .dialog
  }

  /// Later areas cover earlier ones.
  package var pointerAreas: [PointerArea] {
    input.hits.map(PointerArea.init)
  }

  /// What a screen reader should say about a frame: the open dialog, or else the lesson's page or the headline, followed by the notice.
  package func spokenText(of frame: CellBuffer) -> String {
    if let dialog: String = dialogText(in: frame) { return dialog }
    let headline: String = context().headline.map { "\($0.lead) \($0.detail)" } ?? scenarioTitle ?? ""
    let feedback: [String] = notice.flatMap { $0.kind == .command ? nil : [$0.text] } ?? []
    return (spokenCaption + [spokenPage(after: headline) ?? headline] + feedback).joined(separator: " ")
  }

  /// Once the reader has acted on a lesson's cluster, they need to hear what happened, and not the whole page again.
  private func spokenPage(after headline: String) -> String? {
    guard let card = lessonCard, let lesson else { return nil }
    let hasActed = lesson.attempt == nil ? lesson.phase(at: bookmark) == .away : cursor != lesson.stop.event
    guard hasActed else { return card.spokenText }
    let responses = card.blocks.filter { $0.kind == .verdict || $0.kind == .hint }
    return ([headline] + responses.map { $0.text.plain }).joined(separator: " ")
  }

  /// The text of the topmost dialog. Of a list, only the title and the selected row are read.
  private func dialogText(in frame: CellBuffer) -> String? {
    guard focus.showsWelcome || !stack.isEmpty else { return nil }
    if let dialog = hostedParts.dialog { return dialog.spokenText }
    if let card = hostedParts.play, stack.last?.isFullScreen != false { return stack.isEmpty ? "" : "\(card.lead) \(card.detail)" }
    let promptRow = frame.size.height - (HostedScreen(self).hidesFooter ? 1 : 2)
    let owner: HitArea.Owner = stack.isEmpty ? .main : .top(stack.count - 1)
    // A prompt has no box: it is on the notice line.
    let box: Rect =
      input.hits.last { $0.owner == owner && $0.target == .nothing }?.rect
      ?? (isTyping ? frame.bounds.row(promptRow) : frame.bounds)
    let selected: Point? = frame.selection.flatMap { box.contains($0) && box != frame.bounds ? $0 : nil }
    let rows: [Int] = selected.map { [box.y, $0.y] } ?? Array(box.y..<box.maxY)
    return rows.filter { (0..<frame.size.height).contains($0) }.map { row in
      String(frame.row(row).dropFirst(max(box.x, 0)).prefix(box.width).filter { !$0.isContinuation }.map { $0.character })
    }.joined(separator: " ")
  }
}
