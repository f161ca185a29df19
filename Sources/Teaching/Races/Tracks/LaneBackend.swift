import Runs
import Simulation

/// The simulation behind a ``Lane``: a `Run` if the user can rewind it, or a bare `Cluster` for measurements.
protocol LaneBackend: Sendable {
  var cluster: Cluster { get }
  var nextDue: UInt64 { get }
  mutating func apply(_ input: Input) -> EventRecord
  /// It is mutating because reading ``cluster`` would copy it.
  mutating func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses)
}

extension Run: LaneBackend {
  var nextDue: UInt64 { cluster.nextDue }

  mutating func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses) {
    withCluster { $0.report(to: &meter, &losses) }
  }
}

extension Cluster: LaneBackend {
  var cluster: Cluster { _read { yield self } }

  func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses) {
    losses.draw(self)
    meter.note(self)
  }
}
