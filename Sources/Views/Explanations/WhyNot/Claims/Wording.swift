import Raft
import Runs
import Simulation
import TextFormats

/// Renders the claims of a "why not" answer as English text. It never reads the cluster's state.
struct Wording {
  /// A clause, split into the node that is its subject (if any) and the remaining text. The split lets a row that is already labeled with
  /// the node omit the node's name.
  typealias Phrase = (node: NodeID?, text: String)

  /// Provides the cluster's settings and the names of its values.
  let explainer: Explainer
  let messageNames: MessageNames

  static let inOrder: String = "if delivery continued in order"

  /// A node that lacks an entry may have a self-approved one at that index.
  private var approval: String { explainer.settings.fastPath ? "leader-approved " : "" }
  private var entry: String { approval + "entry" }

  /// Renders claims as sentences, without the final period.
  func sentences(_ claims: [Claim]) -> String { sentenceList(claims).joined(separator: ". ") }
  func sentenceList(_ claims: [Claim]) -> [String] { Self.sentences(phrases(claims)) }

  private static func sentences(_ phrases: [Phrase]) -> [String] {
    phrases.indices.map { position in
      let isSameNode: Bool = position > 0 && phrases[position].node != nil && phrases[position].node == phrases[position - 1].node
      return isSameNode ? "It \(phrases[position].text)" : clause(phrases[position]).asSentence
    }
  }

  /// Renders the claims about one node as a single row. Preconditions such as "after `campaign 2`" are omitted, because the quorum count
  /// above the rows already states them.
  func row(_ claims: [Claim], of node: NodeID) -> (text: String, startsWithVerb: Bool) {
    let phrases: [Phrase] = phrases(claims.map { $0.predicted })
    let first: [String] = phrases.prefix(1).map { $0.node == node ? $0.text : Self.clause($0) }
    return ((first + Self.sentences(phrases).dropFirst()).joined(separator: ". "), phrases.first?.node == node)
  }

  /// Returns one phrase per claim. If a link is cut or slow in both directions, the two claims are merged into one phrase.
  private func phrases(_ claims: [Claim]) -> [Phrase] {
    claims.compactMap { claim in
      // A restart brings a leader back as a follower, so it is no fix for a forwarded request.
      if case .fault(.down(let node)) = claim, claims.contains(where: { Self.isForward($0, to: node) }) { return (node, "is down") }
      if case .fault(.slow(let link, let time, let usual)) = claim,
        claims.contains(.fault(fault: .slow(link.reversed, microseconds: time, usual: usual)))
      {
        let fix = commands([.setLatency([link, link.reversed], microseconds: usual)])
        let text = "the link between \(nodeNames([link.from, link.to])) takes \(time / 1000) ms each way (fix: \(fix))"
        return link.from < link.to ? (nil, text) : nil
      }
      guard case .fault(.cut(let link)) = claim, claims.contains(.fault(fault: .cut(link.reversed))) else { return phrase(claim) }
      let fix: String = commands([.reconnect([link, link.reversed])])
      return link.from < link.to ? (nil, "the link between \(nodeNames([link.from, link.to])) is cut (fix: \(fix))") : nil
    }
  }

  private static func isForward(_ claim: Claim, to node: NodeID) -> Bool {
    guard case .undeliverable(let item) = claim, item.message.to == node else { return false }
    return item.message.kind == .propose || item.message.kind == .readIndex
  }

  func clause(_ claim: Claim) -> String { Self.clause(phrase(claim)) }

  private static func clause(_ phrase: Phrase) -> String { phrase.node.map { "\(nodeName($0)) \(phrase.text)" } ?? phrase.text }

  func phrase(_ claim: Claim) -> Phrase {
    switch claim {
    case .notYet(let subject): notYet(subject)
    case .noSuchNode(let node): (nil, "there is no \(nodeName(node))")
    case .unrecorded(let node): (node, "has no recording for this moment, so its state is unknown")
    case .fault(let fault): phrase(fault)
    case .ruleOff(let mutant): (nil, explainer.switchedOff(mutant))
    case .inFlight(let item): (nil, "\(name(item)) is \(item.isHeld ? "held back" : "in flight")")
    case .undeliverable(let item): (nil, "\(name(item)) \(item.isDroppedByLink ? "was lost on the link" : "cannot be delivered")")
    case .nothingInFlight(let node, let receiver, let quorum):
      (nil, "no \(Self.messages(quorum)) is in flight between \(nodeName(receiver)) and \(nodeName(node))")
    case .replyMissing(let node, let receiver, let quorum):
      (node, "has stored \(Self.stored(quorum)) has not reached \(nodeName(receiver)) and is not in flight")
    case .pendingWrites(let node, let count, let only): pendingWrites(node, count, only)
    case .count(_, let count): (nil, "\(count.title): \(count.progress)")

    case .leads(let node, let term): (node, "is the leader of term \(term)")
    case .noLeader: (nil, "there is no leader")
    case .lastLeaderDown(let node, let term): (nil, "\(nodeName(node)), which led term \(term), is down")
    case .knowsNoLeader(let node): (node, "does not know of a leader")
    case .deposed(let node, let term, let others):
      (node, "is a stale leader, because \(subject(others, "has", "have")) moved past term \(term)")
    case .higherTerm(let node, let term, let other): (node, "is in term \(term), which is later than term \(other)")
    case .campaigning(let nodes, let isPreVote): campaigning(nodes, isPreVote)
    case .notCampaigning(let node): (node, "is not campaigning")
    case .cannotCampaign(let node, let denial): (node, denial.words(at: node).text)
    case .cannotWin(let node, let term, let others):
      (node, "cannot win term \(term): \(subject(others, "is", "are")) no longer free to vote for it")
    case .ownVoteUnwritten(let node): (node, "has to write its own vote to disk before it can ask for votes or win")
    case .refused(let node, let candidate): (node, "has refused to vote for \(nodeName(candidate))")
    case .votedFor(let node, let other, let term): (node, "voted for \(other == node ? "itself" : nodeName(other)) in term \(term)")
    case .newerLog(let node, let last, let candidate, let other):
      (node, "has a more up-to-date log: it \(logEnd(last)), while \(nodeName(candidate))'s \(logEnd(other))")
    case .lease(let node, noNode, let ticks):
      (node, "ignores vote requests outside a leadership transfer for \(counted(ticks, "more tick")), because a lease may depend on it")
    case .lease(let node, let leader, let ticks): lease(node, leader, ticks)
    case .transferring(let leader, let node):
      (leader, "is transferring leadership to \(nodeName(node)), so no new proposal gets into its \(approval)log meanwhile")
    case .timeoutNowLost(_, let node):
      (node, "has not campaigned, and no \(messageNames.name(of: .timeoutNow)) is on its way to it")

    case .committed(let index, let value, _, _, 0): (nil, "index \(index) is committed: the run starts with \(value.phrase) there")
    case .committed(let index, let value, let track, let node, let event):
      (nil, "index \(index) is committed: \(nodeName(node)) committed \(value.phrase) there\(explainer.onTrack(track)) in event \(event)")
    case .unaware(let leader, let first, let last):
      (nil, "the leader, \(nodeName(leader)), does not know yet that \(indexRange(first, last)) \(first < last ? "are" : "is") committed")
    case .unknownToRunningNodes: (nil, "no running node knows of that commit")
    case .commitErased(_, let faults): (nil, "the entry is on no node, because \(faults.phrase)")
    case .unawareOfRemoval(let node): (node, "is no longer a member, but does not know that")
    case .status(let proposal, let status): (nil, "\(proposal.value.phrase) is \(status.text)")
    case .earlierUncommitted(let first, let last): (nil, "\(indexRange(first, last)) must commit first")
    case .olderTerm(let leader, let index, let term, let own): olderTerm(leader, index, term, own)
    case .holds(let node, let index, let value): (node, "has \(value.phrase) at index \(index)")
    case .nothingAt(let leader, let index): (leader, "has no \(entry) at index \(index) yet")
    case .nothingProposed: (nil, "no proposal for that index is under way")
    case .pending(let proposal): (nil, "\(proposal.value.phrase) \(Self.place(of: proposal))")
    case .appendLost(let node, let leader, let index, let loss):
      (node, "is missing \(entry) \(index), " + (loss.map(Self.cause) ?? "although \(nodeName(leader)) has sent it"))
    case .proposalEnded(let ending): Self.phrase(ending)
    case .direct(let node, let index, let claim): Self.phrase(claim, of: node, at: index)
    case .proposalLost(let request, let reason): (nil, "\(request.value.phrase), proposed in event \(request.event), is lost: \(reason)")
    case .proposalStranded(let request, let node, let index): proposalStranded(request, node, index)

    case .noLeaderToFollow(let node): (node, "has no current leader to catch up with")
    case .commitUnknown(let node, _, let index, isApplied: true): (node, "has applied index \(index), but its commit index is still lower")
    case .commitUnknown(let node, _, let index, _): (node, "does not know yet that index \(index) is committed")
    case .caughtUp(let node, let leader, let last): (node, "has all of \(nodeName(leader))'s log, up to index \(last)")
    case .lacks(let node, _, let first, let last):
      (node, "is missing \(first < last ? approval + "entries" : entry) \(indexes(first, last))")
    case .unacknowledged(let node, let leader, let last):
      (node, "has the whole log on disk, but \(nodeName(leader)) has not received its acknowledgement of index \(last)")
    case .conflict(let node, let leader, let index):
      (node, "has entries that conflict with \(nodeName(leader))'s log from index \(index) on")
    case .unapplied(let node, let commit, let applied):
      (node, "knows that index \(commit) is committed, but has only applied up to index \(applied)")
    case .progress(let leader, let node, let state, let match, let next, let isPaused): progress(leader, node, state, match, next, isPaused)
    case .windowFull(let leader, let node, let messages, let bytes): windowFull(leader, node, messages, bytes)
    case .diskLostEntries(let node, let leader, let last, let match, let late): diskLostEntries(node, leader, last, match, late)
    case .needsSnapshot(let node, let leader, let compacted):
      (node, "needs a snapshot, because \(nodeName(leader)) has compacted its log up to index \(compacted)")
    case .snapshotPredates(let node, let leader, let index):
      (leader, "cannot send its snapshot at index \(index), which does not list \(nodeName(node)) as a member")
    case .snapshotDeadlock(let leader, let nodes, let index): (nil, Self.snapshotDeadlock(leader, nodes, index))
    case .snapshotUnpublished(let node, let index):
      (node, "has a newer snapshot at index \(index), but cannot use it until the commit index on its disk reaches \(index)")

    case .notMember(let node, let viewer):
      (node, "is not a member of \(node == viewer ? "the cluster, as far as it knows" : "\(nodeName(viewer))'s configuration")")
    case .learner(let node): (node, "is a learner, and only voters can be elected")
    case .learnerNotCounted(let node, _, let index): (node, "has acknowledged index \(index), but is a learner and does not count")
    case .olderConfiguration(let node, let voters, let viewer):
      (node, "counts votes in an older configuration (\(nodeNames(voters))): it has not applied a change that \(nodeName(viewer)) has")
    case .voterElsewhere(let node, let viewer):
      (node, "is a voter in \(nodeName(viewer))'s configuration, but has not applied that change yet")
    case .unawareOfChange(let node, let index, let change, isVoter: true):
      (node, "could win under the new membership, but does not know that index \(index), \(change.phrase), is committed")
    case .unawareOfChange(let node, let index, _, isVoter: false):
      (node, "has a log that could win, but does not know that it is a voter: it has not learned that index \(index) is committed")
    case .commitNotShared:
      (nil, "only a leader would pass that on. With the setting `share-commit`, or `recommended`, elections do too")
    case .pendingChange(let node, let index, let change, let isCommitted): pendingChange(node, index, change, isCommitted)
    case .votersAfterChange(_, let incoming, let outgoing): votersAfterChange(incoming, outgoing)
    case .stuckJoint(let leader):
      (leader, "could not leave it during a leadership transfer, which then failed, and will try again only when it applies another entry")
    case .explicitJoint: (nil, "the joint configuration lasts until you run \(commands([.leaveJoint]))")

    case .readAnswered(let answer):
      (answer.request.node, "answered the read in event \(answer.event): \(GoalOutcome.reading(answer.request.key, answer.value))")
    case .noSuchRead(let read): (nil, "there is no read \(read)")
    case .readLost(let read): (nil, "read \(read) was lost when the node that received it crashed")
    case .readDropped(_, let ticks):
      (
        nil,
        "no leader has it in its queue, and neither the request nor a read index is in flight. The client retries every \(counted(ticks, "tick"))"
      )
    case .readAwaitsApply(_, let node, let index, let applied):
      (node, "has to apply index \(index) first, and has only applied up to index \(applied)")
    case .readAwaitsNoop(_, let leader, let noop): (leader, "cannot serve reads until its no-op at index \(noop) is committed")
    case .readAwaitsQuorum(_, let leader): (leader, "needs a quorum to confirm that it is still the leader")

    case .readHeld(_, let leader, let index):
      (leader, "holds the read until it knows that index \(index) is committed, because that entry's proposer may commit it first")
    case .fastPathOff: (nil, "this cluster runs classic Raft and has no fast track")
    case .fastProposalsOff: (nil, "fast proposals are switched off (fix: \(commands([.fastProposals(true)])))")
    // A leader reports `.notLeader` only if it runs without the fast track (mutant M25).
    case .fastTrack(let leader, .notLeader?): (leader, "runs without the fast track")
    case .fastTrack(let leader, let closure):
      (nil, "the fast track is \(closure == nil ? "open" : "closed") at \(nodeName(leader))\(closure.map { ": \($0.phrase)" } ?? "")")
    case .lacksPayload(let leader, let index):
      (leader, "lacks the payload for index \(index): the proposal has not reached it, and the votes carry only a content ID")
    case .undecided(let leader, let index, let voted, let needed): undecided(leader, index, voted, needed)
    case .fastVoted(let node, _, let index, let value): (node, "voted for \(value.phrase) at index \(index)")
    case .fastQuorumLost(let leader, let index):
      (leader, "cannot commit index \(index) on the fast track: too many nodes have voted for different values")

    case .after(let inputs, .count(_, let count)): (nil, "\(count.title) after \(commands(inputs)): \(count.progress)")
    case .after(_, .wouldCommit(let entry, let commits)): phrase(.wouldCommit(entry: entry, commits: commits))
    case .after(_, .wouldEnd(_, let outcome)): (nil, "in that case \(outcome.text)")
    case .after(let inputs, let claim): (nil, "after \(commands(inputs)), \(clause(claim))")
    case .wouldRespond(let node, let verdict, let overtaking): wouldRespond(node, verdict, overtaking)
    case .wouldRespondLater(let node, .refuses(_, _, .logNotUpToDate, _, _)):
      (node, "would refuse \(Self.inOrder), because by then its own log would be more up to date")
    case .wouldRespondLater(let node, let verdict): (nil, "\(Self.inOrder), \(nodeName(node)) \(Self.response(verdict, of: node))")
    case .wouldCount(let node, _, let quorum): (node, "would \(Self.reply(quorum)) \(Self.inOrder)")
    case .wouldWin(_, let winner?): (winner, "would win \(Self.inOrder)")
    case .wouldWin(let candidates, nil):
      candidates.count == 1 ? (candidates[0], "would not win \(Self.inOrder)") : (nil, "none of them would win \(Self.inOrder)")
    case .wouldProposeClassic(let node, let reason): (node, "would not use the fast track: \(reason.words.text)")
    case .wouldForward(let node, let hasStaleSlots): wouldForward(node, hasStaleSlots)
    case .awaitsMoveOffer(let node): (node, "would not use the fast track: the leader has not offered to move the losers of collisions")
    case .staleSlot(let node, let index, let value): (node, "has \(value.phrase) at index \(index), but does not vote for a stale proposal")
    case .wouldDropProposal(let leader): (leader, "would drop a new proposal, because its uncommitted entries have reached their limit")
    case .wouldCommit(let entry, let commits): wouldCommit(entry, commits)
    case .wouldEnd(_, let outcome): (nil, "if this event is followed only by deliveries in order, \(outcome.text)")
    case .noFastCommit(let leader, let voters, let needed, let hindrance): noFastCommit(leader, voters, needed, hindrance)
    case .enough(_, let opening, let way): (nil, Self.after(opening) + way.text(using: messageNames))
    case .notEnough(_, let opening): (nil, Self.after(opening) + "delivering the messages in flight is not enough")
    case .wait(let goal, let wait): (nil, Self.outlook(of: wait, for: goal))
    case .slowRoundTrip: (nil, "so a round trip outlasts the election timeout")
    case .cause(let goal, _, let isOnlyDelayed, let proposer, let mustCatchUp):
      (nil, "with that fixed, " + Self.hope(for: goal.subject, at: proposer, mustCatchUp: mustCatchUp) + (isOnlyDelayed ? " sooner" : ""))
    case .fate(let entry, let fate, let leader): (nil, Self.verdict(on: entry, fate, undecidedLeader: leader))
    case .remedy(_, let remedy): (nil, "with the commands that the answer advises, \(remedy.outcome.text)")
    }
  }

  private func notYet(_ subject: GoalSubject) -> Phrase {
    switch subject {
    case .commit(let index, let content):
      (nil, content.map { "\(explainer.quoted($0)) is not committed at index \(index)" } ?? "index \(index) is not committed")
    case .elect(let node): (node, "is not the leader")
    case .fastTrack: (nil, "the fast track cannot open without a current leader")
    case .read(let number): (nil, "read \(number) has not been answered")
    case .lag(let node): (node, "has not caught up")
    }
  }

  static func after(_ inputs: [Input]) -> String { inputs.isEmpty ? "" : "after \(commands(inputs)), " }
}

extension Quorum.Count {
  var title: String {
    let what: String =
      switch quorum {
      case .acknowledgements(let index): "acknowledgements of index \(index)"
      case .fastVotes: "fast votes" + (value.map { " for \($0.phrase)" } ?? "")
      case .votes: isPreVote ? "pre-votes" : "votes"
      case .confirmations: "confirmations"
      }
    return switch half {
    case .all: what
    case .incoming: what + " from the new voters"
    case .outgoing: what + " from the old voters"
    case .union: what + " from the old and new voters together"
    }
  }

  fileprivate var progress: String {
    (counted.count > needed ? "\(counted.count), more than the \(needed) needed" : "\(counted.count) of the \(needed) needed")
      + (counted.isEmpty ? "" : " (\(nodeNames(counted)))")
  }
}

extension GoalOutcome {
  var text: String {
    let what: String =
      switch result {
      case .commits(let index, let value, let track):
        (replacesLeader ? "there is a new election, and " : "") + "\(value == .noop ? "a no-op" : value.phrase) commits at index \(index)"
          + (track.map { " on the \($0 == .fast ? "fast" : "classic") track" } ?? "")
      case .elected(let node): "\(nodeName(node)) is elected"
      case .fastTrackOpens where areFastProposalsOff: "the leader is ready for the fast track, but fast proposals are still switched off"
      case .fastTrackOpens(let leader):
        "the fast track opens at \(nodeName(leader))" + (lacksFastQuorum ? ", but faults leave too few voters for a fast commit" : "")
      case .reads(let node, let key, let value): "\(nodeName(node)) answers that \(Self.reading(key, value))"
      case .catchesUp(let node, let leader, _) where onlyRestarts:
        "\(nodeName(node)) is running again, and is up to date with \(nodeName(leader))"
      case .catchesUp(let node, let leader, let last): "\(nodeName(node)) catches up with \(nodeName(leader)) through index \(last)"
      }
    if let replaced { return "\(what), instead of \(replaced.phrase)" }
    let leader: String = if case .elected(let node) = result { nodeName(node) } else { "The leader" }
    if !lost.isEmpty { return "\(what). \(leader) then lacks the committed \(valuesAt(lost)), so safety is violated" }
    let atRisk: [Entry] = endangered.filter { !superseded.contains($0) }
    return what + (superseded.isEmpty ? "" : ". The log does not keep \(valuesAt(superseded))")
      + (atRisk.isEmpty ? "" : ". \(leader) does not have \(valuesAt(atRisk)), and could overwrite \(atRisk.count == 1 ? "it" : "them")")
  }

  static func reading(_ key: String, _ value: String?) -> String { "‘\(key)’ \(value.map { "is ‘\($0)’" } ?? "has no value")" }
}

extension WhyNot.Step {
  /// The step as an instruction: `deliver MsgFastVote #17 (S5→S1)`.
  package func text(using names: MessageNames) -> String {
    if isEverything { return "deliver messages until none are in flight" }
    func reply(to node: NodeID) -> String {
      node == link.from ? " and its reply" : " and \(nodeName(link.to))'s response to \(nodeName(node))"
    }
    let rest: String = includesCascade ? " and all resulting messages" : answerTo.map(reply) ?? ""
    guard let message, let kind else {
      let persist: String = commands(Array(repeating: .persist(link.from), count: writeCount))
      let what: String = write.map { "writes \($0.phrase(at: link.from))" } ?? "finishes \(counted(writeCount, "write"))"
      return "run \(persist) (\(nodeName(link.from)) \(what))"
        + (rest.isEmpty ? "" : includesCascade ? " and deliver all resulting messages" : " and deliver the reply")
    }
    // Omit the number of a message that has not been sent yet, because the user could not look it up.
    let name: String = "deliver \(names.name(of: kind))\(isSent ? " #\(message)" : "") (\(nodeName(link.from))→\(nodeName(link.to)))"
    guard receiverWriteCount > 0 else { return name + rest }
    return "\(name), run \(commands(Array(repeating: .persist(link.to), count: receiverWriteCount))) and deliver the reply"
  }
}
