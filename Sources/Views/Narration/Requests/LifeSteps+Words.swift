import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Simulation
import TextFormats

extension LifeSteps {
  mutating func describe(_ event: LifeEvent, messages: Set<MessageNumber>) {
    if isEmpty { describeStart(event) }
    for fact in event.record.facts {
      describeFault(fact, event, messages: messages)
      describeElection(fact, event)
      if case .read = event.request.subject {
        describeRead(fact, event)
      } else if !event.former.isCommitted {
        describeValue(fact, event)
      }
    }
    describeEnd(event)
  }

  private mutating func describeStart(_ event: LifeEvent) {
    let node = event.request.node
    let name = nodeName(node)
    for case .decision(node, .fastProposed(let index, let proposed, 1)) in event.record.facts {
      content = proposed
      return add(.progress, "\(name) proposes it for index \(index)")
    }
    let reason = event.result?.request.fallBacks.first?.wordings.last.map { ": \($0)" } ?? ""
    if let forward = event.record.context.sent.first(where: { $0.kind == .propose || $0.kind == .readIndex }) {
      return add(.progress, "\(name) forwards it to \(nodeName(forward.link.to))" + reason)
    }
    // The leader's append is the first step.
    if event.isInLog(of: node, at: event.request.index) { return }
    let knowsLeader = event.cluster.running(node)?.replica.leader != noNode
    add(.progress, "\(name) gets the request" + (knowsLeader ? "" : ", but knows no leader"))
  }

  private mutating func describeEnd(_ event: LifeEvent) {
    if let commit = event.commit {
      let track = commit.track == .fast ? " on the fast track" : ""
      let cost = event.result.map { $0.request.cost(until: $0.request.commit) } ?? ""
      let detour = event.result?.outcome == .fellBack && !commit.isDirect ? event.result?.route.last : nil
      add(.commit, "\(nodeName(commit.committedBy)) commits it" + track + cost + (detour.map { ", not fast: \($0)" } ?? ""))
    }
    let name = nodeName(event.request.node)
    if let loss = event.loss {
      add(.loss, "it is lost: " + loss)
    } else if let request = event.result?.request, let answer = request.answer {
      add(.answer, "\(name) answers its client" + request.cost(until: answer))
    } else if event.isAnswered {
      add(.answer, "\(name) knows that the change is committed")
    }
  }

  // MARK: Values and reads

  private mutating func describeValue(_ fact: Fact, _ event: LifeEvent) {
    switch fact {
    case .decision(let node, .moved(let moved, _, let index)) where moved == content:
      add(.progress, "the leader \(nodeName(node)) moves it to index \(index)")
    case .decision(let node, let decision):
      describeVoting(decision, at: node, event)
      describeLog(decision, at: node, event)
    case .handedOver(let node, let handover) where handover.content == content:
      let winner = rival(event.cluster.commits[handover.lostIndex]?.value)
      add(.rival, "index \(handover.lostIndex) went to \(winner), so \(nodeName(node)) hands it to the leader")
    case .delivered(let item) where item.message.kind == .voteResponse && item.message.entries.contains(where: event.request.isCopy):
      guard event.record.context.summary(of: item.message.to)?.role == .candidate else { return }
      let candidate = nodeName(item.message.to)
      add(.election, item.sender, "reports it in its vote for \(candidate)", "report it in their votes for \(candidate)")
    default: break
    }
  }

  private mutating func describeVoting(_ decision: Decision, at node: NodeID, _ event: LifeEvent) {
    guard let content else { return }
    let name = nodeName(node)
    switch decision {
    case .slotFilled(_, content, _, _, _) where node != event.request.node:
      if event.isVoter(node) && event.isUnwritten(at: node) {
        add(.progress, node, "receives it, but must write it before voting", "receive it, but must write it before voting")
      } else if event.isVote(of: node) {
        add(.progress, node, "receives it and votes for it", "receive it and vote for it")
      } else if event.isVoter(node) {
        add(.progress, node, "receives it, but cannot vote yet", "receive it, but cannot vote yet")
      }
    case .slotTaken(_, let held, content) where held != content && event.isVote(of: node) && !event.hasWaitingWrites(node):
      let other = rival(event.cluster.values.value(of: held))
      add(.rival, node, "has already voted for \(other)", "have already voted for \(other)")
    case .slotTaken(let index, let held, content) where held != content,
      .slotRefused(let index, content, .covered(_, let held)) where held != content && event.cluster.leader != nil:
      let other = rival(event.cluster.values.value(of: held))
      add(.rival, node, "already has \(other) at index \(index)", "already have \(other) at index \(index)")
    case .slotRefused(_, content, .gateClosed) where node != event.request.node:
      add(.progress, node, "takes no proposal before a leader's no-op", "take no proposal before a leader's no-op")
    case .fastProposalRepeated(let index, content): addOnce(.progress, "\(name) starts resending it for index \(index)")
    case .decided(let index, content, _, _, _, _, _): add(.progress, "\(name) chooses it for index \(index)")
    case .decided(event.former.index, let chosen, _, _, _, _, _) where event.isOnOwnSide(node):
      let other = rival(event.cluster.values.value(of: chosen))
      add(.rival, "\(name) chooses \(other) for index \(event.former.index)")
    case .proposalSettled(.reproposed(content, let from, let to)):
      let winner = rival(event.cluster.commits[from]?.value)
      add(.rival, "index \(from) went to \(winner), so \(name) retries at index \(to)")
    case .proposalSettled(.unknown(content, _)): add(.fault, "\(name) stops resending it")
    case .slotReplaced(_, content, _) where event.cluster.running(node)?.role == .leader:
      add(.rival, "\(name) replaces it with another entry")
    case .slotReplaced(_, content, _): add(.rival, node, "replaces it with the leader's entry", "replace it with the leader's entry")
    default: break
    }
  }

  private mutating func describeLog(_ decision: Decision, at node: NodeID, _ event: LifeEvent) {
    let own = event.request.index
    switch decision {
    case .appended(let index, _, let content, _) where !content.isMoved && event.isInLog(of: node, at: index):
      add(.progress, "the leader \(nodeName(node)) appends it at index \(index)")
    case .appendAccepted(_, let previous, let last, _) where previous.index < own && own <= last:
      if event.isInLog(of: node, at: own) { add(.progress, node, "adds it to its log", "add it to their logs") }
    case .entriesCut(_, let positions, let contents):
      guard let place = positions.firstIndex(where: { $0.index == own }), !event.isInLog(of: node, at: own) else { return }
      let values = event.cluster.values
      let dropped = values.value(of: contents[place]) ?? values.value(at: positions[place])
      if dropped == event.result?.request.value { add(.rival, node, "removes it from its log", "remove it from their logs") }
    default: break
    }
  }

  private mutating func describeRead(_ fact: Fact, _ event: LifeEvent) {
    guard let read = event.request.pendingRead(in: event.cluster) else { return }
    var isOwn = event.record.number == read.event
    for case .delivered(let item) in event.record.facts { isOwn = event.request.isCarried(by: item.message, in: event.cluster) }
    switch fact {
    case .readRepeated(let repeated) where repeated.number == read.number: add(.progress, read.node, "asks again", "ask again")
    case .confirming(let node, _) where isOwn: addOnce(.progress, "\(nodeName(node)) asks a majority to confirm that it still leads")
    case .decision(let node, .readPostponed) where isOwn: addOnce(.progress, "\(nodeName(node)) must commit its no-op first")
    case .decision(let node, .readIndexed(let index, read.node)) where event.changesCause:
      addOnce(.progress, "\(nodeName(node)) allows a read at index \(index)")
    default: break
    }
  }

  // MARK: Elections and faults

  private mutating func describeElection(_ fact: Fact, _ event: LifeEvent) {
    switch fact {
    case .decision(let node, .campaignStarted(let term, let isPreVote, _)) where event.cluster.actingLeader == nil:
      guard event.isOnOwnSide(node) else { return }
      if let failed = contestedTerm, failed < term { addOnce(.election, "nobody has won term \(failed), so another election is needed") }
      if isPreVote { return add(.election, node, "asks for pre-votes", "ask for pre-votes") }
      // A node that has missed an election may campaign for a term that is already won.
      contestedTerm = term > event.cluster.leaderTermLast ? term : nil
      add(.election, node, "campaigns for term \(term)", "compete for term \(term)")
    case .decision(let node, .roleChanged(.follower, let term, _)):
      guard let former = event.record.context.summary(of: node), former.role == .leader else { return }
      addOnce(.election, "\(nodeName(node)) steps down " + (term > former.term ? "on hearing of term \(term)" : "in term \(term)"))
    case .decision(let node, .roleChanged(.leader, let term, _)):
      contestedTerm = nil
      let victory = "\(nodeName(node)) wins term \(term)"
      if case .read = event.request.subject { return add(.election, victory) }
      if event.former.isCommitted { return add(.election, victory) }
      let index = event.cluster.node(node).flatMap { event.request.logIndex(at: $0, in: event.cluster) }
      add(.election, victory + (index.map { ", and keeps it at index \($0)" } ?? ", without it in its log"))
    default: break
    }
  }

  private mutating func describeFault(_ fact: Fact, _ event: LifeEvent, messages: Set<MessageNumber>) {
    switch fact {
    case .crashed(let node, _):
      let wasLeader = event.record.context.summary(of: node)?.role == .leader
      let losesCopy = event.formerDiskQueues.contains(node) && !Whereabouts(of: event.request, in: event.cluster).holders.contains(node)
      guard wasLeader || losesCopy || node == event.request.node || event.changesCause else { return }
      var remark = losesCopy ? " before writing it to disk" : ""
      if node == event.request.node { remark += ", with the client still waiting" }
      add(.fault, (wasLeader ? "the leader " : "") + "\(nodeName(node)) crashes" + remark)
      crashedNodes.insert(node)
    case .restarted(let node, _):
      let wasCrashTold = crashedNodes.remove(node) != nil
      guard wasCrashTold || event.changesCause || node == event.request.node else { return }
      add(.repair, "\(nodeName(node)) restarts")
    case .dropped(let item) where messages.contains(item.number): describeMishap("is dropped", of: item, event)
    case .held(let item) where messages.contains(item.number): describeMishap("is held", of: item, event)
    case .delayed(let item, _) where messages.contains(item.number): describeMishap("is delayed", of: item, event)
    case .lost(let item, let status) where messages.contains(item.number):
      // A node that is down loses everything, which the waits say once.
      let isForward = item.message.kind == .propose || item.message.kind == .readIndex
      let mishap = status == .cutOff ? "is lost on a cut link" : "is lost"
      if status != .receiverDown || isForward { describeMishap(mishap, of: item, event) }
    default: if event.changesCause, let change = fact.faultOrRepair { add(change.kind, change.text) }
    }
  }

  private mutating func describeMishap(_ mishap: String, of item: InFlightMessage, _ event: LifeEvent) {
    let message = item.message
    let isCarrier = event.request.isCarried(by: message, in: event.cluster)
    let isNotice = event.request.isCommitted && message.to == event.request.node && message.announcesCommit(of: event.request.index)
    let start: String
    switch message.kind {
    case .propose, .readIndex: start = "the forwarded request to "
    case .readIndexResponse: start = "the read index for "
    case .fastProposal where isCarrier: start = "the proposal to "
    case .fastVote where isCarrier && !message.reject: start = "the vote from "
    case .appendResponse where event.isAcknowledged(by: item): start = "the ack from "
    case .append where isNotice: start = "the commit notice to "
    case .append where isCarrier: start = "the append to "
    default: return
    }
    let isReply = message.kind == .fastVote || message.kind == .appendResponse
    add(.fault, isReply ? item.sender : message.to, Pattern(start: start, singular: " " + mishap, plural: " " + mishap))
  }
}

extension Fact {
  fileprivate var faultOrRepair: (kind: RequestLife.Step.Kind, text: String)? {
    switch self {
    case .linksCut: (.fault, "links are cut")
    case .kindBlocked(_, _, true): (.fault, "messages are blocked")
    case .lossSet(_, let percent) where percent > 0: (.fault, "links start losing \(percent)% of their messages")
    case .linksHealed(let links) where links.count == 1: (.repair, "a cut link heals")
    case .linksHealed: (.repair, "cut links heal")
    case .lossSet, .linksRestored: (.repair, "links stop losing messages")
    case .kindBlocked, .allKindsUnblocked: (.repair, "messages are unblocked")
    case .released: (.repair, "a held message is released")
    case .diskStalled(let node, true): (.fault, "\(nodeName(node))'s disk stalls")
    case .diskStalled(let node, false): (.repair, "\(nodeName(node))'s disk resumes")
    case .diskFailed(let fault): (.fault, "\(nodeName(fault.node))'s disk loses data")
    case .applicationHeld(let node, true): (.fault, "\(nodeName(node))'s application pauses")
    case .applicationHeld(let node, false): (.repair, "\(nodeName(node))'s application resumes")
    default: nil
    }
  }
}
