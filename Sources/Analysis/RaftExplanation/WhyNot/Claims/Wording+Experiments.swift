import Raft
import RaftSimulation

// The results of experiments on copies of the cluster.
extension Wording {
  static func hope(for subject: WhyNot.Subject, proposer: NodeID?) -> String {
    switch subject {
    case .commit(let index, _): "index \(index) would commit"
    case .elect(let node): "\(nodeName(node)) could win an election"
    case .fastTrack: "a proposal\(proposer.map { " at " + nodeName($0) } ?? "") would commit on the fast track"
    case .read: "the read would be answered"
    case .lag(let node): "\(nodeName(node)) would catch up"
    }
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
}
