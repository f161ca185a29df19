#if RealNodes
  import Raft

  /// Decides whether two nodes may exchange messages. ``ReplicatedNode`` gives one to its transport, which calls it on its executor.
  ///
  /// Each side of a new connection sends its credentials and checks the other's. A side accepts the credentials only after the other side's
  /// check has passed too, and sends or delivers messages only after that.
  public protocol PeerVerifier: Sendable {
    /// What this node presents to `peer`: at most 200 ASCII characters, without spaces.
    func credentials(for peer: NodeID) -> String

    /// Throws if the connection must be closed. For a peer that is too old to have credentials, pass nil, and repeat the check before each
    /// batch of messages.
    func check(_ credentials: String?, of peer: NodeID) throws

    /// Records the credentials of `peer`, or throws if the connection must be closed.
    func accept(_ credentials: String, of peer: NodeID) throws
  }
#endif
