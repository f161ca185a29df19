import Raft
import Simulation

// Rules E6 and E7.
extension Wording {
  static func phrase(_ claim: DirectClaim, of node: NodeID, at index: LogIndex) -> Phrase {
    let name = nodeName(node)
    switch claim {
    case .committed(let track, let event):
      return (node, "counted the \(track.reply)s itself, and committed index \(index) directly in event \(event)")
    case .unaware: return (nil, "the proposer, \(name), does not know that yet")
    case .count(let track, let count):
      let voters = count.agreeing.isEmpty ? "" : " (\(nodeNames(count.agreeing)))"
      return (nil, "\(track.reply)s at \(name), for a direct commit: \(count.progress)\(voters)")
    case .copyMissing(let voter):
      return (
        voter, "has stored index \(index), but \(name) has no copy of its acknowledgement. None is in flight, and copies are not resent"
      )
    case .blocked(let obstacle): return (node, "cannot commit index \(index) directly" + reason(obstacle, at: node))
    }
  }

  private static func reason(_ obstacle: DirectWait.Obstacle, at proposer: NodeID) -> String {
    switch obstacle {
    case .settingOff(proposer): ", because it runs without direct commits"
    case .settingOff(let leader): ", because its leader, \(nodeName(leader)), runs without direct commits"
    case .notReleased(let leader):
      ", because \(nodeName(leader)) did not allow it when it appended the entry. The proposer has to ask, and the fast track has to be open"
    case .releaseNotReceived: " until it accepts the leader's append that allows it"
    case .unappliedChange: " until it has applied the membership changes in its log"
    case .earlierIndex(let index): " on these votes until it knows that index \(index) is committed"
    }
  }

  static func phrase(_ ending: ProposalEnding) -> Phrase {
    let value = ending.request.value.phrase
    let when = "in event \(ending.event)"
    func remedy(_ text: String) -> String { ending.isPreventable ? ". The setting `direct` prevents that: " + text : "" }
    switch ending.cause {
    case .expiry: return (ending.node, "gave up on \(value) \(when), because a proposal expires after two election timeouts")
    case .dropped(let refusal): return (ending.node, "dropped the request \(when) because \(reason(refusal))")
    case .heldTooLong: return (ending.node, "held the handover of \(value) until the proposal expired, \(when)")
    case .compaction(let index, let holder):
      let cause = "\(nodeName(holder)) had compacted index \(index), so it could not tell which value had won there"
      return (ending.node, "gave up on \(value) \(when): \(cause)" + remedy("the proposer waits for a node that still knows"))
    case .handoverDropped(let refusal):
      let drop = "\(nodeName(ending.node)) dropped the handover \(when) because \(reason(refusal))"
      return (nil, "\(value) lost its index to another value, and \(drop)" + remedy("a node holds a handover that it cannot pass on yet"))
    }
  }

  private static func reason(_ refusal: ProposalEnding.Refusal) -> String {
    switch refusal {
    case .transfer: "it was transferring leadership"
    case .fullLog: "its uncommitted entries had reached their limit"
    case .noLeader: "it knew of no leader"
    case .removed: "it had been removed from the cluster"
    }
  }
}
