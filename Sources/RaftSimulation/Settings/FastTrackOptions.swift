import Raft

/// The extensions of the fast track that a search or random schedule enables. All are off by default, which gives the published protocol.
public struct FastTrackOptions: Hashable, Sendable {
  /// Options with every extension enabled, as recommended for production.
  public static let all: FastTrackOptions = FastTrackOptions(
    appendsEagerly: true, avoidsStalls: true, votesByContentID: true, mergesMessages: true)

  /// Whether leaders append a fast proposal as soon as it arrives (`Config.appendsEagerly`).
  public var appendsEagerly: Bool
  /// Whether nodes work around faults that would delay a fast proposal but not a classic one (`Config.avoidsStalls`).
  public var avoidsStalls: Bool
  /// Whether fast votes carry a content ID instead of the payload (`Config.votesByContentID`).
  public var votesByContentID: Bool
  /// Whether nodes merge the messages of one `Ready` (`Config.mergesMessages`).
  public var mergesMessages: Bool

  public init(appendsEagerly: Bool = false, avoidsStalls: Bool = false, votesByContentID: Bool = false, mergesMessages: Bool = false) {
    self.appendsEagerly = appendsEagerly
    self.avoidsStalls = avoidsStalls
    self.votesByContentID = votesByContentID
    self.mergesMessages = mergesMessages
  }

  /// Returns a copy of these options that also enables every fast-track extension with a rule in `broken`. Breaking such a rule has no
  /// effect unless its extension is enabled.
  package func including(_ broken: BrokenRules) -> FastTrackOptions {
    FastTrackOptions(
      appendsEagerly: appendsEagerly || broken.contains(.eagerLeaderCountsAnyVote),
      avoidsStalls: avoidsStalls || !broken.isDisjoint(with: [.rejectionOverstatesCommit, .compactedRejectionMovesProposal]),
      votesByContentID: votesByContentID || broken.contains(.decidesWithoutPayload),
      mergesMessages: mergesMessages || broken.contains(.mergesAcrossTerms))
  }

  /// Copies the options into a node's configuration.
  package func apply(to config: inout Config) {
    (config.appendsEagerly, config.avoidsStalls) = (appendsEagerly, avoidsStalls)
    (config.votesByContentID, config.mergesMessages) = (votesByContentID, mergesMessages)
  }
}

extension ClusterSettings {
  /// The enabled extensions of the fast track.
  public var options: FastTrackOptions {
    get {
      FastTrackOptions(
        appendsEagerly: appendsEagerly, avoidsStalls: avoidsStalls, votesByContentID: votesByContentID, mergesMessages: mergesMessages)
    }
    set {
      (appendsEagerly, avoidsStalls) = (newValue.appendsEagerly, newValue.avoidsStalls)
      (votesByContentID, mergesMessages) = (newValue.votesByContentID, newValue.mergesMessages)
    }
  }
}
