import RaftSession
import RaftSimulation

/// What a ``Lane`` runs on: a run where people go back in its time, a bare cluster where only figures are wanted.
protocol LaneGround: Sendable {
  var cluster: Cluster { get }
  mutating func act(_ input: Input) -> EventRecord
}

extension Run: LaneGround {}

extension Cluster: LaneGround {
  var cluster: Cluster { self }
  mutating func act(_ input: Input) -> EventRecord { apply(input) }
}
