import Raft
import RaftSimulation

/// What recordings say that a simulated cluster has no word for.
extension Explainer {
  func recorded(_ fact: Fact) -> Sentence? {
    guard case .recorded(let node, let said) = fact else { return nil }
    switch said {
    case .begins(let applied): return Sentence(node, "is recorded from here on; its application has applied all up to \(applied)", .heal)
    case .beginsAgain(let applied):
      return Sentence(node, "is recorded again; its application has applied all up to \(applied). What it did meanwhile is unknown", .heal)
    case .continues: return Sentence(node, "has a recording that continues in another file")
    case .ends(let reason): return Sentence(node, "is unknown from here on: \(reason)", .fault)
    case .founded(let members): return Sentence(node, "starts a new cluster with \(list(members.map(nodeName)))", .membership)
    case .proposed(let values): return Sentence(node, "is asked to propose \(list(values.map(\.quoted)))")
    case .proposedChange(let value): return Sentence(node, "is asked to change the members: \(value.quoted)", .membership)
    case .appliedChange(let value): return Sentence(node, "takes over a committed change of the members: \(value.quoted)", .membership)
    case .readAsked: return Sentence(node, "is asked for a read", .read)
    case .arrived(let message):
      return Sentence(
        node, "gets \(message.kind) from \(nodeName(message.from)), whose sending is in no recording of the last 2 s: \(text(of: message))")
    case .ticked(let count): return Sentence(node, "counts \(counted(count, "tick")) of its clock")
    case .unreachable(let other): return Sentence(node, "hears that a message to \(nodeName(other)) was lost", .fault)
    case .fastProposalsSwitched(let isOn):
      return Sentence(node, isOn ? "may propose fast again" : "proposes on the classic track from now on")
    case .snapshotRead(let index): return Sentence(node, "reads its snapshot at \(index), to send it")
    case .ordered(let order): return Sentence(nil, "the real nodes take the order: \(order)")
    case .worked: return Sentence(node, "finishes what it had to write, to send or to apply")
    case .lost(let count, _): return Sentence(node, "has not got \(counted(count, "message")) after 2 s: taken for lost", .fault)
    }
  }
}
