import Raft

/// The extensions of the fast track that a search or random schedule enables. All are off by default, which gives the published protocol.
public struct FastTrackOptions: Hashable, Sendable {
  /// The extensions that `Config.tune()` enables. Stored runs refer to this set by name, so it must never change.
  public static let tuned: FastTrackOptions = FastTrackOptions(
    appendsEagerly: true, avoidsStalls: true, votesByContentID: true, mergesMessages: true, boundsProposals: true)

  /// Whether leaders append a fast proposal as soon as it arrives (`Config.appendsEagerly`).
  public var appendsEagerly: Bool
  /// Whether nodes work around faults that would delay a fast proposal but not a classic one (`Config.avoidsStalls`).
  public var avoidsStalls: Bool
  /// Whether fast votes carry a content ID instead of the payload (`Config.votesByContentID`).
  public var votesByContentID: Bool
  /// Whether nodes merge the messages of one `Ready` (`Config.mergesMessages`).
  public var mergesMessages: Bool
  /// Whether a fast proposal targets only one index, and expires (`Config.boundsProposals`).
  public var boundsProposals: Bool

  public init(
    appendsEagerly: Bool = false, avoidsStalls: Bool = false, votesByContentID: Bool = false, mergesMessages: Bool = false,
    boundsProposals: Bool = false
  ) {
    self.appendsEagerly = appendsEagerly
    self.avoidsStalls = avoidsStalls
    self.votesByContentID = votesByContentID
    self.mergesMessages = mergesMessages
    self.boundsProposals = boundsProposals
  }

  /// Returns a copy of these options that also enables every fast-track extension with a rule in `broken`. Breaking such a rule has no
  /// effect unless its extension is enabled.
  package func including(_ broken: BrokenRules) -> FastTrackOptions {
    let ofBoundedProposals: BrokenRules = [
      .loserAimsAgain, .proposalsNeverExpire, .expiredProposalHandedOver, .staleSlotsCountAsFresh, .staleSlotOverwritten,
      .minorityRecovered,
    ]
    // The comparison with classic Raft, which catches most of these, needs the other extensions too.
    if !broken.isDisjoint(with: ofBoundedProposals) { return .tuned }
    return FastTrackOptions(
      appendsEagerly: appendsEagerly || broken.contains(.eagerLeaderCountsAnyVote),
      avoidsStalls: avoidsStalls || !broken.isDisjoint(with: [.rejectionOverstatesCommit, .compactedRejectionMovesProposal]),
      votesByContentID: votesByContentID || broken.contains(.decidesWithoutPayload),
      mergesMessages: mergesMessages || broken.contains(.mergesAcrossTerms), boundsProposals: boundsProposals)
  }

  /// Copies the options into a node's configuration.
  package func apply(to config: inout Config) {
    (config.appendsEagerly, config.avoidsStalls) = (appendsEagerly, avoidsStalls)
    (config.votesByContentID, config.mergesMessages) = (votesByContentID, mergesMessages)
    config.boundsProposals = boundsProposals
  }
}

extension ClusterSettings {
  /// The enabled extensions of the fast track.
  public var options: FastTrackOptions {
    get {
      FastTrackOptions(
        appendsEagerly: appendsEagerly, avoidsStalls: avoidsStalls, votesByContentID: votesByContentID, mergesMessages: mergesMessages,
        boundsProposals: boundsProposals)
    }
    set {
      (appendsEagerly, avoidsStalls) = (newValue.appendsEagerly, newValue.avoidsStalls)
      (votesByContentID, mergesMessages) = (newValue.votesByContentID, newValue.mergesMessages)
      boundsProposals = newValue.boundsProposals
    }
  }
}
