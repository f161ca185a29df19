import Raft

/// Defines how much happens in one step of a ``ClusterModel``, and how sent messages are routed.
protocol StepGranularity: Sendable {
  static var granularity: Granularity { get }
  /// Lists the steps enabled for a node, other than proposals and faults, which are the same at every granularity.
  static func listActions(
    of node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ model: ClusterModel<Self>, into steps: inout [ScheduleStep])
  /// Executes a step whose behavior depends on the granularity.
  static func execute(_ step: MacroStep, _ state: inout SystemState, _ model: inout ClusterModel<Self>)
  /// Routes a message that a node has sent.
  static func send(_ message: MessageID, _ state: inout SystemState, _ model: inout ClusterModel<Self>)
  /// Discards data that can no longer have any effect, so that equivalent states compare equal.
  static func normalize(_ state: inout SystemState, _ model: ClusterModel<Self>)
  /// Returns a bitmask of the in-flight messages that need not be delivered right after `step` (see ``SystemState/asleep``).
  static func asleep(in next: SystemState, after step: MacroStep, from state: SystemState, _ model: ClusterModel<Self>) -> UInt64
  /// Returns the fingerprint used to deduplicate states.
  static func fingerprint(of state: SystemState, _ model: ClusterModel<Self>) -> Fingerprint
}
