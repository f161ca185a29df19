import Raft
import Simulation
import TextFormats

extension Wording {
  func undecided(_ leader: NodeID, _ index: LogIndex, _ voted: [NodeID], _ needed: Int) -> Phrase {
    let fact = "has not chosen a value for index \(index) yet"
    if needed == 0 { return (leader, fact + ". It is eager, so it does not wait for votes") }
    guard voted.count < needed else { return (leader, fact) }

    let wait = "\(fact): it waits for \(counted(needed, "fast vote"))"
    return (leader, wait + (voted.isEmpty ? " and has none" : " or its timer, and has \(voted.count)"))
  }

  func wouldForward(_ node: NodeID, _ hasStaleSlots: Bool) -> Phrase {
    (
      node,
      "would not use the fast track: it \(hasStaleSlots ? "has a stale self-approved entry" : "assumes that it is behind the leader")"
    )
  }

  func noFastCommit(_ leader: NodeID, _ voters: [NodeID], _ needed: Int, _ hindrance: FastProbe.Hindrance) -> Phrase {
    switch hindrance {
    case .classicTrack: (nil, "however, no node would propose on it now. A leader never does")
    case .soleVoter: (nil, "however, \(nodeName(leader)) is the only voter, so it needs no fast quorum")
    case .leaderChanges:
      (nil, "however, \(Self.inOrder), a value proposed now would not commit fast, and \(nodeName(leader)) would lose its leadership")
    case .lostIndex(let index, let proposer):
      (nil, "however, a value proposed now at \(nodeName(proposer)) would lose index \(index) to another entry \(Self.inOrder)")
    case .missingVotes(let proposer):
      (
        nil,
        "however, \(Self.inOrder), a value proposed now at \(nodeName(proposer)) would not commit on the fast track. A fast commit needs "
          + "\(counted(needed, "vote")), and "
          + (voters.isEmpty ? "none would reach the leader and count" : "only those from \(nodeNames(voters)) would count")
      )
    case .other:
      (nil, "however, a value proposed now would not commit on the fast track at its first attempt \(Self.inOrder)")
    }
  }
}
