/// A tally of the voters that agree or disagree. A joint configuration has a separate tally for each of its two halves (Raft thesis,
/// section 4.3). Any other configuration has a single tally.
public struct QuorumCount: Hashable, Sendable {
  /// The tally for one half of a configuration.
  public struct Half: Hashable, Sendable {
    /// All voters, sorted by ID.
    public var voters: [NodeID]
    /// The voters that agree, sorted by ID.
    public var agreeing: [NodeID]
    /// The voters that disagree, sorted by ID.
    public var opposing: [NodeID]
    /// The quorum size.
    public var needed: Int

    /// Creates a tally. Voters in neither `agreeing` nor `opposing` have not responded.
    public init(voters: [NodeID], agreeing: [NodeID], opposing: [NodeID] = [], needed: Int) {
      self.voters = voters
      self.agreeing = agreeing
      self.opposing = opposing
      self.needed = needed
    }

    /// Whether a quorum agrees.
    public var isReached: Bool { agreeing.count >= needed }

    /// Whether so many voters disagree that a quorum is impossible.
    public var isOutOfReach: Bool { voters.count - opposing.count < needed }
  }

  /// The tally of the incoming voters, which are the only voters unless the configuration is joint.
  public var incoming: Half
  /// The tally of the outgoing voters, or nil unless the configuration is joint.
  public var outgoing: Half?

  /// Creates a tally. Without `outgoing`, the incoming half alone determines the result.
  public init(incoming: Half, outgoing: Half? = nil) {
    self.incoming = incoming
    self.outgoing = outgoing
  }

  /// The incoming half, followed by the outgoing half if there is one.
  public var halves: [Half] { outgoing.map { [incoming, $0] } ?? [incoming] }

  /// Whether the incoming voters have reached a quorum and, in a joint configuration, the outgoing voters have too.
  public var isReached: Bool { halves.allSatisfy { $0.isReached } }

  /// Whether a quorum has become impossible in either half.
  public var isOutOfReach: Bool { halves.contains { $0.isOutOfReach } }

  /// The voters in either half that agree, sorted by ID.
  public var agreeing: [NodeID] { Array(Set(halves.flatMap { $0.agreeing })).sorted() }

  /// The voters that voted no, sorted by ID. In a joint configuration, this includes both old and new voters.
  public var opposing: [NodeID] { Array(Set(halves.flatMap { $0.opposing })).sorted() }
}
