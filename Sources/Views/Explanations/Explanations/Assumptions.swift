import Raft
import Simulation

/// The assumptions that an explanation relies on when it makes a general statement about Raft: which rules must be enabled, and which disks
/// must be reliable.
struct Assumptions: Hashable, Sendable {
  enum Disks: Hashable, Sendable {
    case none
    case of(NodeID)
    /// Assumes that the node's disk has not lost its vote for this term. If the node is nil, this applies to every node.
    case votes(NodeID?, Term)
    /// Assumes that every disk is reliable and every safety rule is enabled.
    case all
  }

  var rules: [Rule]
  var disks: Disks

  init(_ rules: Rule..., disks: Disks = .none) {
    self.rules = rules
    self.disks = disks
  }

  /// The explanation of `fact` may include a general statement about Raft. Returns the conditions under which that statement is true.
  ///
  /// - Parameter term: The term of the election, if `fact` is about counting votes in an election.
  static func of(_ fact: Fact, term: Term) -> Self {
    switch fact {
    case .decision(let node, let decision): of(decision, at: node, term: term)
    case .crashed(let node, _), .writesLost(let node, _), .writeWaits(let node, _, _): Self(.r11, disks: .of(node))
    case .persisted: Self(.r11)
    case .restarted(let node, _): Self(.oneVote, disks: .of(node))
    case .progressed(_, let follower, _, _), .unneeded(_, .refusal(_, let follower, _)): Self(.r7, .r11, .terms, disks: .of(follower))
    case .readAnswered: Self(.r16, disks: .all)
    case .applied, .denied(_, .committedDiffers): Self(disks: .all)
    default: Self()
    }
  }

  private static func of(_ decision: Decision, at node: NodeID, term: Term) -> Self {
    switch decision {
    case .voteGranted(_, let term, _, _, _, _): Self(.oneVote, .r8, .r9, .r11, .r12, .leaderLease, disks: .votes(node, term))
    case .pollCounted: Self(.r1, .oneVote, .terms, .r11, .jointQuorums, disks: .votes(nil, term))
    case .roleChanged(_, let term, _?): Self(.r1, .oneVote, .terms, .r11, .jointQuorums, disks: .votes(nil, term))
    case .appendAccepted: Self(.logMatching, .terms)
    case .frontiersLearned: Self(.r15, .e8, .e9)
    case .slotFilled, .slotTaken, .fastVoteSent: Self(.r2)
    case .fastVoteCounted, .fastVoteIgnored, .decided: Self(.r1, .r2, .r4, .r5)
    case .demoted: Self(.r9)
    case .fastTrackOpened: Self(.r3, .r14)
    case .appended(_, _, _, .confChange): Self(.oneChange)
    case .confChangeApplied: Self(.r1, .jointQuorums)
    case .transferStarted: Self(.leadershipTransfer)
    case .readIndexed: Self(.r16, disks: .all)
    case .committedByAcknowledgements, .committedByVotes: Self(.e6, disks: .all)
    case .indexReleased, .directAcknowledgementCounted, .directVoteCounted, .readHeld: Self(.e6)
    case .entriesCut, .committedClassic, .committedFast, .recovered, .recoveryEnded, .proposalSettled: Self(disks: .all)
    default: Self()
    }
  }

  func areBroken(by mutant: Mutant) -> Bool { rules.contains(where: mutant.hasEffect) || disks == .all && mutant.verdict == .unsafe }

  func areBroken(by fault: DiskFault) -> Bool {
    switch disks {
    case .none: false
    case .of(let node): fault.node == node
    case .votes(let node, let term): (node ?? fault.node) == fault.node && fault.doubtfulTerms?.contains(term) == true
    case .all: true
    }
  }
}
