/// The simulation behind a ``Lane``: a `Run` if the user can rewind it, or a bare `Cluster` for measurements.
package protocol LaneBackend: Sendable {
  mutating func apply(_ input: Input) -> EventRecord
  /// It is mutating because reading the cluster would copy it.
  mutating func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses)
}

extension Cluster: LaneBackend {
  package func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses) {
    losses.draw(self)
    meter.note(self)
  }
}
