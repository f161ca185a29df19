/// Who of the voters agrees to something, half by half of the configuration (Raft thesis, section 4.3). Outside of a membership change there is
/// one half only.
public struct QuorumCount: Hashable, Sendable {
  /// The voters of one half of a configuration.
  public struct Half: Hashable, Sendable {
    /// All voters, ascending.
    public var voters: [NodeID]
    /// Those who agree, ascending.
    public var agreeing: [NodeID]
    /// Those who refuse, ascending.
    public var opposing: [NodeID]
    /// How many have to agree.
    public var needed: Int

    /// Whoever neither agrees nor refuses has not been heard of.
    public init(voters: [NodeID], agreeing: [NodeID], opposing: [NodeID] = [], needed: Int) {
      self.voters = voters
      self.agreeing = agreeing
      self.opposing = opposing
      self.needed = needed
    }

    /// Whether enough agree.
    public var isReached: Bool { agreeing.count >= needed }

    /// Whether enough cannot agree any more.
    public var isOutOfReach: Bool { voters.count - opposing.count < needed }
  }

  /// The voters to be, or, outside of a membership change, the voters.
  public var incoming: Half
  /// The voters that a membership change replaces; nil unless one is under way.
  public var outgoing: Half?

  /// Without an outgoing half the incoming one decides alone.
  public init(incoming: Half, outgoing: Half? = nil) {
    self.incoming = incoming
    self.outgoing = outgoing
  }

  /// The halves, the incoming one first.
  public var halves: [Half] { outgoing.map { [incoming, $0] } ?? [incoming] }

  /// Whether enough agree in each half.
  public var isReached: Bool { halves.allSatisfy(\.isReached) }

  /// Whether enough cannot agree any more in some half.
  public var isOutOfReach: Bool { halves.contains(where: \.isOutOfReach) }

  /// Everybody who agrees, ascending.
  public var agreeing: [NodeID] { Array(Set(halves.flatMap(\.agreeing))).sorted() }

  /// Everybody who refuses, ascending.
  public var opposing: [NodeID] { Array(Set(halves.flatMap(\.opposing))).sorted() }
}
