/// A share of a search whose states are split by their fingerprints, and that keeps its work in files.
///
/// ```
/// depth d      shard 1: its states ──┬──▶ found for 1 ──┐                 depth d + 1
///                                    └──▶ found for 2 ─╮├──▶ shard 1: those that are new
///              shard 2: its states ──┬──▶ found for 1 ─│╯
///                                    └──▶ found for 2 ─┴───▶ shard 2: those that are new
/// ```
///
/// A state travels as the way to it. Ways are merged in their order, so all shards together meet the same states, and find the same
/// counterexample, as one search in memory. A shard may be killed at any moment: a new one goes on behind the last piece that was finished.
public protocol SearchShard<Counterexample>: Sendable {
  /// A way to a state in which something is broken.
  associatedtype Counterexample

  /// Does a piece of the work, if there is one.
  ///
  /// - Throws: ``ShardError``, and what the files throw.
  mutating func advance() throws -> ShardStatus
  /// How far all shards together have come, and what they have found.
  ///
  /// - Throws: ``ShardError``, and what the files throw.
  mutating func report() throws -> (progress: SearchProgress, counterexample: Counterexample?)
}

/// What came of asking a shard to go on.
public enum ShardStatus: Hashable, Sendable {
  /// It has done a piece.
  case worked
  /// It can do nothing before the shards with these numbers have finished the present depth.
  case waiting(for: [Int])
  /// The whole search is over.
  case finished
}
