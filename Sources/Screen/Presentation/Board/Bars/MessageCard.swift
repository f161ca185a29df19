import ClusterView
import Explanations
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// The fields and the keys of the message that is selected on the board. They take the headline's place.
struct MessageCard {
  let context: RenderContext

  private static let list = KeyHintSpec(.enlarge, label: "list")
  private static let keys: [KeyHintSpec] = [
    KeyHintSpec(.deliver, label: "deliver"), KeyHintSpec(.drop, label: "drop"), KeyHintSpec(.hold, label: "hold"),
    KeyHintSpec(.duplicate, label: "duplicate"), KeyHintSpec.rows("select"), KeyHintSpec(.inspect, label: "fields"), list,
  ]

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let room = rect.inset(columns: 1, rows: 0)
    let view = context.cluster
    let groups = view.sequence.lazy.compactMap { $0.group }
    let message = groups.flatMap { $0.messages }.first { $0.number == context.ui.selectedMessage }
    var keys = [KeyHintSpec.rows("earlier messages"), Self.list]
    if let message {
      canvas.write(fields(of: message, in: view), row: 0, in: room)
      keys = message.status.isPending ? Self.keys : [KeyHintSpec(.deliver, label: "go to it")] + Self.keys.suffix(3)
      if message.status == .held { keys = keys.map { $0.actions == [.hold] ? KeyHintSpec(.hold, label: "release") : $0 } }
    } else {
      canvas.write(StyledText("Nothing is in flight.", .text, .bold), row: 0, in: room)
    }
    canvas.writeHints(keys, keyStyle: Style(.text, .bold), row: 1, in: room)
  }

  private func fields(of message: MessageView, in view: ClusterView) -> StyledText {
    var text = StyledText("\(view.name(of: message.from)) → \(view.name(of: message.to))  \(message.content.verb)  ", .text, .bold)
    text.append(context.ui.names.name(of: message.content.kind) + "  ", .dim)
    if message.status != .inFlight { text.append(message.status.word + "  ", .warning) }
    let summary = [message.content.value, message.content.detail].filter { !$0.isEmpty }.joined(separator: ", ")
    text.append(context.source.run?.details(ofMessage: message.number)?.text ?? summary, .text)
    // The board draws a proposal and its proposer's vote as one arrow.
    let companions = view.messages.filter { $0.sentIn == message.sentIn && $0.from == message.from && $0.to == message.to }
    let hasVote = message.content.kind == .fastProposal && companions.contains { $0.content.kind == .fastVote }
    return hasVote ? text + StyledText("  its vote goes separately", .dim) : text
  }
}
