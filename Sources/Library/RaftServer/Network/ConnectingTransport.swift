#if RealNodes
  import Raft

  /// What a node can ask of a transport that keeps connections.
  protocol ConnectingTransport: Sendable {
    /// The address that this node listens at and announces.
    var listeningAddress: String? { get }

    /// Called before the transport starts.
    func setLimits(_ limits: ConnectionLimits)

    /// Why the attempts to connect to `peer` fail, or nil if none has failed since the last connection. Called on the transport's executor.
    func connectionFailure(of peer: NodeID) -> String?

    /// Closes the connections to and from `peer`, and forgets its address.
    func disconnect(_ peer: NodeID)

    /// Tests an address without disturbing the connections. Returns nil if the transport cannot tell.
    func probe(_ address: String, for node: NodeID) async -> ProbeResult?
  }
#endif
