import StateSearch

/// One shard of a search that partitions its states by fingerprint and stores its progress in files.
///
/// ```
/// depth d      shard 1: its states ──┬──▶ found for 1 ──┐                 depth d + 1
///                                    └──▶ found for 2 ─╮├──▶ shard 1: the new states
///              shard 2: its states ──┬──▶ found for 1 ─│╯
///                                    └──▶ found for 2 ─┴───▶ shard 2: the new states
/// ```
///
/// A shard sends a state to another shard as the path of steps that leads to that state. The receiver merges the states sorted by path, so
/// together the shards visit the same states and find the same counterexample as an in-memory search. A shard can be killed at any time:
/// its replacement resumes after the last completed batch of states.
package protocol SearchShard<Counterexample>: Sendable {
  /// A path that ends in a violation.
  associatedtype Counterexample

  /// Does the next piece of work, if any is available.
  ///
  /// - Throws: ``ShardError``, or any error from ``SearchFiles``.
  mutating func advance() throws -> ShardStatus
  /// Returns the combined progress of all shards, and the counterexample if one was found.
  ///
  /// - Throws: ``ShardError``, or any error from ``SearchFiles``.
  mutating func report() throws -> (progress: SearchProgress, counterexample: Counterexample?)
}

/// The result of ``SearchShard/advance()``.
package enum ShardStatus: Hashable, Sendable {
  /// The shard made progress, and the search has not finished yet.
  case worked
  /// The shard cannot continue until the listed shards finish the current depth.
  case waiting(for: [Int])
  /// The whole search has finished.
  case finished
}
