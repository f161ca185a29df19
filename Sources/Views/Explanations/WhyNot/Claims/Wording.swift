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
    case .pendingWrites(let node, let count, let only): (node, Self.pendingWrites(node, count, only))
    case .count(_, let count): (nil, "\(count.title): \(count.progress)")

    case .leads(let node, let term): (node, "is the leader of term \(term)")
    case .noLeader: (nil, "there is no leader")
    case .lastLeaderDown(let node, let term): (nil, "\(nodeName(node)), which led term \(term), is down")
    case .knowsNoLeader(let node): (node, "does not know of a leader")
    case .deposed(let node, let term, let others):
      (node, "is a stale leader, because \(subject(others, "has", "have")) moved past term \(term)")
    case .higherTerm(let node, let term, let other): (node, "is in term \(term), which is later than term \(other)")
    case .campaigning(let nodes, let isPreVote): Self.campaigning(nodes, isPreVote)
    case .notCampaigning(let node): (node, "is not campaigning")
    case .cannotCampaign(let node, let denial): (node, denial.words(at: node).text)
    case .ownVoteUnwritten(let node): (node, "has to write its own vote to disk before it can ask for votes or win")
    case .refused(let node, let candidate): (node, "has refused to vote for \(nodeName(candidate))")
    case .votedFor(let node, let other, let term): (node, "voted for \(other == node ? "itself" : nodeName(other)) in term \(term)")
    case .newerLog(let node, let last, let candidate, let other):
      (node, "has a more up-to-date log: it \(logEnd(last)), while \(nodeName(candidate))'s \(logEnd(other))")
    case .lease(let node, noNode, let ticks):
      (node, "ignores vote requests outside a leadership transfer for \(counted(ticks, "more tick")), because a lease may depend on it")
    case .lease(let node, let leader, _) where node == leader: (node, "ignores vote requests outside a leadership transfer while it leads")
    case .lease(let node, let leader, let ticks):
      (
        node,
        "ignores vote requests outside a leadership transfer until \(nodeName(leader))'s lease expires, after "
          + "\(counted(ticks, "more tick")) of silence"
      )
    case .transferring(let leader, let node):
      (leader, "is transferring leadership to \(nodeName(node)), so no new proposal gets into its \(approval)log meanwhile")

    case .committed(let index, let value, _, _, 0): (nil, "index \(index) is committed: the run starts with \(value.phrase) there")
    case .committed(let index, let value, let track, let node, let event):
      (nil, "index \(index) is committed: \(nodeName(node)) committed \(value.phrase) there\(explainer.onTrack(track)) in event \(event)")
    case .unaware(let leader, let first, let last):
      (nil, "the leader, \(nodeName(leader)), does not know yet that \(indexRange(first, last)) \(first < last ? "are" : "is") committed")
    case .unknownToRunningNodes: (nil, "no running node knows of that commit")
    case .commitErased(_, let faults): (nil, "the entry is on no node, because \(faults.phrase)")
    case .unawareOfRemoval(let node): (node, "is no longer a member, but does not know that")
    case .status(let value, let status): (nil, "\(value.phrase) is \(status.text)")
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
    case .appendLost(let node, let leader, let index): (node, "is missing \(entry) \(index), although \(nodeName(leader)) has sent it")
    case .proposalEnded(let ending): Self.phrase(ending)
    case .direct(let node, let index, let claim): Self.phrase(claim, of: node, at: index)
    case .proposalLost(let request, let reason): (nil, "\(request.value.phrase), proposed in event \(request.event), is lost: \(reason)")

    case .commitUnknown(let node, _, let index, isApplied: true): (node, "has applied index \(index), but its commit index is still lower")
    case .commitUnknown(let node, _, let index, _): (node, "does not know yet that index \(index) is committed")
    case .caughtUp(let node, let leader, let last): (node, "has all of \(nodeName(leader))'s log, up to index \(last)")
    case .lacks(let node, _, let first, let last):
      (node, "is missing \(first < last ? approval + "entries" : entry) \(indexes(first, last))")
    case .unacknowledged(let node, let leader, let last):
      (node, "has the whole log, but \(nodeName(leader)) has not received its acknowledgement of index \(last)")
    case .conflict(let node, let leader, let index):
      (node, "has entries that conflict with \(nodeName(leader))'s log from index \(index) on")
    case .unapplied(let node, let commit, let applied):
      (node, "knows that index \(commit) is committed, but has only applied up to index \(applied)")
    case .windowFull(let leader, let node, let count):
      (leader, "has reached its flow-control limit for \(nodeName(node)), with \(counted(count, "unacknowledged append"))")
    case .diskLostEntries(let node, let leader, let last, let match):
      (node, "has lost entries from its disk: it acknowledged index \(match) to \(nodeName(leader)), but its log now ends at index \(last)")
    case .needsSnapshot(let node, let leader, let compacted):
      (node, "needs a snapshot, because \(nodeName(leader)) has compacted its log up to index \(compacted)")
    case .snapshotPredates(let node, let leader, let index):
      (nil, "the snapshot on \(nodeName(leader))'s disk, at index \(index), does not list \(nodeName(node)) as a member")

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
    case .explicitJoint: (nil, "the joint configuration lasts until you run \(commands([.leaveJoint]))")

    case .readAnswered(let answer):
      (answer.request.node, "answered the read in event \(answer.event): \(GoalOutcome.reading(answer.request.key, answer.value))")
    case .noSuchRead(let read): (nil, "there is no read \(read)")
    case .readLost(let read): (nil, "read \(read) was lost when the node that received it crashed")
    case .readStatus(_, let status): (nil, "it is \(status.text)")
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
    case .undecided(let leader, let index, let voted, let needed): (leader, Self.undecided(index, voted, needed))
    case .fastVoted(let node, _, let index, let value): (node, "voted for \(value.phrase) at index \(index)")
    case .fastQuorumLost(let leader, let index):
      (leader, "cannot commit index \(index) on the fast track: too many nodes have voted for different values")

    case .after(let inputs, .count(_, let count)): (nil, "\(count.title) after \(commands(inputs)): \(count.progress)")
    case .after(_, .wouldEnd(_, let outcome)): (nil, "in that case \(outcome.text)")
    case .after(let inputs, let claim): (nil, "after \(commands(inputs)), \(clause(claim))")
    case .wouldVote(let node, let vote): (node, Self.words(for: vote, of: node))
    case .wouldFollow(let node, let leader, let term):
      (node, "would hear from \(nodeName(leader)), the leader of term \(term), and give up its campaign")
    case .wouldWin(_, let winner?): (winner, "would win \(Self.inOrder)")
    case .wouldWin(let candidates, nil):
      candidates.count == 1 ? (candidates[0], "would not win \(Self.inOrder)") : (nil, "none of them would win \(Self.inOrder)")
    case .wouldDropProposal(let leader): (leader, "would drop a new proposal, because its uncommitted entries have reached their limit")
    case .wouldEnd(_, let outcome): (nil, "if this event is followed only by deliveries in order, \(outcome.text)")
    case .missesFastTrack(let node, let fallBack):
      (nil, "however, in a copy of the cluster, a value proposed at \(nodeName(node)) " + Self.miss(fallBack))
    case .wait(let goal, let outcome, _): (nil, Self.outlook(outcome, for: goal))
    case .fate(let entry, let fate, let leader): (nil, Self.verdict(on: entry, fate, undecidedLeader: leader))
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
      case .loses(let value): "\(value.phrase) is lost"
      case .elected(let node): "\(nodeName(node)) is elected"
      case .fastTrackOpens where areFastProposalsOff: "the leader is ready for the fast track, but fast proposals are still switched off"
      case .fastTrackOpens(let leader):
        "the fast track opens at \(nodeName(leader))" + (lacksFastQuorum ? ", but faults leave too few voters for a fast commit" : "")
      case .reads(let node, let key, let value): "\(nodeName(node)) answers that \(Self.reading(key, value))"
      case .catchesUp(let node, let leader, let last): "\(nodeName(node)) catches up with \(nodeName(leader)) through index \(last)"
      }
    if case .loses = result { return what }
    if let replaced { return "\(what), instead of \(replaced.phrase)" }
    let leader: String = if case .elected(let node) = result { nodeName(node) } else { "The leader" }
    if !lost.isEmpty { return "\(what). \(leader) then lacks the committed \(valuesAt(lost)), so safety is violated" }
    let atRisk: [Entry] = endangered.filter { !superseded.contains($0) }
    return what + (superseded.isEmpty ? "" : ". The log does not keep \(valuesAt(superseded))")
      + (atRisk.isEmpty ? "" : ". \(leader) does not have \(valuesAt(atRisk)), and could overwrite \(atRisk.count == 1 ? "it" : "them")")
  }

  static func reading(_ key: String, _ value: String?) -> String { "‘\(key)’ \(value.map { "is ‘\($0)’" } ?? "has no value")" }
}
