import RaftSession
import RaftSimulation

/// The simulation behind a ``Lane``: a `Run` if the user can rewind it, or a bare `Cluster` for measurements.
protocol LaneGround: Sendable {
  var cluster: Cluster { get }
  mutating func act(_ input: Input) -> EventRecord
}

extension Run: LaneGround {}

extension Cluster: LaneGround {
  var cluster: Cluster { self }
  mutating func act(_ input: Input) -> EventRecord { apply(input) }
}
