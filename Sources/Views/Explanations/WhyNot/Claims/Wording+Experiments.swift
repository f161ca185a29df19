import Raft
import Simulation

// The results of experiments on copies of the cluster.
extension Wording {
  static func hope(for subject: GoalSubject, at proposer: NodeID?, mustCatchUp: Bool) -> String {
    switch subject {
    case .commit(let index, _): "index \(index) would commit"
    case .elect(let node): "\(nodeName(node)) could \(mustCatchUp ? "catch up, and then " : "")win an election"
    case .fastTrack: "a later proposal\(proposer.map { " at " + nodeName($0) } ?? "") could commit on the fast track"
    case .read: "the read would be answered"
    case .lag(let node): "\(nodeName(node)) would catch up"
    }
  }

  static func outlook(of wait: WhyNot.Wait, for goal: Goal) -> String {
    // A no-op may fill the index in place of the value that the user has in mind.
    let isFilled: Bool = if case .commits(_, .noop, _) = wait.result.result { goal.expected == nil } else { false }
    return wait.isEnough && !isFilled ? "waiting is enough" : "if you only wait, \(wait.outcome)"
  }

  static func snapshotDeadlock(_ leader: NodeID, _ nodes: [NodeID], _ index: LogIndex) -> String {
    let need = "\(subject(nodes, "needs", "need")) \(nodeName(leader))'s snapshot at index \(index)"
    let obstacle = "\(nodeName(leader)) cannot store it until it has committed that index, which it cannot do without \(nodeNames(nodes))"
    return "a snapshot and a commit wait for each other: \(need), but \(obstacle)"
  }

  static func verdict(on entry: Entry, _ fate: EntryFate, undecidedLeader: NodeID?) -> String {
    let value = EntryValue(entry).quoted
    switch fate {
    case .kept:
      let caveat = undecidedLeader.map { ", but \(nodeName($0)) has not chosen it and can still put another value there" } ?? ""
      return "every leader that the present logs can elect keeps \(value) at index \(entry.index)" + caveat
    case .unknown(let reason): return "it is not known whether \(value) can still be lost from index \(entry.index): \(reason)"
    case .lost(let candidate, let voters, let commands):
      let election = "\(nodeNames(voters)) can elect \(nodeName(candidate)), which would replace it"
      return "\(value) can still be lost from index \(entry.index): \(election). To see that, run \(list(commands.map { "`\($0)`" }))"
    }
  }

  func wouldRespond(_ node: NodeID, _ verdict: Verdict, _ overtaking: MessageNumber?) -> Phrase {
    (
      node,
      Self.response(verdict, of: node)
        + (overtaking == nil ? "" : " if the vote request arrived before the messages now in flight")
    )
  }

  func wouldCommit(_ entry: Entry, _ commits: Bool) -> Phrase {
    (
      nil,
      "if the cluster then keeps running, \(valuesAt([entry])) would \(commits ? "still commit" : "lose that index to another entry")"
    )
  }

  static func response(_ verdict: Verdict, of node: NodeID) -> String {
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
}
