/// The fast votes that the leader has counted at one index, for status reporting (Fast Raft's `possibleEntries`).
public struct FastTally: Hashable, Sendable {
  /// A proposed value and the votes for it.
  public struct Candidate: Hashable, Sendable {
    /// The value's content ID.
    public var content: ContentID
    /// The entry that carries the value. It has only an ``Entry/payloadDigest`` if the leader has not received the payload.
    public var entry: Entry
    /// The nodes that voted for the value, sorted by ID. The leader is included once its own copy is durable.
    public var voters: [NodeID]
  }

  /// The log index being voted on.
  public var index: LogIndex
  /// The values, sorted by descending vote count and then by content ID.
  public var candidates: [Candidate]
  /// The value that the leader chose, or nil if the index is undecided.
  public var decided: ContentID?
  /// The number of voters in the configuration.
  public var voterCount: Int
  /// The number of votes that the leader needs to choose a value.
  public var classicQuorum: Int
  /// The number of votes that a single value needs to commit.
  public var fastQuorum: Int

  package init(
    index: LogIndex, candidates: [Candidate] = [], decided: ContentID? = nil, voterCount: Int
  ) {
    self.index = index
    self.candidates = candidates
    self.decided = decided
    self.voterCount = voterCount
    classicQuorum = QuorumSize.classic(voters: voterCount)
    fastQuorum = QuorumSize.fast(voters: voterCount)
  }

  /// The number of votes cast.
  public var voteCount: Int { candidates.reduce(0) { $0 + $1.voters.count } }
}
