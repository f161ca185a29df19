import Raft

/// How much happens in one step of a ``ClusterModel``, and what becomes of the messages that nodes send.
protocol StepGrain: Sendable {
  /// Its name.
  static var grain: Grain { get }
  /// Lists what a node may do or receive, beside proposals and faults, which are the same in every grain.
  static func listActions(
    of node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ model: ClusterModel<Self>, into steps: inout [ScheduleStep])
  /// Carries out a step that only this grain has, or has in a way of its own.
  static func carryOut(_ step: MacroStep, _ state: inout SystemState, _ model: inout ClusterModel<Self>)
  /// Takes a message that a node has sent.
  static func send(_ message: MessageID, _ state: inout SystemState, _ model: inout ClusterModel<Self>)
  /// Drops what can have no effect any more, so that states that differ in nothing else are one.
  static func normalize(_ state: inout SystemState, _ model: ClusterModel<Self>)
  /// The messages in flight that need not be tried behind a step (``SystemState/asleep``).
  static func asleep(in next: SystemState, after step: MacroStep, from state: SystemState, _ model: ClusterModel<Self>) -> UInt64
  /// Tells states apart.
  static func fingerprint(of state: SystemState, _ model: ClusterModel<Self>) -> Fingerprint
}
