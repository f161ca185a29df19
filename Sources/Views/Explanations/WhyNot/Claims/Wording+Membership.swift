import Raft
import Simulation

extension Wording {
  func pendingChange(_ node: NodeID, _ index: LogIndex, _ change: EntryValue, _ isCommitted: Bool) -> Phrase {
    (
      nil,
      "index \(index), \(change.phrase), is \(isCommitted ? "committed, but \(nodeName(node)) has not applied it" : "not committed") yet"
    )
  }

  func votersAfterChange(_ incoming: [NodeID], _ outgoing: [NodeID]) -> Phrase {
    (
      nil,
      "once that change is applied, a commit needs a majority of \(nodeNames(incoming))"
        + (outgoing.isEmpty ? "" : ", and a majority of \(nodeNames(outgoing))")
    )
  }
}
