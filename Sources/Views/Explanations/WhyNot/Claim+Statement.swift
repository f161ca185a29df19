import Raft
import Simulation

// The kinds and field names are part of the output of `why --json`. Keep them when a case or a label is renamed.
extension Claim {
  var statement: Statement {
    switch self {
    case .notYet: Statement("notYet")
    case .noSuchNode(let node): Statement("noSuchNode", ["node": .node(node)])
    case .unrecorded(let node): Statement("unrecorded", ["node": .node(node)])
    case .fault(let fault): Statement("fault", ["fix": .text(commands(fault.fix, isExported: true))])
    case .ruleOff: Statement("ruleOff")
    case .inFlight(let message): Statement("inFlight", ["message": .message(message)])
    case .undeliverable(let message): Statement("undeliverable", ["message": .message(message)])
    case .nothingInFlight(let node, let receiver, _): Statement("nothingInFlight", ["node": .node(node), "receiver": .node(receiver)])
    case .replyMissing(let node, let receiver, _): Statement("replyMissing", ["node": .node(node), "receiver": .node(receiver)])
    case .pendingWrites(let node, let count, _): Statement("pendingWrites", ["node": .node(node), "count": .count(count)])
    case .count(let receiver, let count):
      Statement("count", ["receiver": .node(receiver), "nodes": .nodes(count.counted), "needed": .count(count.needed)])
    case .leads(let node, let term): Statement("leads", ["node": .node(node), "term": .term(term)])
    case .noLeader: Statement("noLeader")
    case .lastLeaderDown(let node, let term): Statement("lastLeaderDown", ["node": .node(node), "term": .term(term)])
    case .knowsNoLeader(let node): Statement("knowsNoLeader", ["node": .node(node)])
    case .deposed(let node, let term, let by): Statement("deposed", ["node": .node(node), "term": .term(term), "by": .nodes(by)])
    case .higherTerm(let node, let term, let than):
      Statement("higherTerm", ["node": .node(node), "term": .term(term), "than": .term(than)])
    case .campaigning(let nodes, let isPreVote): Statement("campaigning", ["nodes": .nodes(nodes), "isPreVote": .flag(isPreVote)])
    case .notCampaigning(let node): Statement("notCampaigning", ["node": .node(node)])
    case .cannotCampaign(let node, _): Statement("cannotCampaign", ["node": .node(node)])
    case .cannotWin(let node, let term, let opponents):
      Statement("cannotWin", ["node": .node(node), "term": .term(term), "opponents": .nodes(opponents)])
    case .ownVoteUnwritten(let node): Statement("ownVoteUnwritten", ["node": .node(node)])
    case .refused(let node, let candidate): Statement("refused", ["node": .node(node), "candidate": .node(candidate)])
    case .votedFor(let node, let candidate, let term):
      Statement("votedFor", ["node": .node(node), "candidate": .node(candidate), "term": .term(term)])
    case .newerLog(let node, _, let candidate, _): Statement("newerLog", ["node": .node(node), "candidate": .node(candidate)])
    case .lease(let node, noNode, let ticks): Statement("lease", ["node": .node(node), "ticks": .count(ticks)])
    case .lease(let node, let leader, let ticks):
      Statement("lease", ["node": .node(node), "leader": .node(leader), "ticks": .count(ticks)])
    case .transferring(let leader, let to): Statement("transferring", ["leader": .node(leader), "to": .node(to)])
    case .timeoutNowLost(let leader, let node): Statement("timeoutNowLost", ["leader": .node(leader), "node": .node(node)])
    case .committed(let index, let value, _, let by, let event):
      Statement("committed", ["index": .number(index), "value": .value(value), "by": .node(by), "event": .count(event)])
    case .unaware(let leader, let first, let last):
      Statement("unaware", ["leader": .node(leader), "first": .number(first), "last": .number(last)])
    case .unknownToRunningNodes(let index): Statement("unknownToRunningNodes", ["index": .number(index)])
    case .commitErased(let index, _): Statement("commitErased", ["index": .number(index)])
    case .unawareOfRemoval(let node): Statement("unawareOfRemoval", ["node": .node(node)])
    case .status(let proposal, _): Statement("requestStatus", ["value": .value(proposal.value)])
    case .earlierUncommitted(let first, let last): Statement("earlierUncommitted", ["first": .number(first), "last": .number(last)])
    case .olderTerm(let leader, let index, let term, let with):
      Statement("olderTerm", ["leader": .node(leader), "index": .number(index), "term": .term(term), "with": .number(with)])
    case .holds(let node, let index, let value): Statement("holds", ["node": .node(node), "index": .number(index), "value": .value(value)])
    case .nothingAt(let leader, let index): Statement("nothingAt", ["leader": .node(leader), "index": .number(index)])
    case .nothingProposed(let leader, let index): Statement("nothingProposed", ["leader": .node(leader), "index": .number(index)])
    case .pending(let proposal): Statement("pending", ["node": .node(proposal.node), "value": .value(proposal.value)])
    case .appendLost(let node, let leader, let index, let loss):
      Statement(
        "appendLost", ["node": .node(node), "leader": .node(leader), "index": .number(index), "event": loss.map { .count($0.event) }])
    case .proposalEnded(let ending): ending.statement
    case .direct(let node, let index, let claim): claim.statement.adding("node", .node(node)).adding("index", .number(index))
    case .proposalLost: Statement("proposalLost")
    case .proposalStranded(_, let node, let index): Statement("proposalStranded", ["node": .node(node), "index": .number(index)])
    case .noLeaderToFollow(let node): Statement("noLeaderToFollow", ["node": .node(node)])
    case .commitUnknown(let node, let leader, let index, _):
      Statement("commitUnknown", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
    case .caughtUp(let node, let leader, let last):
      Statement("caughtUp", ["node": .node(node), "leader": .node(leader), "last": .number(last)])
    case .unacknowledged(let node, let leader, let last):
      Statement("unacknowledged", ["node": .node(node), "leader": .node(leader), "last": .number(last)])
    case .lacks(let node, let leader, let first, let last):
      Statement("lacks", ["node": .node(node), "leader": .node(leader), "first": .number(first), "last": .number(last)])
    case .conflict(let node, let leader, let index):
      Statement("conflict", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
    case .unapplied(let node, let commit, let applied):
      Statement("unapplied", ["node": .node(node), "commit": .number(commit), "applied": .number(applied)])
    case .progress(let leader, let node, _, let match, let next, let isPaused):
      Statement(
        "progress",
        ["leader": .node(leader), "node": .node(node), "match": .number(match), "next": .number(next), "isPaused": .flag(isPaused)])
    case .windowFull(let leader, let node, let messages, let bytes):
      Statement("windowFull", ["leader": .node(leader), "node": .node(node), "messages": .count(messages), "bytes": .number(bytes)])
    case .diskLostEntries(let node, let leader, let last, let match, let late):
      Statement(
        "diskLostEntries",
        [
          "node": .node(node), "leader": .node(leader), "last": .number(last), "match": .number(match),
          "lateMessage": late.map { .count($0.message) },
        ])
    case .needsSnapshot(let node, let leader, let compacted):
      Statement("needsSnapshot", ["node": .node(node), "leader": .node(leader), "compacted": .number(compacted)])
    case .snapshotPredates(let node, let leader, let index):
      Statement("snapshotPredates", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
    case .snapshotDeadlock(let leader, let nodes, let index):
      Statement("snapshotDeadlock", ["leader": .node(leader), "nodes": .nodes(nodes), "index": .number(index)])
    case .snapshotUnpublished(let node, let index): Statement("snapshotUnpublished", ["node": .node(node), "index": .number(index)])
    case .notMember(let node, let viewer): Statement("notMember", ["node": .node(node), "viewer": .node(viewer)])
    case .learner(let node): Statement("learner", ["node": .node(node)])
    case .learnerNotCounted(let node, let leader, let index):
      Statement("learnerNotCounted", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
    case .olderConfiguration(let node, let voters, let viewer):
      Statement("olderConfiguration", ["node": .node(node), "voters": .nodes(voters), "viewer": .node(viewer)])
    case .voterElsewhere(let node, let viewer): Statement("voterElsewhere", ["node": .node(node), "viewer": .node(viewer)])
    case .unawareOfChange(let node, let index, let change, let isVoter):
      Statement("unawareOfChange", ["node": .node(node), "index": .number(index), "change": .value(change), "isVoter": .flag(isVoter)])
    case .commitNotShared: Statement("commitNotShared")
    case .pendingChange(let node, let index, let change, let isCommitted):
      Statement(
        "pendingChange", ["node": .node(node), "index": .number(index), "change": .value(change), "isCommitted": .flag(isCommitted)])
    case .votersAfterChange(let leader, let incoming, let outgoing):
      Statement("votersAfterChange", ["leader": .node(leader), "incoming": .nodes(incoming), "outgoing": .nodes(outgoing)])
    case .explicitJoint(let leader): Statement("explicitJoint", ["leader": .node(leader)])
    case .readAnswered: Statement("readAnswered")
    case .noSuchRead(let read): Statement("noSuchRead", ["read": .count(read)])
    case .readLost(let read): Statement("readLost", ["read": .count(read)])
    case .readDropped(let read, let retryTicks): Statement("readDropped", ["read": .count(read), "retryTicks": .count(retryTicks)])
    case .readAwaitsApply(let read, let node, let index, let applied):
      Statement("readAwaitsApply", ["read": .count(read), "node": .node(node), "index": .number(index), "applied": .number(applied)])
    case .readAwaitsNoop(let read, let leader, let noop):
      Statement("readAwaitsNoop", ["read": .count(read), "leader": .node(leader), "noop": .number(noop)])
    case .readAwaitsQuorum(let read, let leader): Statement("readAwaitsQuorum", ["read": .count(read), "leader": .node(leader)])
    case .readHeld(let read, let leader, let index):
      Statement("readAwaitsCommit", ["read": .count(read), "leader": .node(leader), "index": .number(index)])
    case .fastPathOff: Statement("fastPathOff")
    case .fastProposalsOff: Statement("fastProposalsOff")
    case .fastTrack(let leader, _): Statement("fastTrack", ["leader": .node(leader)])
    case .undecided(let leader, let index, let voted, let needed):
      Statement("undecided", ["leader": .node(leader), "index": .number(index), "voted": .nodes(voted), "needed": .count(needed)])
    case .fastVoted(let node, let leader, let index, let value):
      Statement("fastVoted", ["node": .node(node), "leader": .node(leader), "index": .number(index), "value": .value(value)])
    case .fastQuorumLost(let leader, let index): Statement("fastQuorumLost", ["leader": .node(leader), "index": .number(index)])
    case .after(let inputs, _): Statement("after", ["inputs": .emptyList(inputs)])
    case .wouldRespond(let node, _, let overtaking):
      Statement("wouldRespond", ["node": .node(node), "overtaking": overtaking.map(Statement.Value.count)])
    case .wouldRespondLater(let node, _): Statement("wouldRespondLater", ["node": .node(node)])
    case .wouldCount(let node, let receiver, _): Statement("wouldCount", ["node": .node(node), "receiver": .node(receiver)])
    case .wouldWin(let candidates, let winner):
      Statement("wouldWin", ["candidates": .nodes(candidates), "winner": winner.map(Statement.Value.node)])
    case .wouldDropProposal(let leader): Statement("wouldDropProposal", ["leader": .node(leader)])
    case .wouldProposeClassic(let node, _): Statement("wouldProposeClassic", ["node": .node(node)])
    case .wouldForward(let node, _), .awaitsMoveOffer(let node): Statement("wouldProposeClassic", ["node": .node(node)])
    case .staleSlot(let node, let index, let value):
      Statement("staleSlot", ["node": .node(node), "index": .number(index), "value": .value(value)])
    case .wouldCommit(_, let commits): Statement("wouldCommit", ["commits": .flag(commits)])
    case .wouldEnd: Statement("wouldEnd")
    case .noFastCommit(let leader, let voters, let needed, _):
      Statement("noFastCommit", ["leader": .node(leader), "voters": .nodes(voters), "needed": .count(needed)])
    case .enough(_, let opening, _): Statement("enough", ["opening": .emptyList(opening)])
    case .notEnough(_, let opening): Statement("notEnough", ["opening": .emptyList(opening)])
    case .wait(_, let wait): Statement("wait", ["ticks": .count(wait.ticks)])
    case .slowRoundTrip(let link): Statement("slowRoundTrip", ["nodes": .nodes([link.from, link.to])])
    case .stuckJoint(let leader): Statement("stuckJoint", ["leader": .node(leader)])
    case .lacksPayload(let leader, let index): Statement("lacksPayload", ["leader": .node(leader), "index": .number(index)])
    case .cause(_, let faults, _, _, _): Statement("stalledBy", ["fix": .text(commands(faults.flatMap { $0.fix }, isExported: true))])
    case .fate(let entry, .kept, _): Statement("keptByEveryLeader", ["index": .number(entry.index), "value": .value(EntryValue(entry))])
    case .fate(let entry, .unknown, _): Statement("fateUnknown", ["index": .number(entry.index), "value": .value(EntryValue(entry))])
    case .fate(let entry, .lost(let candidate, let voters, let commands), _):
      Statement("canBeLost", ["index": .number(entry.index), "value": .value(EntryValue(entry)), "candidate": .node(candidate)])
        .adding("voters", .nodes(voters)).adding("commands", .text(commands.joined(separator: "\n")))
    case .remedy: Statement("remedy")
    }
  }
}

extension DirectClaim {
  fileprivate var statement: Statement {
    switch self {
    case .committed(_, let event): Statement("committedDirectly", ["event": .count(event)])
    case .unaware: Statement("proposerUnaware")
    case .count(let track, let count): Statement(track == .fast ? "directVotes" : "directAcknowledgements").adding(count)
    case .copyMissing(let voter): Statement("copyMissing", ["voter": .node(voter)])
    case .sendsNoCopies(let voter): Statement("sendsNoCopies", ["voter": .node(voter)])
    case .blocked(.settingOff(let node)): Statement("directCommitsOff", ["at": .node(node)])
    case .blocked(.notReleased(let leader)): Statement("notReleased", ["leader": .node(leader)])
    case .blocked(.releaseNotReceived): Statement("releaseNotReceived")
    case .blocked(.unappliedChange): Statement("countAwaitsChange")
    case .blocked(.earlierIndex(let index)): Statement("votesAwaitEarlierIndex", ["earlier": .number(index)])
    }
  }
}

extension ProposalEnding {
  fileprivate var statement: Statement {
    let word =
      switch cause {
      case .expiry, .heldTooLong: "expiry"
      case .compaction: "compaction"
      case .handoverDropped: "handoverDropped"
      case .dropped: "dropped"
      }
    return Statement("proposalEnded", ["node": .node(node), "value": .value(request.value), "event": .count(event), "cause": .text(word)])
      .adding("isPreventable", .flag(isPreventable))
  }
}
