import Raft

/// Tests that a storage implementation provides the guarantees that a node relies on. It applies realistic random writes to both the
/// storage and a model, and compares everything readable after each write and each crash.
public enum StorageConformance {
  /// Runs the tests and returns the first failure for each seed. An empty result means that all of them passed.
  ///
  /// - Parameters:
  ///   - seeds: The seeds to run. Each one determines a reproducible sequence of writes and crashes.
  ///   - writes: The number of writes per seed.
  /// - Throws: Any unexpected storage error.
  public static func flaws<Subject: StorageUnderTest>(
    of subject: Subject.Type, seeds: ClosedRange<UInt64> = 1...50, writes: Int = 60
  ) throws -> [StorageFlaw] {
    try seeds.compactMap { seed in
      var trial = StorageTrial<Subject>(seed: seed, storage: try Subject.create())
      return try trial.run(writes: writes)
    }
  }
}
