import Raft

/// A macro step together with the way it breaks ties between values that have equally many votes. Rules R4 and R10 allow any of the tied
/// values to win, so a search tries them all.
package struct ScheduleStep: Hashable, Sendable, CustomStringConvertible {
  /// The step to execute.
  package var step: MacroStep
  /// Specifies which content ID wins a tie at each log index: the lowest (the default), the middle or the highest.
  package var ties: TieWinners

  package init(_ step: MacroStep, ties: TieWinners = []) {
    self.step = step
    self.ties = ties
  }

  /// The step as it is printed in a schedule, followed by any non-default tie-breaks.
  package var description: String { "\(step)\(ties)" }
}

/// The 64-bit form in which a search stores a step.
typealias PackedStep = UInt64

extension ScheduleStep {
  /// Packs the tie-breaks, the kind, the node and up to three arguments into 64 bits.
  var packed: PackedStep { UInt64(ties.rawValue) << 53 | packedStep }

  private var packedStep: UInt64 {
    switch step {
    case .propose(let node, let index, let value): return Self.pack(1, node, index, value)
    case .proposeAndCrash(let node, let index, let value): return Self.pack(2, node, index, value)
    case .append(let node, let index, let value): return Self.pack(3, node, index, value)
    case .decide(let node): return Self.pack(4, node)
    case .campaign(let node): return Self.pack(5, node)
    case .answer(let voter, let candidate, let ago): return Self.pack(6, voter, Int(candidate), ago)
    case .win(let node, let grants, let ago): return Self.pack(7, node, Int(grants.reduce(0 as UInt64) { $0 | 1 << $1.value }), ago)
    case .campaignAgain(let node, let term): return Self.pack(14, node, term)
    case .persist(let node): return Self.pack(15, node)
    case .apply(let node): return Self.pack(16, node)
    case .read(let node): return Self.pack(17, node)
    case .replicate(let term, let behind, let through, let node): return Self.pack(8, node, term, behind, through)
    case .snapshot(let from, let to): return Self.pack(9, from, Int(to))
    case .restart(let node): return Self.pack(10, node)
    case .compact(let node): return Self.pack(11, node)
    case .change(let leader): return Self.pack(13, leader)
    case .deliver(let delivery): return 12 << 48 | delivery.fingerprint
    }
  }

  private static func pack(_ kind: UInt64, _ node: NodeID, _ first: Int = 0, _ second: Int = 0, _ third: Int = 0) -> UInt64 {
    kind << 48 | node.value << 40 | UInt64(first) << 24 | UInt64(second) << 12 | UInt64(third)
  }

  /// Restores a step from its ``packed`` form. A delivery holds only the message's fingerprint until the schedule is replayed.
  init(packed: PackedStep) {
    let node = packed >> 40 & 0xFF
    let first = Int(packed >> 24 & 0xFFFF)
    let second = Int(packed >> 12 & 0xFFF)
    let third = Int(packed & 0xFFF)
    let step: MacroStep
    switch packed >> 48 & 0x1F {
    case 1: step = .propose(NodeID(node), index: first, value: second)
    case 2: step = .proposeAndCrash(NodeID(node), index: first, value: second)
    case 3: step = .append(NodeID(node), index: first, value: second)
    case 4: step = .decide(NodeID(node))
    case 5: step = .campaign(NodeID(node))
    case 6: step = .answer(NodeID(node), candidate: NodeID(first), ago: second)
    case 7: step = .win(NodeID(node), grants: (1...NodeID(15)).filter { first >> Int($0) & 1 == 1 }, ago: second)
    case 14: step = .campaignAgain(NodeID(node), term: first)
    case 15: step = .persist(NodeID(node))
    case 16: step = .apply(NodeID(node))
    case 17: step = .read(NodeID(node))
    case 8: step = .replicate(term: first, behind: second, through: third, to: NodeID(node))
    case 9: step = .snapshot(from: NodeID(node), to: NodeID(first))
    case 10: step = .restart(NodeID(node))
    case 11: step = .compact(NodeID(node))
    case 13: step = .change(leader: NodeID(node))
    default: step = .deliver(Delivery(fingerprint: packed & 0xFFFF_FFFF_FFFF))
    }
    self.init(step, ties: TieWinners(rawValue: UInt16(packed >> 53)))
  }
}
