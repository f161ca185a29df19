import Raft
import RaftSimulation

/// Lines for facts that occur only in recordings of real nodes.
extension Explainer {
  func recorded(_ fact: Fact) -> Sentence? {
    guard case .recorded(let node, let said) = fact else { return nil }
    switch said {
    case .begins(let applied): return Sentence(node, "is recorded from here on, with entries applied up to index \(applied)", .heal)
    case .beginsAgain(let applied):
      return Sentence(node, "is recorded again, with entries applied up to index \(applied). What it did in between is unknown", .heal)
    case .continues: return Sentence(node, "continues its recording in another file")
    case .ends(let reason): return Sentence(node, "is unknown from here on: \(reason)", .fault)
    case .founded(let members): return Sentence(node, "starts a new cluster with \(list(members.map(nodeName)))", .membership)
    case .proposed(let values): return Sentence(node, "is asked to propose \(list(values.map(\.phrase)))")
    case .proposedChange(let value): return Sentence(node, "is asked to propose \(value.phrase)", .membership)
    case .appliedChange(let value): return Sentence(node, "applies \(value.phrase)", .membership)
    case .readAsked: return Sentence(node, "is asked to read", .read)
    case .arrived(let message):
      return Sentence(
        node, "receives \(message.kind) from \(nodeName(message.from)) (no send was recorded in the last 2 s): \(text(of: message))")
    case .ticked(let count): return Sentence(node, "advances its clock by \(counted(count, "tick"))")
    case .unreachable(let other): return Sentence(node, "learns that a message to \(nodeName(other)) was lost", .fault)
    case .fastProposalsSwitched(let isOn):
      return Sentence(node, isOn ? "may use the fast track again" : "proposes on the classic track from now on")
    case .snapshotRead(let index): return Sentence(node, "reads its snapshot at index \(index) in order to send it")
    case .ordered(let order): return Sentence(nil, "the real nodes execute the command: \(order)")
    case .worked: return Sentence(node, "finishes its pending writes, sends and applies")
    case .lost(let count, _):
      return Sentence(node, "is assumed to have missed \(counted(count, "message")) that did not arrive within 2 s", .fault)
    }
  }
}
