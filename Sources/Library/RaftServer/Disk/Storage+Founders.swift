#if RealNodes
  import Raft

  extension Storage {
    /// Returns the hash of the cluster's founding members. Uses the hash in `cluster` if there is one, and otherwise reads the hash from
    /// the first log entry.
    func founders(_ cluster: ClusterInfo) throws -> String {
      guard cluster.founders.isEmpty, firstIndex() == 1, lastIndex() >= 1,
        let change: AnyConfChange = try entries(from: 1, to: 2, sizeInBytesMax: .max).first?.confChange()
      else { return cluster.founders }
      return MembershipNote(decoding: change.asV2.context).cluster.founders
    }
  }
#endif
