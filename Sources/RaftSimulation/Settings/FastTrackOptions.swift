import Raft

/// The extensions of the fast track that a search or random schedule enables. All are off by default, which gives the published protocol.
public struct FastTrackOptions: Hashable, Sendable {
  /// Both extensions, as recommended for production.
  public static let all: FastTrackOptions = FastTrackOptions(appendsEagerly: true, avoidsStalls: true)

  /// See `Config.appendsEagerly`.
  public var appendsEagerly: Bool
  /// See `Config.avoidsStalls`.
  public var avoidsStalls: Bool

  public init(appendsEagerly: Bool = false, avoidsStalls: Bool = false) {
    self.appendsEagerly = appendsEagerly
    self.avoidsStalls = avoidsStalls
  }

  /// Returns these options plus the extensions that the mutants belong to, since such a mutant has no effect without its extension.
  package func including(_ broken: BrokenRules) -> FastTrackOptions {
    FastTrackOptions(
      appendsEagerly: appendsEagerly || broken.contains(.eagerLeaderCountsAnyVote),
      avoidsStalls: avoidsStalls || !broken.isDisjoint(with: [.rejectionOverstatesCommit, .compactedRejectionMovesProposal]))
  }
}

extension ClusterSettings {
  /// The enabled extensions of the fast track.
  public var options: FastTrackOptions {
    get { FastTrackOptions(appendsEagerly: appendsEagerly, avoidsStalls: avoidsStalls) }
    set { (appendsEagerly, avoidsStalls) = (newValue.appendsEagerly, newValue.avoidsStalls) }
  }
}
