#if RealNodes
  /// Decides whether a follower is far enough from its leader for direct commits to pay. They save at most about one round trip to the
  /// leader, and their messages cost the same at any distance.
  ///
  /// Load lengthens round trips but never shortens them, so one short round trip outweighs many long ones.
  struct LeaderDistance {
    /// A shorter round trip shows that the leader is near.
    private static let farRoundTripMin: Duration = .milliseconds(1)
    /// A near leader counts as far again after this many long round trips in a row.
    private static let longCountMin: Int = 128

    private var longCount: Int = Self.longCountMin

    var isFar: Bool { longCount >= Self.longCountMin }

    mutating func record(roundTrip: Duration) { longCount = roundTrip < Self.farRoundTripMin ? 0 : longCount + 1 }
  }
#endif
