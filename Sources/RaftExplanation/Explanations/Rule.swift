/// The rules that texts cite. Those of the fast track have numbers: safety rules R1 to R18, and rules of liveness and identity L1 to L7. Those of
/// Raft itself have the names that its paper, its thesis and etcd/raft give them; without the fast track only they are cited.
public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
  /// The rule with this number, under which it is cited everywhere.
  // swift-format-ignore
  case r1, r2, r3, r4, r5, r6, r7, r8, r9, r10, r11, r12, r13, r14, r15, r16, r17, r18, l1, l2, l3, l4, l5, l6, l7
  /// The rule of Raft with this name, about terms and elections.
  // swift-format-ignore
  case majority, terms, oneVote, electionTimeout, electionRestriction, preVote, checkQuorum, leaderLease, leadershipTransfer
  /// The rule of Raft with this name, about the log.
  // swift-format-ignore
  case throughLeader, leaderAppendOnly, logMatching, commitRule, commitIndex, noop, durability, snapshots, flowControl
  /// The rule of Raft with this name, about the membership or reads.
  // swift-format-ignore
  case jointQuorums, oneChange, learners, readIndex, leaseReads

  /// The number, such as `R2` or `L3`, or the name, such as `election restriction`.
  public var name: String {
    if let raftText { return raftText.name }
    return rawValue < Self.l1.rawValue ? "R\(rawValue + 1)" : "L\(rawValue - Self.l1.rawValue + 1)"
  }

  /// The rule with this number or name, however it is written: `r14`, `Election-Restriction`.
  public init?(name: String) {
    let wanted = Self.folded(name)
    guard let rule = Self.allCases.first(where: { Self.folded($0.name) == wanted }) else { return nil }
    self = rule
  }

  private static func folded(_ name: String) -> String { name.lowercased().filter { $0.isLetter || $0.isNumber } }

  /// Number, title and sentence, as a screen cites the rule; of a rule of Raft its name, where it stands, and the sentence.
  public var citation: String { "\(name), \(title): \(sentence)" }
}

extension Rule {
  /// Whether it is a rule of Raft itself, and holds without the fast track too.
  public var isOfRaft: Bool { raftText != nil }

  /// The rule of Raft itself that says the same where there is no fast track; nil for what only the fast track has.
  public var ofRaft: Rule? {
    switch self {
    case .r1: .majority
    case .r3: .noop
    case .r6: .commitRule
    case .r7: .logMatching
    case .r8: .electionRestriction
    case .r11, .r18: .durability
    case .r12: .snapshots
    case .r14: .oneChange
    case .r15: .commitIndex
    case .r16: .readIndex
    case .r2, .r4, .r5, .r9, .r10, .r13, .r17, .l1, .l2, .l3, .l4, .l5, .l6, .l7: nil
    default: self
    }
  }
}
