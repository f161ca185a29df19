import Raft

/// Tests that a state machine can be replicated and that it and its storage survive faults. The test runs a three-node cluster with
/// dropped, duplicated and reordered messages, process crashes, power failures and log compaction.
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

/// A failure found by ``StateMachineConformance``.
public struct StateMachineFlaw: Hashable, Sendable, CustomStringConvertible {
  /// The kinds of failure.
  public enum Kind: String, Hashable, Sendable, CaseIterable {
    /// Two nodes applied the same entries but reached different states, so the state machine is not deterministic.
    case statesDiffer = "nodes differ after the same entries"
    /// The state restored from a snapshot differs from the state that was snapshotted.
    case snapshotDiffers = "a snapshot gives back another state"
    /// Two nodes applied different entries at the same index, so storage lost an acknowledged write.
    case entriesDiffer = "nodes have applied different entries"
    /// A node halted or could not restart from its storage.
    case nodeStopped = "a node has stopped"
    /// The nodes did not converge after the faults stopped.
    case noRest = "the nodes do not come to rest"

    /// The wording used in failure descriptions. It is separate from the raw values, which are public API and cannot be reworded.
    fileprivate var summary: String {
      switch self {
      case .statesDiffer: "the same entries produced different states"
      case .snapshotDiffers: "a snapshot restored a different state"
      case .entriesDiffer, .nodeStopped: rawValue
      case .noRest: "the nodes did not converge"
      }
    }
  }

  /// The kind of failure.
  public var kind: Kind
  /// The seed that reproduces the failure.
  public var seed: UInt64
  /// The node on which the failure was detected.
  public var node: NodeID
  /// The expected and actual results.
  public var detail: String

  /// A one-sentence description of the failure.
  public var description: String { "\(kind.summary) at node \(node) with seed \(seed): \(detail)" }
}
