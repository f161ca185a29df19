import Raft

/// Tests that a state machine can be replicated and that it and its storage survive faults. It runs them on three nodes with dropped,
/// duplicated and reordered messages, process crashes, power failures and log compaction.
public enum StateMachineConformance {
  /// Runs the tests and returns the first failure for each seed. An empty result means that all of them passed.
  ///
  /// - Parameters:
  ///   - storage: The storage that the nodes use.
  ///   - fast: Whether the nodes use the fast track.
  ///   - seeds: The seeds to run. Each one determines a reproducible schedule.
  ///   - steps: The number of random steps per seed.
  /// - Throws: Any unexpected storage error, or the state machine's error if it cannot be restored from a snapshot.
  public static func flaws<Machine: StateMachineUnderTest, Subject: StorageUnderTest>(
    of machine: Machine.Type, on storage: Subject.Type = MemoryStorageUnderTest.self, fast: Bool = true,
    seeds: ClosedRange<UInt64> = 1...20,
    steps: Int = 3_000
  ) throws -> [StateMachineFlaw] {
    try seeds.compactMap { seed in
      var trial = try ClusterTrial<Machine, Subject>(seed: seed, fast: fast)
      return try trial.run(steps: steps)
    }
  }
}
