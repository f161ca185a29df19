import Raft
import Simulation
import TextFormats

extension EventWording {
  func sentence(_ reason: ChoiceReason, at node: NodeID) -> String {
    let name = nodeName(node)
    let avoids = "\(name) avoids the fast track because"
    return switch reason {
    case .staleEntry(let index):
      "\(avoids) it has a stale self-approved entry at index \(index). A fast proposal would have to skip that index, and the leader "
        + "might have to fill the gap with no-ops"
    case .removed: "\(avoids) it is not in its own configuration, so it cannot expect the leader to keep its log up to date"
    case .behind(let taken, let last):
      "\(avoids) it may be behind: its log ends at index \(last), but a rejection has told it to propose above index \(taken)"
    case .missedHeartbeats(let ticks):
      "\(avoids) it has missed heartbeats: it has had none for \(counted(ticks, "tick")). If its log is behind, it would pick an index "
        + "that is already taken"
    case .noMoveOffer: "\(avoids) the leader has not offered to move the losers of collisions"
    case .steppedAside(.acknowledgementsFirst):
      "\(avoids) it has stepped aside: a majority's acknowledgements committed its last fast proposal before a fast quorum had voted. "
        + "It will try again later"
    case .steppedAside(.fewVoters): "\(avoids) there are at most three voters, so the leader's acknowledgement comes as soon as votes could"
    case .steppedAside(.slowDisk):
      "\(avoids) it has stepped aside: the leader's append of its last fast proposal arrived before its own disk had written that "
        + "proposal. It will try again later"
    case .ownProposal(let index): "\(name) skips index \(index), because another of its proposals is waiting there"
    case .selfApproved(let index, let content):
      "\(name) skips index \(index), because it holds \(explainer.quoted(content)) there as a self-approved entry"
    case .reportedTaken(let index): "\(name) skips index \(index), because a node that rejected an earlier proposal suggested a higher one"
    case .roomForForwarded(let first, let last):
      "\(name) leaves \(indexRange(first, last)) free for \(first == last ? "a proposal" : "proposals") that it forwarded to the leader "
        + "earlier. It has forwarded more than it has seen appended, and cannot tell a lost proposal from a late one"
    case .roomForMoved(let index): "\(name) skips index \(index), because the leader may move one of its earlier proposals there"
    case .aimsAhead(let losses):
      "The proposal has lost \(losses) indexes, so \(name) aims further ahead: the leader's log may grow while the retry is in flight"
    case .decidesOverStaleEntry(let index):
      "\(name) cannot store the proposal and wait, because it has a stale self-approved entry at index \(index) that it must not overwrite"
    case .heldRead(let index): "\(name) had been holding the read, and now knows that index \(index) is committed"
    case .outlastsCompaction(let index):
      "The sender has compacted index \(index), and cannot say which value won it. \(name) keeps its proposal open, because another "
        + "node may still know"
    case .withholdsStaleVote(let index):
      "\(name) casts no vote at index \(index), because its entry is stale: it has not received that proposal recently and in this term"
    }
  }

  func sentence(_ remark: ProposalRemark, at node: NodeID) -> String {
    let name = nodeName(node)
    return switch remark {
    case .leaderProposes: "A leader does not use the fast track for its own proposals, because its appends already go to every node"
    case .lacksPayload(_, let content):
      "\(name) cannot choose \(explainer.quoted(content)) yet: the votes carry only its ID, and \(name) lacks the payload"
    case .payloadRequested(let voter, let message, let status): "Its request to \(nodeName(voter)), #\(message), \(Self.state(status))"
    case .payloadSent(let sender, let message, let status):
      "The payload is in #\(message) from \(nodeName(sender)), which \(Self.state(status))"
    case .payloadNotInFlight:
      "Neither the payload nor a request for it is in flight. A leader asks only once, when its own vote would complete a majority"
    case .transferring(let successor): "\(name) appends no proposals while it is transferring leadership to \(nodeName(successor))"
    case .lostIndex(let index, let content):
      "\(name)'s proposal \(explainer.quoted(content)) has lost index \(index) to another value, and waits for a retry"
    case .backsOff: "The wait is a random number of ticks, so that competing proposers are unlikely to collide again"
    case .forgetsProposals(let contents):
      "\(name) will not retry \(contents.count == 1 ? explainer.quoted(contents[0]) : "its \(contents.count) open proposals"), "
        + "because a proposer tracks its proposals only in memory"
    }
  }

  private static func state(_ status: MessageStatus) -> String {
    switch status {
    case .inFlight: "is in flight"
    case .held: "is held back"
    case .cutOff: "cannot cross its link"
    case .swallowed: "was lost on a lossy link"
    case .receiverDown: "cannot arrive while its receiver is down"
    }
  }
}
