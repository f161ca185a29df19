#if RealNodes
  import Raft

  /// Carries messages between nodes. Messages may be lost, duplicated and reordered.
  public protocol Transport: Sendable {
    /// The executor that the node runs on. Running the node on the thread that handles the connections avoids thread hops.
    var executor: any SerialExecutor { get }

    /// Starts receiving. Events are delivered on ``executor``, and never from within ``send(_:)``.
    func start(_ deliver: @escaping @Sendable (TransportEvent) -> Void) async throws

    /// Sends each message to its receiver, without blocking. A message that cannot be sent soon is dropped and reported as unreachable.
    func send(_ messages: [Message])

    /// Sets a peer's address, or removes the peer if `address` is nil.
    func setAddress(_ address: String?, of node: NodeID)

    /// Sets the cluster ID, which is used to reject foreign peers.
    func setFounders(_ founders: String)

    /// Checks every new connection with `verifier`. Called before ``start(_:)``. A transport that wraps another must forward this.
    func setVerifier(_ verifier: any PeerVerifier)

    /// Closes all connections.
    func stop() async
  }

  extension Transport {
    /// Does nothing by default. This is sufficient if the transport can never connect to a node of a different cluster.
    public func setFounders(_ founders: String) {}

    /// Does nothing by default. Without a verifier, a node can detect that it has lost its data directory only when it receives a leader's
    /// heartbeat. Also, the state machine version is never upgraded.
    public func setVerifier(_ verifier: any PeerVerifier) {}
  }

  /// What a transport reports to its node.
  public enum TransportEvent: Sendable {
    /// Messages for this node.
    case messages([Message])
    /// A message to this peer was dropped.
    case unreachable(NodeID)
    /// Sending a snapshot to this peer has finished.
    case snapshotSent(NodeID, succeeded: Bool)
  }
#endif
