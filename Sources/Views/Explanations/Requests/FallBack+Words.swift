import Raft
import Simulation
import TextFormats

extension FallBack {
  private static let valueLengthMax: Int = 12
  /// More nodes than this are counted rather than named.
  private static let namedNodeCountMax: Int = 2

  package var text: String { wordings[0] }

  /// The ways to give the reason, longest first.
  package var wordings: [String] {
    switch cause {
    case .leaderProposed: return ["it was proposed at the leader"]
    case .notOpenToProposer(let reason): return Self.wordings(for: reason)
    case .firstProposal: return ["a node's first proposal goes through the leader", "it was its node's first proposal"]
    case .unproven: return ["its node had yet to see a proposal commit without rivals", "its node had not proposed alone yet"]
    case .steppedAside(.acknowledgementsFirst):
      return ["its node stepped aside, as acks had beaten the votes", "its node had stepped aside"]
    case .steppedAside(.fewVoters): return ["with at most three voters, its node goes through the leader", "its node had stepped aside"]
    case .steppedAside(.slowDisk): return ["its node stepped aside, as its disk was too slow to gain", "its node had stepped aside"]
    case .lostIndex(let index, let winner):
      let rival = winner.map(Self.label) ?? "another value"
      return ["it lost index \(index) to \(rival) and was sent again", "it lost index \(index) to \(rival)"]
    case .moved(let index, let winner):
      let loss = "it lost index \(index) to \(winner.map(Self.label) ?? "another value")"
      return ["\(loss), so the leader moved it", loss]
    case .splitVote(let votes, let needed):
      return ["a collision split the votes: it got \(votes), and fast needs \(needed)", "a collision split the votes"]
    case .unreachableVoters(let down, let cutOff, let needed):
      let state = [down.isEmpty ? nil : "down", cutOff.isEmpty ? nil : "cut off"].compactMap { $0 }.joined(separator: " or ")
      let voters = (down + cutOff).sorted()
      let words = "\(Self.names(voters)) \(voters.count == 1 ? "was" : "were") \(state)"
      return ["fast needs \(needed) votes; \(words)", words]
    case .hinderedVoters(let slow, let held, let dropped, let needed):
      var clauses: [String] = []
      if !slow.isEmpty { clauses.append("\(Self.names(slow)) \(slow.count == 1 ? "was" : "were") slow") }
      if !held.isEmpty { clauses.append("messages with \(Self.names(held)) were held") }
      if !dropped.isEmpty { clauses.append("messages with \(Self.names(dropped)) were dropped") }
      let words = clauses.joined(separator: ", and ")
      return ["fast needs \(needed) votes; \(words)", words]
    case .silentVoters(let voters, let needed):
      let words = "no vote came from \(Self.names(voters))"
      return ["fast needs \(needed) votes; \(words)", words]
    case .lateVotes(let votes, let needed):
      return ["fast needs \(needed) votes; only \(votes) came before the acks", "too few votes came before the acks"]
    case .earlierIndex(let index): return ["it waited for index \(index)"]
    case .trackClosed(let reason), .decidedWhileClosed(let reason): return [Self.words(for: reason)]
    case .decidedAlone(.classicFollows): return ["the leader had to order it before another entry", "another entry had to follow it"]
    case .decidedAlone(.askedAlone): return ["it was resent to the leader only"]
    case .decidedAlone: return ["the leader stopped waiting for votes"]
    case .recovered(let leader): return ["the new leader \(nodeName(leader)) recovered it"]
    }
  }

  private static func wordings(for reason: ClassicReason) -> [String] {
    switch reason {
    case .off: ["the fast track was switched off"]
    case .gateClosed: ["its node lacked the leader's no-op"]
    case .windowFull: ["too many values were waiting for the leader"]
    case .proposalsFull: ["too many proposals were in flight"]
    case .confChange: ["it changes the membership"]
    case .noLeader: ["its node knew no leader"]
    case .contention: ["its node avoided the fast track after recent contention for an index", "its node had seen contention"]
    }
  }

  private static func words(for reason: FastTrackClosedReason?) -> String {
    switch reason {
    case .noopUncommitted?: "the new leader's no-op had to commit first"
    case .confChangePending?, .jointConfiguration?, .barrierUncommitted?: "the membership was changing"
    case .notLeader?, nil: "the leader's fast track was closed"
    }
  }

  private static func names(_ nodes: [NodeID]) -> String { nodes.count > namedNodeCountMax ? "\(nodes.count) nodes" : nodeNames(nodes) }

  /// Spells out a short form such as `lS5`.
  private static func label(ofChanges changes: String) -> String {
    if changes == "leave" { return "the change that ends the joint membership" }
    if changes.utf8.contains(UInt8(ascii: ",")) { return "the change of several members" }
    let node = changes.dropFirst()
    switch changes.first {
    case "+": return "the change that makes \(node) a voter"
    case "-": return "the change that removes \(node)"
    case "l": return "the change that makes \(node) a learner"
    default: return "a membership change"
    }
  }

  /// A value as a reason names it.
  package static func label(_ value: EntryValue) -> String {
    if value == .noop { return "a no-op" }
    if case .membership(let changes) = value { return label(ofChanges: changes) }
    let tag = onOneLine(value.tag)
    return tag.count > valueLengthMax ? "‘\(tag.prefix(valueLengthMax / 2))…\(tag.suffix((valueLengthMax - 1) / 2))’" : "‘\(tag)’"
  }
}
