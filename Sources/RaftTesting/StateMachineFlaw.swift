import Raft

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
  public var description: String { "\(kind.rawValue), at node \(node) with seed \(seed): \(detail)" }
}
