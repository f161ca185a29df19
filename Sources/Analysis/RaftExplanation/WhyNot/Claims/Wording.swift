import Raft
import RaftSession
import RaftSimulation
import TextFormats

/// Renders the claims of a "why not" answer as English text. It never reads the cluster's state.
struct Wording {
  /// A clause, split into the node that is its subject (if any) and the remaining text. The split lets a row that is already labeled with
  /// the node omit the node's name.
  typealias Phrase = (node: NodeID?, text: String)

  /// Provides the cluster's settings and the names of its values.
  let explainer: Explainer

  private static let inOrder: String = "if delivery continued in order"

  /// A node that lacks an entry may have a self-approved one at that index.
  private var approval: String { explainer.settings.fastPath ? "leader-approved " : "" }
  private var entry: String { approval + "entry" }

  /// Renders claims as sentences, without the final period.
  func sentences(_ claims: [Claim]) -> String { Self.sentences(phrases(claims)).joined(separator: ". ") }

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

  func clause(_ claim: Claim) -> String { Self.clause(phrase(claim)) }

  private static func clause(_ phrase: Phrase) -> String { phrase.node.map { "\(nodeName($0)) \(phrase.text)" } ?? phrase.text }

  func phrase(_ claim: Claim) -> Phrase {
    switch claim {
    case .notYet(.commit(let index, let content)):
      (nil, content.map { "\(explainer.quoted($0)) is not committed at index \(index)" } ?? "index \(index) is not committed")
    case .notYet(.elect(let node)): (node, "is not the leader")
    case .notYet(.fastTrack): (nil, "the fast track cannot open without a current leader")
    case .notYet(.read(let number)): (nil, "read \(number) has not been answered")
    case .notYet(.lag(let node)): (node, "has not caught up")
    case .noSuchNode(let node): (nil, "there is no \(nodeName(node))")
    case .unrecorded(let node): (node, "has no recording for this moment, so its state is unknown")
    case .fault(let fault): Self.phrase(fault)
    case .ruleOff(let mutant): (nil, explainer.switchedOff(mutant))
    case .inFlight(let item): (nil, "\(name(item)) is \(item.isHeld ? "held back" : "in flight")")
    case .undeliverable(let item): (nil, "\(name(item)) \(item.isDroppedByLink ? "was lost on the link" : "cannot be delivered")")
    case .nothingInFlight(let node, let receiver, let quorum):
      (nil, "no \(Self.messages(quorum)) is in flight between \(nodeName(receiver)) and \(nodeName(node))")
    case .replyMissing(let node, let receiver, let quorum):
      (node, "has stored \(Self.stored(quorum)) has not reached \(nodeName(receiver)) and is not in flight")
    case .pendingWrites(let node, let count, let only):
      (
        node,
        (only.map { "has not written \($0.phrase(at: node)) to disk yet" } ?? "is waiting for its disk")
          + " (\(counted(count, "write")) queued)"
      )
    case .count(_, let count): (nil, "\(count.title): \(count.progress)")

    case .leads(let node, let term): (node, "is the leader of term \(term)")
    case .noLeader: (nil, "there is no leader")
    case .lastLeaderDown(let node, let term): (nil, "\(nodeName(node)), which led term \(term), is down")
    case .knowsNoLeader(let node): (node, "does not know of a leader")
    case .deposed(let node, let term, let others):
      (node, "is a stale leader, because \(subject(others, "has", "have")) moved past term \(term)")
    case .higherTerm(let node, let term, let other): (node, "is in term \(term), which is later than term \(other)")
    case .campaigning(let nodes, let isPreVote):
      (
        nodes.count == 1 ? nodes[0] : nil,
        "\(nodes.count == 1 ? "has" : "\(nodeNames(nodes)) have") started \(isPreVote ? "a pre-vote" : "an election")"
      )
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
    case .lease(let node, let leader, let ticks):
      (
        node,
        "ignores vote requests outside a leadership transfer "
          + (node == leader
            ? "while it leads" : "until \(nodeName(leader))'s lease expires, after \(counted(ticks, "more tick")) of silence")
      )
    case .transferring(let leader, let node):
      (leader, "is transferring leadership to \(nodeName(node)), so no new proposal gets into its \(approval)log meanwhile")
    case .timeoutNowLost(_, let node):
      (node, "has not campaigned, and no \(MessageKind.timeoutNow) is on its way to it")

    case .committed(let index, let value, _, _, 0): (nil, "index \(index) is committed: the run starts with \(value.phrase) there")
    case .committed(let index, let value, let track, let node, let event):
      (nil, "index \(index) is committed: \(nodeName(node)) committed \(value.phrase) there\(explainer.onTrack(track)) in event \(event)")
    case .unaware(let leader, let first, let last):
      (nil, "the leader, \(nodeName(leader)), does not know yet that \(indexRange(first, last)) \(first < last ? "are" : "is") committed")
    case .unknownToRunningNodes: (nil, "no running node knows of that commit yet")
    case .earlierUncommitted(let first, let last): (nil, "\(indexRange(first, last)) must commit first")
    case .olderTerm(let leader, let index, let term, let own):
      (
        nil,
        "the entry at index \(index) is from term \(term), and a leader counts replicas only for entries of its own term, so "
          + "\(nodeName(leader)) will treat it as committed once index \(own) commits"
      )
    case .holds(let node, let index, let value): (node, "has \(value.phrase) at index \(index)")
    case .nothingAt(let leader, let index): (leader, "has no \(entry) at index \(index) yet")
    case .nothingProposed: (nil, "no proposal for that index is under way")
    case .pending(let proposal): (nil, "\(proposal.value.phrase) \(Self.place(of: proposal))")
    case .appendLost(let node, let leader, let index, let loss):
      (node, "is missing \(entry) \(index), " + (loss.map(Self.cause) ?? "although \(nodeName(leader)) has sent it"))
    case .proposalEnded(let ending): Self.phrase(ending)
    case .direct(let node, let index, let claim): Self.phrase(claim, of: node, at: index)
    case .proposalLost(let request): (nil, "\(request.value.phrase), proposed in event \(request.event), is in no log or message")
    case .proposalStranded(let request, let node, let index):
      (
        nil,
        "\(request.value.phrase), proposed in event \(request.event), is at index \(index) in a part of \(nodeName(node))'s log that "
          + "conflicts with another leader's entries"
      )

    case .noLeaderToFollow(let node): (node, "has no current leader to catch up with")
    case .commitUnknown(let node, _, let index): (node, "does not know yet that index \(index) is committed")
    case .caughtUp(let node, let leader, let last): (node, "has all of \(nodeName(leader))'s log, up to index \(last)")
    case .lacks(let node, _, let first, let last):
      (node, "is missing \(first < last ? approval + "entries" : entry) \(indexes(first, last))")
    case .unacknowledged(let node, let leader, let last):
      (node, "has the whole log on disk, but \(nodeName(leader)) has not received its acknowledgement of index \(last)")
    case .conflict(let node, let leader, let index):
      (node, "has entries that conflict with \(nodeName(leader))'s log from index \(index) on")
    case .unapplied(let node, let commit, let applied):
      (node, "knows that index \(commit) is committed, but has only applied up to index \(applied)")
    case .progress(let leader, let node, let state, let match, let next, let isPaused):
      (
        leader,
        "is \(Self.activity(state, nodeName(node))) (match index \(match), next index \(next))\(isPaused ? " and is waiting for a reply" : "")"
      )
    case .windowFull(let leader, let node, let messages, let bytes):
      (
        leader,
        "has reached its flow-control limit for \(nodeName(node)), with \(counted(messages, "unacknowledged append")) "
          + "(\(counted(Int(clamping: bytes), "byte")))"
      )
    case .diskLostEntries(let node, let leader, let last, let match, let late):
      (
        node,
        "has lost entries from its disk: it acknowledged index \(match) to \(nodeName(leader)), but its log now ends at index \(last)"
          + (late.map { ". " + $0.text } ?? "")
      )
    case .needsSnapshot(let node, let leader, let compacted):
      (node, "needs a snapshot, because \(nodeName(leader)) has compacted its log up to index \(compacted)")
    case .snapshotPredates(let node, let leader, let index):
      (leader, "cannot send its snapshot at index \(index), which does not list \(nodeName(node)) as a member")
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
    case .pendingChange(let node, let index, let change, let isCommitted):
      (
        nil,
        "index \(index), \(change.phrase), is \(isCommitted ? "committed, but \(nodeName(node)) has not applied it" : "not committed") yet"
      )
    case .votersAfterChange(_, let incoming, let outgoing):
      (
        nil,
        "once that change is applied, a commit needs a majority of \(nodeNames(incoming))"
          + (outgoing.isEmpty ? "" : ", and a majority of \(nodeNames(outgoing))")
      )
    case .stuckJoint(let leader):
      (leader, "could not leave it during a leadership transfer, which then failed, and will try again only when it applies another entry")
    case .explicitJoint: (nil, "the joint configuration lasts until you run \(commands([.leaveJoint]))")

    case .readAnswered(let answer):
      (answer.request.node, "answered the read in event \(answer.event): \(Outcome.reading(answer.request.key, answer.value))")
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
    case .undecided(let leader, let index, let voted, let needed):
      (
        leader,
        "has not chosen a value for index \(index) yet"
          + (needed == 0 ? ". It is eager, so it does not wait for votes" : "")
          + (voted.count < needed
            ? ": it waits for \(counted(needed, "fast vote")) and has \(voted.isEmpty ? "none" : "\(voted.count)")" : "")
      )
    case .fastVoted(let node, _, let index, let value): (node, "voted for \(value.phrase) at index \(index)")
    case .fastQuorumLost(let leader, let index):
      (leader, "cannot commit index \(index) on the fast track: too many nodes have voted for different values")

    case .after(let inputs, .count(_, let count)): (nil, "\(count.title) after \(commands(inputs)): \(count.progress)")
    case .after(_, .wouldCommit(let entry, let commits)): phrase(.wouldCommit(entry: entry, commits: commits))
    case .after(_, .wouldEnd(_, let outcome)): (nil, "in that case \(outcome.text)")
    case .after(let inputs, let claim): (nil, "after \(commands(inputs)), \(clause(claim))")
    case .wouldRespond(let node, let verdict, let overtaking):
      (
        node,
        Self.response(verdict, of: node)
          + (overtaking == nil ? "" : " if the vote request arrived before the messages now in flight")
      )
    case .wouldRespondLater(let node, .refuses(_, _, .logNotUpToDate, _, _)):
      (node, "would refuse \(Self.inOrder), because by then its own log would be more up to date")
    case .wouldRespondLater(let node, let verdict): (nil, "\(Self.inOrder), \(nodeName(node)) \(Self.response(verdict, of: node))")
    case .wouldCount(let node, _, let quorum): (node, "would \(Self.reply(quorum)) \(Self.inOrder)")
    case .wouldWin(_, let winner?): (winner, "would win \(Self.inOrder)")
    case .wouldWin(let candidates, nil):
      candidates.count == 1 ? (candidates[0], "would not win \(Self.inOrder)") : (nil, "none of them would win \(Self.inOrder)")
    case .wouldProposeClassic(let node, let reason): (node, "would not use the fast track: \(reason.words.text)")
    case .wouldForward(let node, let hasStaleSlots):
      (
        node,
        "would not use the fast track: it \(hasStaleSlots ? "has a stale self-approved entry" : "assumes that it is behind the leader")"
      )
    case .staleSlot(let node, let index, let value): (node, "has \(value.phrase) at index \(index), but does not vote for a stale proposal")
    case .wouldDropProposal(let leader): (leader, "would drop a new proposal, because its uncommitted entries have reached their limit")
    case .wouldCommit(let entry, let commits):
      (
        nil,
        "if the cluster then keeps running, \(valuesAt([entry])) would \(commits ? "still commit" : "lose that index to another entry")"
      )
    case .wouldEnd(_, let outcome): (nil, "if this event is followed only by deliveries in order, \(outcome.text)")
    case .noFastCommit(_, _, _, .classicTrack): (nil, "however, no node would propose on it now. A leader never does")
    case .noFastCommit(let leader, _, _, .soleVoter): (nil, "however, \(nodeName(leader)) is the only voter, so it needs no fast quorum")
    case .noFastCommit(let leader, _, _, .leaderChanges):
      (nil, "however, \(Self.inOrder), a value proposed now would not commit fast, and \(nodeName(leader)) would lose its leadership")
    case .noFastCommit(_, _, _, .lostIndex(let index, let proposer)):
      (nil, "however, a value proposed now at \(nodeName(proposer)) would lose index \(index) to another entry \(Self.inOrder)")
    case .noFastCommit(_, let voters, let needed, .missingVotes(let proposer)):
      (
        nil,
        "however, \(Self.inOrder), a value proposed now at \(nodeName(proposer)) would not commit on the fast track. A fast commit needs "
          + "\(counted(needed, "vote")), and "
          + (voters.isEmpty ? "none would reach the leader and count" : "only those from \(nodeNames(voters)) would count")
      )
    case .noFastCommit(_, _, _, .other):
      (nil, "however, a value proposed now would not commit on the fast track at its first attempt \(Self.inOrder)")
    case .enough(_, let opening, let way): (nil, Self.after(opening) + way.text)
    case .notEnough(_, let opening): (nil, Self.after(opening) + "delivering the messages in flight is not enough")
    case .wait(_, let wait): (nil, wait.isEnough ? "waiting is enough" : "if you only wait, \(wait.outcome)")
    case .slowRoundTrip: (nil, "so a round trip outlasts the election timeout")
    case .cause(let goal, _, let isOnlyDelayed, let proposer):
      (nil, "with that fixed, \(Self.hope(for: goal.subject, proposer: proposer))" + (isOnlyDelayed ? " sooner" : ""))
    case .fate(let entry, let fate, let leader): (nil, Self.verdict(on: entry, fate, undecidedLeader: leader))
    case .remedy(_, let remedy): (nil, "with the commands that the answer advises, \(remedy.outcome.text)")
    }
  }
}

extension Wording {
  static func after(_ inputs: [Input]) -> String { inputs.isEmpty ? "" : "after \(commands(inputs)), " }

  private static func place(of proposal: PendingProposal) -> String {
    let (node, index): (String, LogIndex) = (nodeName(proposal.node), proposal.entry.index)
    return switch proposal.place {
    case .leaderLog: "is at index \(index) in the leader's log"
    case .message: "has been forwarded by \(node)"
    case .proposer where !proposal.hasIndex: "has lost its index to another value, and is waiting at \(node) for another attempt"
    case .proposer: "is waiting at \(node), which proposed it for index \(index)"
    case .held: "has lost its index, and \(node) holds its handover until it can append or forward it"
    case .log: "is at index \(index) in \(node)'s log"
    case .slot: "is self-approved at index \(index) on \(node), but no node is proposing it"
    }
  }

  private static func cause(of loss: EntryLoss) -> String {
    switch loss.cause {
    case .network: "because the append that carried it was lost in event \(loss.event)"
    case .rejection: "because it rejected the append that carried it in event \(loss.event)"
    case .crash: "because it crashed in event \(loss.event), before the entry reached its disk"
    case .disk: "because its disk lost it in event \(loss.event)"
    }
  }

  private static func phrase(_ fault: Fault) -> Phrase {
    let fix: String = " (fix: \(commands(fault.fix)))"
    return switch fault {
    case .down(let node): (node, "is down" + fix)
    case .armedCrash(let node): (node, "is set to crash at its next write" + fix)
    case .stalledDisk(let node): (node, "has a stalled disk" + fix)
    case .pausedApplication(let node): (node, "has stopped applying entries" + fix)
    case .cut(let link): (nil, "the link \(link.phrase) is cut" + fix)
    case .blocked(let link, let kind): (nil, "the link \(link.phrase) blocks \(kind)" + fix)
    case .lossy(let link, let percent): (nil, "the link \(link.phrase) loses \(percent)% of its messages" + fix)
    case .held(let number, let link): (nil, "message \(number) \(link.phrase) is held back" + fix)
    case .slow(let link, let time, _): (nil, "the link \(link.phrase) takes \(time / 1000) ms" + fix)
    case .delayed(let number, let link, let time): (nil, "message \(number) \(link.phrase) is not due for \(time / 1000) ms" + fix)
    case .clock(let node, let percent): (node, "has a clock that runs at \(percent)% of the usual speed" + fix)
    }
  }

  /// Names a message and summarizes its contents, as in `MsgApp #13 from S1 to S2 (‘x’ at index 2)`.
  private func name(_ item: InFlightMessage) -> String {
    let message: Message = item.message
    let content: String? =
      switch message.kind {
      case _ where message.isCopy: explainer.text(of: message)
      case .append, .fastProposal: valuesAt(message.entries)
      case .propose: list(message.entries.map { EntryValue($0).phrase })
      case .fastVote where message.reject: message.rejectHint == 0 ? "a request for the value" : "a refusal"
      case .fastVote: "a vote for \(valuesAt(message.entries.map { ($0.index, explainer.value(of: $0).phrase) }))"
      case .appendResponse: message.reject ? "a rejection" : "an acknowledgement of index \(message.index)"
      case .voteResponse, .preVoteResponse: message.reject ? "vote refused" : "vote granted"
      case .snapshot: message.snapshot.map { "up to index \($0.index)" }
      default: nil
      }
    return "\(message.kind) #\(item.number) \(item.link.phrase)" + (content.map { " (\($0))" } ?? "")
  }

  private static func response(_ verdict: Verdict, of node: NodeID) -> String {
    switch verdict {
    case .grants(let candidate, let term, let isPreVote):
      "would grant \(nodeName(candidate)) its \(isPreVote ? "pre-vote" : "vote") for term \(term)"
    case .refuses(_, _, .leaseNotExpired, _, _): "would ignore the request, because the leader's lease has not expired"
    case .refuses(let candidate, _, let reason, let candidateLast, let ownLast):
      "would refuse, because \(reason.phrase(voter: node, candidate: candidate, candidateLast, ownLast))"
    case .rejectsAppend(_, let previous):
      "would reject an append that starts after index \(previous), because it has no matching entry there"
    case .follows(let leader, let term): "would hear from \(nodeName(leader)), the leader of term \(term), and give up its campaign"
    case .refusesProposal(_, .gateClosed(_, let term)): "cannot cast a fast vote, because it has no entry from term \(term) yet"
    case .refusesProposal(let index, .covered): "would not vote, because it would already have the leader's entry at index \(index)"
    case .keepsSlot(let index): "would not vote for a new proposal at index \(index), because it would already have another value there"
    case .refusesProposal(_, .beyondWindow(let last)): "would not vote, because it accepts proposals only up to index \(last)"
    }
  }

  private static func messages(_ quorum: Quorum) -> String {
    switch quorum {
    case .acknowledgements(let index): "append or acknowledgement of index \(index)"
    case .fastVotes(let index): "proposal or vote for index \(index)"
    case .votes: "vote request or reply"
    case .confirmations: "heartbeat or reply for this read"
    }
  }

  private static func stored(_ quorum: Quorum) -> String {
    switch quorum {
    case .acknowledgements(let index): "index \(index), but its acknowledgement"
    case .fastVotes(let index): "a value at index \(index), but its vote"
    case .votes, .confirmations: "the request, but its reply"
    }
  }

  private static func reply(_ quorum: Quorum) -> String {
    switch quorum {
    case .acknowledgements(let index): "acknowledge index \(index)"
    case .fastVotes(let index): "send a vote or an acknowledgement for index \(index)"
    case .votes: "have its vote counted"
    case .confirmations: "confirm the leader"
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

extension Outcome {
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
  public var text: String {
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
    let name: String = "deliver \(kind)\(isSent ? " #\(message)" : "") (\(nodeName(link.from))→\(nodeName(link.to)))"
    guard receiverWriteCount > 0 else { return name + rest }
    return "\(name), run \(commands(Array(repeating: .persist(link.to), count: receiverWriteCount))) and deliver the reply"
  }
}
