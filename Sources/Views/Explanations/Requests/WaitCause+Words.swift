import Raft
import Simulation

extension WaitCause {
  /// The cause without what it expects to happen next, which may not.
  package var fact: String {
    switch self {
    case .successor(let leader, let isCutOff): nodeName(leader) + (isCutOff ? " is cut off from the majority" : " has no majority")
    case .resend: "it is not on its way to the leader"
    // The fault may be older than this wait.
    case .obstructed(let obstruction) where obstruction.need == .answer: "it waits because " + wordings[0]
    default: wordings[0]
    }
  }

  /// The ways to give the cause, longest first.
  package var wordings: [String] {
    switch self {
    case .messages(let errand, let receivers, let count, let isOnSlowLinks):
      let start = count == 1 ? "its \(errand.rawValue) is" : "its \(errand.plural) are"
      let whole = "\(start) in flight to \(nodeNames(receivers))"
      return isOnSlowLinks ? ["\(whole) on a slow link", "\(start) on a slow link"] : [whole, "\(start) in flight"]
    case .disks(let nodes): return ["it waits for a disk write at \(nodeNames(nodes))", "it waits for a disk"]
    case .obstructed(let obstruction): return obstruction.wordings
    case .noLeader(let candidates):
      if candidates.isEmpty { return ["there is no leader until a node times out", "there is no leader"] }
      return ["there is no leader; \(subject(candidates, "is", "are")) campaigning", "there is no leader"]
    case .successor: return ["it waits for a new leader, because \(fact)", "it waits for a new leader"]
    case .staleLeader(let node, let hasSuccessor):
      let name = nodeName(node)
      guard hasSuccessor else { return ["too many voters have left the term of the leader \(name)", "voters have left \(name)'s term"] }
      return ["\(name) is a stale leader, without a majority", "\(name) is a stale leader"]
    case .catchUp(let nodes): return ["\(nodeNames(nodes)) must catch up first"]
    case .heartbeat(let leader): return ["it waits for \(nodeName(leader))'s heartbeat round", "it waits for a heartbeat round"]
    case .otherTraffic: return ["it waits for other messages or writes", "it waits for other traffic"]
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
      return ["\(nodeName(node)) will let go of it before a leader takes it", "\(nodeName(node)) will let go of it"]
    case .notMember(let node):
      return ["\(nodeName(node)) is not a member, so it is not told", "\(nodeName(node)) is not a member"]
    case .laterTerm(let node, let leader):
      return ["\(nodeName(node)) is in a later term than the leader \(nodeName(leader))", "\(nodeName(node)) is in a later term"]
    }
  }
}

extension WaitCause.Errand {
  fileprivate var plural: String {
    switch self {
    case .confirmation: "heartbeat replies"
    case .readIndex: "read indexes"
    default: rawValue + "s"
    }
  }
}

extension Obstruction {
  fileprivate var wordings: [String] {
    let causes = clauses.joined(separator: ", and ")
    let consequence =
      switch need {
      case .majority(let leader): "\(nodeName(leader)) has no majority"
      case .election: "no leader can be elected"
      case .delivery: "it cannot reach the leader"
      case .answer: "its client cannot be answered"
      }
    if faults.isEmpty { return [consequence] }
    return need == .answer ? [causes] : ["\(consequence): \(causes)", causes]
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
