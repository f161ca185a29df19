import Runs
import Simulation

extension Run: LaneBackend {
  package mutating func report(to meter: inout ProposalMeter, _ losses: inout MessageLosses) {
    withCluster { $0.report(to: &meter, &losses) }
  }
}
