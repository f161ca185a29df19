/// The leader's permission for followers to count acknowledgements and commit their own proposals. It travels with an append (rule E6.1).
public struct DirectRelease: Hashable, Sendable {
  /// The highest index that a follower may commit directly.
  public var index: LogIndex
  /// The followers that proposed the append's entries, and wait for copies of the acknowledgements.
  public var waiting: NodeIDSet

  /// Creates a release.
  public init(index: LogIndex, waiting: NodeIDSet) {
    self.index = index
    self.waiting = waiting
  }

  /// The release of two merged appends.
  func merged(with other: DirectRelease) -> DirectRelease {
    DirectRelease(index: max(index, other.index), waiting: waiting.union(other.waiting))
  }
}

extension DirectRelease: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(byName: waiting.ids)
  }
}
