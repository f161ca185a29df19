#if RealNodes
  import Raft

  /// Decides whether two nodes may exchange messages. ``ReplicatedNode`` passes a verifier to its transport, which must call the verifier
  /// on the transport's executor.
  ///
  /// On a new connection, each side sends its own credentials and passes the other side's to ``check(_:of:)``. Once both checks have
  /// passed, each side calls ``accept(_:of:)``. Only then may it send or deliver messages.
  public protocol PeerVerifier: Sendable {
    /// Returns the credentials that this node sends to `peer`: at most 200 ASCII characters, without spaces.
    func credentials(for peer: NodeID) -> String

    /// Checks a peer's credentials, and throws if the connection must be closed. Pass nil if the peer has sent none.
    func check(_ credentials: String?, of peer: NodeID) throws

    /// Records the credentials of `peer`, or throws if the connection must be closed.
    func accept(_ credentials: String, of peer: NodeID) throws

    /// Reports that a connection to `peer` was refused by either side, so that the node can tell its operator why.
    func connectionRefused(by peer: NodeID, reason: String)

    /// Reports an authenticated peer that wanted to reach this node, and was refused only because its cluster has other founders (see
    /// ``Transport/setFounders(_:)``). Its credentials may show that this node belongs to that cluster and has lost its data.
    func foreignPeerRefused(_ peer: NodeID, credentials: String)
  }

  extension PeerVerifier {
    /// The default implementation does nothing.
    public func connectionRefused(by peer: NodeID, reason: String) {}

    /// The default implementation does nothing.
    public func foreignPeerRefused(_ peer: NodeID, credentials: String) {}
  }
#endif
