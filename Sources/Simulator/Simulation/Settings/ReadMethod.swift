/// How the leaders of a cluster make sure that they may answer a read.
package enum ReadMethod: Hashable, Sendable {
  /// A quorum confirms each read.
  case quorum
  /// The leader answers for as long as it leads, as in etcd/raft.
  case untimedLease
  /// The leader answers until its lease ends, and then asks a quorum.
  case timedLease
}

extension ClusterSettings {
  package var readMethod: ReadMethod {
    if options[.timedLeases] { return .timedLease }
    return readsByLease ? .untimedLease : .quorum
  }
}
