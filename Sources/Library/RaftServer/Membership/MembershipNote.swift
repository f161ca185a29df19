#if RealNodes
  import Raft

  /// The data in a configuration change's `context` field: the ID of the request that caused the change, and the new members' addresses.
  struct MembershipNote {
    var request: RequestID
    var cluster: ClusterInfo

    var encoded: [UInt8] { request.bytes + cluster.encoded }

    init(request: RequestID = .unset, cluster: ClusterInfo) { (self.request, self.cluster) = (request, cluster) }

    /// Decodes a change's context. It may be empty, as it is when a leader leaves a joint configuration automatically.
    init(decoding bytes: [UInt8]) {
      self.init(request: RequestID(prefixOf: bytes) ?? .unset, cluster: ClusterInfo(decoding: bytes.dropFirst(RequestID.byteCount)))
    }
  }
#endif
