import RaftSession
import RaftSimulation

/// The simulation behind a ``Lane``: a `Run` if the user can rewind it, or a bare `Cluster` for measurements.
protocol LaneBackend: Sendable {
  var cluster: Cluster { get }
  mutating func apply(_ input: Input) -> EventRecord
}

extension Run: LaneBackend {}

extension Cluster: LaneBackend {
  var cluster: Cluster { _read { yield self } }
}
