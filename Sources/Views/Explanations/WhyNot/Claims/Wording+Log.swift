import Raft
import Simulation
import TextFormats

extension Wording {
  func olderTerm(_ leader: NodeID, _ index: LogIndex, _ term: Term, _ own: LogIndex) -> Phrase {
    (
      nil,
      "the entry at index \(index) is from term \(term), and a leader counts replicas only for entries of its own term, so "
        + "\(nodeName(leader)) will treat it as committed once index \(own) commits"
    )
  }

  func proposalStranded(_ request: Request, _ node: NodeID, _ index: LogIndex) -> Phrase {
    (
      nil,
      "\(request.value.phrase), proposed in event \(request.event), is at index \(index) in a part of \(nodeName(node))'s log that "
        + "conflicts with another leader's entries"
    )
  }

  func progress(_ leader: NodeID, _ node: NodeID, _ state: ProgressState, _ match: LogIndex, _ next: LogIndex, _ isPaused: Bool) -> Phrase {
    (
      leader,
      "is \(Self.activity(state, nodeName(node))) (match index \(match), next index \(next))\(isPaused ? " and is waiting for a reply" : "")"
    )
  }

  func windowFull(_ leader: NodeID, _ node: NodeID, _ messages: Int, _ bytes: UInt64) -> Phrase {
    (
      leader,
      "has reached its flow-control limit for \(nodeName(node)), with \(counted(messages, "unacknowledged append")) "
        + "(\(counted(Int(clamping: bytes), "byte")))"
    )
  }

  func diskLostEntries(_ node: NodeID, _ leader: NodeID, _ last: LogIndex, _ match: LogIndex, _ late: LateAcknowledgement?) -> Phrase {
    (
      node,
      "has lost entries from its disk: it acknowledged index \(match) to \(nodeName(leader)), but its log now ends at index \(last)"
        + (late.map { ". " + $0.text } ?? "")
    )
  }

  static func place(of proposal: PendingProposal) -> String {
    let node: String = nodeName(proposal.node)
    let index: LogIndex = proposal.entry.index
    return switch proposal.place {
    case .leaderLog: "is at index \(index) in the leader's log"
    case .message: "has been forwarded by \(node)"
    case .proposer where !proposal.hasIndex: "has lost its index to another value, and \(node) keeps it for another attempt"
    case .proposer: "is at \(node), which proposed it for index \(index)"
    case .held: "has lost its index, and \(node) holds its handover until it can append or forward it"
    case .log: "is at index \(index) in \(node)'s log"
    case .slot: "is self-approved at index \(index) on \(node), but no node is proposing it"
    }
  }

  static func cause(of loss: EntryLoss) -> String {
    switch loss.cause {
    case .network: "because the append that carried it was lost in event \(loss.event)"
    case .rejection: "because it rejected the append that carried it in event \(loss.event)"
    case .crash: "because it crashed in event \(loss.event), before the entry reached its disk"
    case .disk: "because its disk lost it in event \(loss.event)"
    }
  }

  private static func activity(_ state: ProgressState, _ follower: String) -> String {
    switch state {
    case .probe: "probing \(follower)'s log"
    case .replicate: "replicating to \(follower)"
    case .snapshot: "sending \(follower) a snapshot"
    }
  }
}
