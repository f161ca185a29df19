import ClusterView
import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI

// Describes the last frame to screen readers.
extension HostedScreen {
  /// The open dialog, or else the lesson's page or the headline, followed by the notice.
  package func spokenText(of frame: CellBuffer) -> String {
    if let dialog = dialogText(in: frame) { return dialog }
    let headline = screen.context().headline.map { "\($0.lead) \($0.detail)" } ?? screen.title ?? ""
    let feedback: [String] = screen.session.notice.flatMap { $0.kind == .command ? nil : [$0.text] } ?? []
    return (spokenCaption + [spokenPage(after: headline) ?? headline] + feedback).joined(separator: " ")
  }

  /// The selected message or node. The page announces it when nothing else has changed.
  package var spokenSelection: String {
    guard let run = screen.session.run else { return "" }
    let listed = screen.panes.focus.pane == .messages ? screen.panes.contents.messages.selectedMessage : nil
    let number = listed ?? speech.selectedMessage
    if let item = number.flatMap({ run.cluster.network.message($0) }) {
      return "\(screen.session.names.name(of: item.message.kind)) from \(item.link.routeText) is selected."
    }
    let selection = screen.session.selection
    return selection.isChosen ? "\(nodeName(selection.node)) is selected." : ""
  }

  private var speech: ModeSpeech {
    screen.modes.all.compactMap { $0.speech(in: screen.session, screen.modeContext) }.first ?? ModeSpeech()
  }

  private var spokenCaption: [String] { screen.hasCard ? [] : speech.caption }

  /// Once the reader has acted on a lesson's cluster, they need to hear what happened, and not the whole page again.
  private func spokenPage(after headline: String) -> String? {
    guard let card = lessonCard else { return nil }
    guard speech.hasActed else { return card.spokenText }
    let responses = card.blocks.filter { $0.kind == .verdict || $0.kind == .hint }
    return ([headline] + responses.map { $0.text.plain }).joined(separator: " ")
  }

  /// The text of the topmost dialog. Of a list, only the title and the selected row are read.
  private func dialogText(in frame: CellBuffer) -> String? {
    guard screen.showsWelcome || screen.hasDialogOrView else { return nil }
    let parts = screen.hostedParts
    if let dialog = parts.dialog { return dialog.spokenText }
    if let card = parts.play, screen.stack.isEmpty { return screen.showsRun ? "" : "\(card.lead) \(card.detail)" }
    let promptRow = frame.size.height - (screen.hidesFooter ? 1 : 2)
    let view = screen.panes.views.frontSlot.map { HitArea.Owner.view($0) }
    let owner: HitArea.Owner = screen.stack.isEmpty ? view ?? .main : .top(screen.stack.count - 1)
    // A prompt has no box: it is on the notice line.
    let box: Rect =
      screen.input.hits.last { $0.owner == owner && $0.target == .nothing }?.rect
      ?? (screen.isTyping ? frame.bounds.row(promptRow) : frame.bounds)
    let selected: Point? = frame.selection.flatMap { box.contains($0) && box != frame.bounds ? $0 : nil }
    let rows: [Int] = selected.map { [box.y, $0.y] } ?? Array(box.y..<box.maxY)
    return rows.filter { (0..<frame.size.height).contains($0) }.map { row in
      String(frame.row(row).dropFirst(max(box.x, 0)).prefix(box.width).filter { !$0.isContinuation }.map { $0.character })
    }.joined(separator: " ")
  }
}
