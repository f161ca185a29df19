import Raft
import RaftSimulation

/// Why things happened that no core decided: disks, applications, the network, people.
extension Explainer {
  func clusterReason(_ fact: Fact) -> Reason? {
    if let reason = nodeReason(fact) ?? applicationReason(fact) { return reason }
    switch fact {
    case .voteSplit(let split):
      return Reason(
        "A node has one vote a term. So many are given in term \(split.term) that no candidate can get a quorum of them any more. A node whose election timeout "
          + "runs out starts the next term. These timeouts are random, so this seldom happens twice in a row.")
    case .lost(let item, let status): return Reason(lost(item, status))
    case .dropped(let item): return Reason(lost(item, .inFlight))
    case .joined(let node):
      return Reason("\(nodeName(node)) is new. It has to get the log from the leader before it can help anybody.")
    case .readsLost(let node, _):
      return Reason(
        "\(nodeName(node)) kept in memory which clients wait for an answer. They have to ask again, here or at another node: a read changes nothing, so it may "
          + "be repeated.")
    case .successorDemoted(let node, let successor):
      return Reason(
        "Only a voter can be elected, and in the membership that \(nodeName(node)) has applied \(nodeName(successor)) is none. So \(nodeName(node)) remains the "
          + "leader, and takes proposals again.")
    case .refused(let node, _): return Reason("\(nodeName(node))'s state stays as it was before.")
    case .diskFailed(let fault): return diskReason(fault)
    default: return outsider(fact).map { Reason("This comes from outside: from \($0). No rule of Raft leads to it.") }
    }
  }

  /// Who does what no node decides.
  private func outsider(_ fact: Fact) -> String? {
    switch fact {
    case .requested, .readAsked: "a client"
    case .campaignAsked, .transferAsked, .forgetAsked, .fastProposalsSwitched, .memberAsked, .jointAsked, .leaveAsked, .configured:
      "an operator"
    case .duplicated, .held, .released, .reordered, .delayed, .linksCut, .linksMended, .kindBlocked, .everythingPasses, .lossSet,
      .latencySet,
      .linksRestored:
      "the network"
    case .crashArmed, .applicationHeld, .diskStalled, .diskKept, .clockSet: "the node"
    default: nil
    }
  }

  private func diskReason(_ fault: DiskFault) -> Reason {
    let name = nodeName(fault.node)
    return Reason(
      "Others rely on what \(name) has acknowledged: a vote, or entries that count towards a commit. Raft takes for granted that disks keep that. \(name) does "
        + "not know that something is missing, so it may vote a second time in a term, or elect a leader that lacks what is committed.")
  }

  private func nodeReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .crashed(let node, .now) where hasLied(node):
      return Reason(
        "A crash takes what \(nodeName(node)) had in memory. Its disk had only said that it had written, so that is lost too, and others may rely on it."
      )
    case .crashed(let node, let point):
      let end =
        switch point {
        case .now: "Nobody relies on what is lost: a message that promises something leaves only after the write."
        case .beforeWrite: "The write was lost. No message that promises it has left, so nobody relies on it."
        case .afterWrite: "The write is kept, but nobody knows of it. The others have to ask again, or send again."
        }
      return Reason(
        "A crash takes what \(nodeName(node)) had in memory. Its term, its vote and its log are on its disk. \(claim(end, by: .durability))"
      )
    case .writesLost(let node, _):
      return Reason(
        "What waits for a slow disk is in memory only, and a crash takes it. "
          + claim("No message that promises it had left \(nodeName(node)), so nobody relies on it.", by: .durability))
    case .restarted(let node, _):
      return Reason(
        claim("\(nodeName(node)) has its term, its vote and its log from its disk.", by: [.voteForgotten], disks: .of(node))
          + " It begins as a follower and waits to hear from a leader. \(silence(after: node))")
    case .clockRan(let node, _):
      return Reason(
        "The clock of \(nodeName(node)) runs at another speed than the others. Raft stays safe with any clocks. But a fast clock starts elections too early, a slow one too "
          + "late, and reads by lease rest on clocks.")
    default: return nil
    }
  }

  /// What a node that has just been started does when it hears from nobody: only voters stand.
  private func silence(after node: NodeID) -> String {
    var members: ConfState?
    for case .decision(node, .confChangeApplied(let state)) in happened { members = state }
    guard let members else { return "If it hears from none for an election timeout, a voter starts an election." }
    if (members.voters + members.votersOutgoing).contains(node) {
      return "If it hears from none for an election timeout, it starts an election."
    }
    let isLearner = (members.learners + members.learnersNext).contains(node)
    return "It starts no election: \(isLearner ? "it is a learner" : "as far as it knows it is no member")."
  }

  private func applicationReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .snapshotTaken(let node, let index, let cause):
      return Reason(snapshotTaken(nodeName(node), index, cause))
    case .snapshotReported(let node, let to, let succeeded):
      return Reason(
        "\(nodeName(node)) sends \(nodeName(to)) nothing else while a snapshot is on its way. Now it \(succeeded ? "continues behind the snapshot" : "finds out anew what \(nodeName(to)) holds")."
      )
    case .applicationRestored(let node, let index):
      return Reason(
        "The snapshot holds what all entries up to \(index) have led to. So \(nodeName(node))'s application has come as far without applying them one by one."
      )
    case .compacted(let node, let index):
      return Reason(
        "All up to \(index) is applied, and a snapshot stands for it. "
          + (circumstances.standing(of: node)?.role == .leader
            ? "A node that still lacks one of these entries gets the snapshot from \(nodeName(node)) instead."
            : "\(nodeName(node)) does not lead, so it sends its log to nobody, and this changes nothing for the others.")
      )
    case .readAnswered(let answer):
      let name = nodeName(answer.request.node)
      return Reason(
        "The read has index \(answer.request.index ?? 0), and \(name) has applied that much. So it answers from its own store."
          + (settings.readsByLease
            ? " A lease does not promise that nothing newer is committed elsewhere."
            : " " + claim("All that was committed before the read began is in it.", by: BrokenRules.reads.union(anyGuard), disks: .all)))
    default: return nil
    }
  }

  private func snapshotTaken(_ name: String, _ index: LogIndex, _ cause: SnapshotCause) -> String {
    let what = "A snapshot holds what all entries up to \(index) have led to"
    return switch cause {
    case .order, .compaction: "\(what). With it \(name) may cut these entries from its log."
    case .members:
      "\(what), and who the members were then. \(name) has cut the start of its log, so a node that is new can get that part only by a snapshot. But it takes "
        + "none in which it is no member. So \(name) takes a new one after each change of the members."
    case .newcomer:
      "\(what), and who the members were then. A node takes no snapshot in which it is no member, and the older one of \(name) does not name the node that "
        + "needs it."
    }
  }

  /// Why a node applies entries.
  func appliedReason(_ node: NodeID, _ first: LogIndex, _ last: LogIndex) -> Reason {
    let what = first == last ? "Index \(first) is" : "Indexes \(first) to \(last) are"
    return Reason(
      "\(what) committed, and \(nodeName(node)) has applied all before. "
        + claim("Every node applies the same entries in the same order, so all come to the same state.", by: anyGuard, disks: .all))
  }
}
