#if RealNodes
  /// The track on which a node sends its proposals, and why.
  public struct TrackChoice: Hashable, Sendable {
    /// Whether proposals may use the fast track. Even if true, the node sends a proposal through the leader when it detects contention,
    /// or while the leader does not offer to move the losers of collisions.
    public let isFast: Bool
    /// The reason in one sentence.
    public let reason: String
    /// Whether proposals ask for direct commits, which work on both tracks.
    public internal(set) var isDirect: Bool = false
  }
#endif
