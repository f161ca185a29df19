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
    case .ownVoteUnwritten(let node): Statement("ownVoteUnwritten", ["node": .node(node)])
    case .refused(let node, let candidate): Statement("refused", ["node": .node(node), "candidate": .node(candidate)])
    case .votedFor(let node, let candidate, let term):
      Statement("votedFor", ["node": .node(node), "candidate": .node(candidate), "term": .term(term)])
    case .newerLog(let node, _, let candidate, _): Statement("newerLog", ["node": .node(node), "candidate": .node(candidate)])
    case .lease(let node, noNode, let ticks): Statement("lease", ["node": .node(node), "ticks": .count(ticks)])
    case .lease(let node, let leader, let ticks):
      Statement("lease", ["node": .node(node), "leader": .node(leader), "ticks": .count(ticks)])
    case .transferring(let leader, let to): Statement("transferring", ["leader": .node(leader), "to": .node(to)])
    case .committed(let index, let value, _, let by, let event):
      Statement("committed", ["index": .number(index), "value": .value(value), "by": .node(by), "event": .count(event)])
    case .unaware(let leader, let first, let last):
      Statement("unaware", ["leader": .node(leader), "first": .number(first), "last": .number(last)])
    case .unknownToRunningNodes(let index): Statement("unknownToRunningNodes", ["index": .number(index)])
    case .commitErased(let index, _): Statement("commitErased", ["index": .number(index)])
    case .unawareOfRemoval(let node): Statement("unawareOfRemoval", ["node": .node(node)])
    case .status(let value, _): Statement("requestStatus", ["value": .value(value)])
    case .earlierUncommitted(let first, let last): Statement("earlierUncommitted", ["first": .number(first), "last": .number(last)])
    case .olderTerm(let leader, let index, let term, let with):
      Statement("olderTerm", ["leader": .node(leader), "index": .number(index), "term": .term(term), "with": .number(with)])
    case .holds(let node, let index, let value): Statement("holds", ["node": .node(node), "index": .number(index), "value": .value(value)])
    case .nothingAt(let leader, let index): Statement("nothingAt", ["leader": .node(leader), "index": .number(index)])
    case .nothingProposed(let leader, let index): Statement("nothingProposed", ["leader": .node(leader), "index": .number(index)])
    case .appendLost(let node, let leader, let index):
      Statement("appendLost", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
    case .proposalEnded(let ending): ending.statement
    case .direct(let node, let index, let claim): claim.statement.adding("node", .node(node)).adding("index", .number(index))
    case .proposalLost: Statement("proposalLost")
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
    case .windowFull(let leader, let node, let messages):
      Statement("windowFull", ["leader": .node(leader), "node": .node(node), "messages": .count(messages)])
    case .diskLostEntries(let node, let leader, let last, let match):
      Statement("diskLostEntries", ["node": .node(node), "leader": .node(leader), "last": .number(last), "match": .number(match)])
    case .needsSnapshot(let node, let leader, let compacted):
      Statement("needsSnapshot", ["node": .node(node), "leader": .node(leader), "compacted": .number(compacted)])
    case .snapshotPredates(let node, let leader, let index):
      Statement("snapshotPredates", ["node": .node(node), "leader": .node(leader), "index": .number(index)])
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
    case .explicitJoint(let leader): Statement("explicitJoint", ["leader": .node(leader)])
    case .readAnswered: Statement("readAnswered")
    case .noSuchRead(let read): Statement("noSuchRead", ["read": .count(read)])
    case .readLost(let read): Statement("readLost", ["read": .count(read)])
    case .readStatus(let read, _): Statement("readStatus", ["read": .count(read)])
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
    case .after(let inputs, let claim): claim.statement.adding("after", .text(commands(inputs, isExported: true)))
    case .wouldVote(let node, _), .wouldFollow(let node, _, _): Statement("wouldRespond", ["node": .node(node)])
    case .wouldWin(let candidates, let winner):
      Statement("wouldWin", ["candidates": .nodes(candidates), "winner": winner.map(Statement.Value.node)])
    case .wouldDropProposal(let leader): Statement("wouldDropProposal", ["leader": .node(leader)])
    case .wouldEnd: Statement("wouldEnd")
    case .missesFastTrack(let node, _): Statement("noFastCommit", ["node": .node(node)])
    case .wait(_, _, let ticks): Statement("wait", ["ticks": .count(ticks)])
    case .lacksPayload(let leader, let index): Statement("lacksPayload", ["leader": .node(leader), "index": .number(index)])
    case .fate(let entry, .kept, _): Statement("keptByEveryLeader", ["index": .number(entry.index), "value": .value(EntryValue(entry))])
    case .fate(let entry, .unknown, _): Statement("fateUnknown", ["index": .number(entry.index), "value": .value(EntryValue(entry))])
    case .fate(let entry, .lost(let candidate, let voters, let commands), _):
      Statement("canBeLost", ["index": .number(entry.index), "value": .value(EntryValue(entry)), "candidate": .node(candidate)])
        .adding("voters", .nodes(voters)).adding("commands", .text(commands.joined(separator: "\n")))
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
