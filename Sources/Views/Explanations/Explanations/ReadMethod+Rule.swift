import Simulation

extension ReadMethod {
  var rule: Rule {
    switch self {
    case .quorum: .readIndex
    case .untimedLease: .leaseReads
    case .timedLease: .timedLease
    }
  }
}
