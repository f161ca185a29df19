import Raft
import Simulation
import TextFormats

// Votes, and the results of experiments on copies of the cluster.
extension Wording {
  static func outlook(_ outcome: GoalOutcome, for goal: Goal) -> String {
    guard outcome.replaced == nil && !goal.isOnlyFilled(by: outcome) else { return "if you only wait, \(outcome.text)" }
    // The advice may be a repair that saves these values.
    let endangered: [String] = outcome.endangered.map { EntryValue($0).quoted }
    return "waiting is enough" + (endangered.isEmpty ? "" : ", but \(list(endangered)) may then be overwritten")
  }

  static func miss(_ fallBack: FallBack?) -> String { fallBack.map { "missed the fast track: " + $0.text } ?? "did not commit fast" }

  static func verdict(on entry: Entry, _ fate: EntryFate, undecidedLeader: NodeID?) -> String {
    let value = EntryValue(entry).quoted
    switch fate {
    case .kept:
      let caveat = undecidedLeader.map { ", but \(nodeName($0)) has not chosen it yet" } ?? ""
      return "every leader that the present logs can elect keeps \(value) at index \(entry.index)" + caveat
    case .unknown(let reason): return "it is not known whether \(value) can still be lost from index \(entry.index): \(reason)"
    case .lost(let candidate, let voters, let commands):
      let election = "\(nodeNames(voters)) can elect \(nodeName(candidate)), which would replace it"
      return "\(value) can still be lost from index \(entry.index): \(election). To see that, run \(list(commands.map { "`\($0)`" }))"
    }
  }

  static func words(for vote: ForeseenVote, of node: NodeID) -> String {
    switch vote.refusal {
    case nil: "would grant \(nodeName(vote.candidate)) its \(vote.isPreVote ? "pre-vote" : "vote") for term \(vote.term)"
    case .logNotUpToDate?: "would refuse \(inOrder), because by then its own log would be more up to date"
    case .leaseNotExpired?: "would ignore the request \(inOrder), because the leader's lease would not have expired"
    default: "would refuse \(inOrder)"
    }
  }

  static func campaigning(_ nodes: [NodeID], _ isPreVote: Bool) -> Phrase {
    let start = "started \(isPreVote ? "a pre-vote" : "an election")"
    return nodes.count == 1 ? (nodes[0], "has " + start) : (nil, "\(nodeNames(nodes)) have " + start)
  }

  static func undecided(_ index: LogIndex, _ voted: [NodeID], _ needed: Int) -> String {
    let fact = "has not chosen a value for index \(index) yet"
    if needed == 0 { return fact + ". It is eager, so it does not wait for votes" }
    guard voted.count < needed else { return fact }
    return "\(fact): it waits for \(counted(needed, "fast vote"))"
      + (voted.isEmpty ? " and has none" : " or its timer, and has \(voted.count)")
  }
}
