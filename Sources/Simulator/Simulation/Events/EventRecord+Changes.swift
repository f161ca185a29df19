import Raft

extension EventRecord {
  /// Whether the event changed what a node stores, knows or has counted. Ticks, heartbeats and resent messages usually do not.
  package var changesState: Bool { !touched.isEmpty || changes.contains { $0.exported != nil } || facts.contains { $0.changesState } }
}

extension Fact {
  fileprivate var changesState: Bool {
    switch self {
    case .decision(_, let decision): decision.changesState
    case .progressed(_, _, let from, let to): from.match != to.match
    case .handedOver, .applied, .readAnswered, .writeWaits, .confirming, .transferGivenUp: true
    default: false
    }
  }
}

extension Decision {
  fileprivate var changesState: Bool {
    switch self {
    case .roleChanged, .campaignStarted, .voteGranted, .pollCounted, .appendRejected, .appended, .fastProposed, .fastVoteCounted,
      .committedClassic, .frontiersLearned, .proposalSettled, .readIndexed, .quorumLost:
      true
    case .indexReleased, .directAcknowledgementCounted, .directVoteCounted, .committedByAcknowledgements, .committedByVotes, .readHeld,
      .votesExpired, .handoverHeld, .handoverResumed, .handoverExpired, .movesOffered, .moved, .moveRefused:
      true
    default: false
    }
  }
}
