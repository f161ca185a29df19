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

    /// Reports that a connection to `peer` was refused by either side, so that the node can tell its operator why. If the peer refused,
    /// pass the description of its error unchanged: it may say that the peer has lost state.
    func connectionRefused(by peer: NodeID, reason: String)
  }

  extension PeerVerifier {
    /// The default implementation does nothing.
    public func connectionRefused(by peer: NodeID, reason: String) {}
  }
#endif
