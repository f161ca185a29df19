import Raft
import Simulation

extension WaitCause {
  /// The cause without what it expects to happen next, which may not.
  package var fact: String {
    switch self {
    case .resend: "it is not on its way to the leader"
    // The time without a leader may have begun before the request.
    case .noLeader: "it waits for an election"
    case .messages(_, _, isOnSlowLinks: false), .otherTraffic: "messages are in flight"
    case .rival(let index, let value, let proposer, isKnown: true):
      "\(nodeName(proposer)) has not retried, although index \(index) went to \(FallBack.label(value))"
    // The fault may be older than this wait, and may outlast it.
    case .obstructed: "it waits because " + wordings[0]
    default: wordings[0]
    }
  }

  /// The ways to give the cause, longest first. Empty for ordinary messages in flight, which the board draws.
  package var wordings: [String] {
    switch self {
    case .messages(_, _, isOnSlowLinks: false), .otherTraffic: return []
    case .messages(_, let receivers, isOnSlowLinks: true):
      let wait = "it waits for a slow link"
      return receivers.isEmpty ? [wait] : ["\(wait) to \(nodeNames(receivers))", wait]
    case .disks(let nodes): return ["it waits for a disk write at \(nodeNames(nodes))", "it waits for a disk"]
    case .obstructed(let obstruction): return obstruction.wordings
    case .noLeader: return ["there is no leader"]
    case .election: return ["it waits for a new leader"]
    case .timer: return ["it waits for a timer"]
    case .successor(let leader, let isCutOff):
      let lack = nodeName(leader) + (isCutOff ? " is cut off from the majority" : " has no majority")
      return ["it waits for a new leader, because \(lack)", "it waits for a new leader"]
    case .staleLeader(let node, let hasSuccessor):
      let name = nodeName(node)
      let wait = "it waits for a new leader"
      guard hasSuccessor else { return ["\(wait), because too many voters have left the term of the leader \(name)", wait] }
      return ["\(name) is a stale leader, without a majority", "\(name) is a stale leader"]
    case .heartbeat(let leader): return ["it waits for \(nodeName(leader))'s heartbeat round", "it waits for a heartbeat round"]
    case .resend(let node): return ["it waits for \(nodeName(node))'s timer to send it again", "it waits to be sent again"]
    case .moreVotes(let leader, let hasHeldMessages):
      let wait = "\(nodeName(leader)) waits for more votes"
      return [wait + (hasHeldMessages ? ", while messages are held" : ", or for its timer"), wait]
    case .transfer(let leader, let target):
      return ["\(nodeName(leader)) is transferring leadership to \(nodeName(target))", "it waits for a transfer"]
    case .noOp(let leader): return ["it waits for \(nodeName(leader))'s no-op to commit", "it waits for a no-op"]
    case .contestedIndex(let index): return ["it waits for the outcome at index \(index)"]
    case .earlierIndex(let index): return ["it waits for index \(index) to be decided", "it waits for index \(index)"]
    case .rival(let index, let value, let proposer, let isKnown):
      let loss = "index \(index) went to \(FallBack.label(value))"
      let next = isKnown ? "has not retried" : "has not heard of that commit"
      return ["\(loss), and \(nodeName(proposer)) \(next)", loss]
    case .handover(let node): return ["\(nodeName(node)) holds it until a leader can take it", "\(nodeName(node)) holds it"]
    case .stranded(let holders, let leader):
      let lack = "the leader \(nodeName(leader))'s log lacks it"
      return holders.isEmpty ? [lack] : ["only \(subject(holders, "has", "have")) it; \(lack)", lack]
    case .strayMessage(let node):
      return ["it is only in a message to \(nodeName(node)), which cannot take it now", "\(nodeName(node)) cannot take it now"]
    case .abandoned(let holders):
      let place = holders.isEmpty ? "it is only in messages" : "only \(subject(holders, "has", "have")) it"
      return ["\(place), and no node will propose it again", "no node will propose it again"]
    case .removedCarrier(let node):
      return ["\(nodeName(node)) is removed before it can pass the value on", "\(nodeName(node)) is removed first"]
    case .givingUp(let node):
      return ["\(nodeName(node)) will give up on it before a leader takes it", "\(nodeName(node)) will give up on it"]
    case .notMember(let node):
      return ["\(nodeName(node)) is not a member, so it is not told", "\(nodeName(node)) is not a member"]
    case .laterTerm(let node, let leader):
      return ["\(nodeName(node)) is in a later term than the leader \(nodeName(leader))", "\(nodeName(node)) is in a later term"]
    }
  }
}

extension WaitCause {
  /// What ended the wait, as in "it waited for …". Nil for messages, and for a lost index, which a row tells anyway.
  package var awaited: String? {
    switch self {
    case .messages, .otherTraffic, .disks, .rival: nil
    case .noLeader, .election, .successor, .laterTerm, .staleLeader(_, hasSuccessor: false): "an election"
    case .staleLeader(_, hasSuccessor: true): "a majority"
    case .transfer: "a transfer of leadership"
    case .obstructed(let obstruction): obstruction.awaited
    case .heartbeat, .noOp: "a heartbeat"
    case .moreVotes: "more votes"
    case .earlierIndex(let index), .contestedIndex(let index): "index \(index)"
    case .timer, .resend: "a timer"
    case .handover, .stranded, .strayMessage, .abandoned, .removedCarrier, .givingUp: "a leader to take it"
    case .notMember(let node): "\(nodeName(node)) to hear of it"
    }
  }
}

extension Obstruction {
  fileprivate var wordings: [String] {
    let causes = clauses.joined(separator: ", and ")
    let consequence: String
    switch need {
    case .majority(let leader): consequence = "\(nodeName(leader)) has no majority"
    case .takeover(let leader, let isCutOff):
      consequence = nodeName(leader) + (isCutOff ? " is cut off from the majority" : " has no majority") + ", and no other node leads"
    case .election: consequence = "no leader can be elected"
    case .delivery: consequence = "it cannot reach the leader"
    case .answer: return [causes]
    }
    return faults.isEmpty ? [consequence] : ["\(consequence): \(causes)", causes]
  }

  fileprivate var awaited: String {
    switch (need, faults.first) {
    case (.majority, _), (.takeover, _), (.election, _): "a majority"
    case (_, .down(let node)?): "\(nodeName(node)) to restart"
    case (_, .stalledDisk(let node)?): "\(nodeName(node))'s disk"
    case (_, .pausedApplication(let node)?): "\(nodeName(node))'s application"
    default: "the network"
    }
  }

  /// One clause for each kind of fault.
  private var clauses: [String] {
    faults.byKind.map { group in clause(group[0], at: Set(group.map { $0.node(leader: hub) }).sorted()) }
  }

  private func clause(_ fault: Fault, at nodes: [NodeID]) -> String {
    let names = nodeNames(nodes)
    let hub = nodeName(hub)
    return switch fault {
    case .down: "\(subject(nodes, "is", "are")) down"
    case .stalledDisk: nodes.count == 1 ? "the disk of \(names) is stalled" : "the disks of \(names) are stalled"
    case .pausedApplication: "the application of \(names) is paused"
    case .cut: "\(subject(nodes, "is", "are")) cut off from \(hub)"
    case .blocked: "\(hub)'s messages with \(names) are blocked"
    case .lossy: "\(hub)'s messages with \(names) are all lost"
    case .held: "\(hub)'s messages with \(names) are held"
    case .clock: "the clock of \(names) is stopped"
    case .armedCrash, .slow, .delayed: "\(subject(nodes, "is", "are")) impaired"
    }
  }
}
