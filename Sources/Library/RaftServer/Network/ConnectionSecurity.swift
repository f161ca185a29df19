#if RealNodes
  import NIOCore
  import Raft

  /// Encrypts and authenticates connections, as `TLSFiles` in `RaftTLS` does. Without it, a node listens only on loopback addresses.
  public protocol ConnectionSecurity: Sendable {
    /// Adds handlers to the front of a connection's pipeline. Called on its event loop, before anything is sent or received.
    ///
    /// - Parameter isServer: whether the other side opened the connection.
    func protect(_ channel: any Channel, isServer: Bool) throws

    /// Whether the other side may act in `role`. Called on the connection's event loop, after data has arrived.
    func permits(_ role: ConnectionRole, on channel: any Channel) -> Bool
  }

  extension ConnectionSecurity {
    /// Permits every role.
    public func permits(_ role: ConnectionRole, on channel: any Channel) -> Bool { true }
  }

  /// The role of the remote side of a connection.
  public enum ConnectionRole: Hashable, Sendable {
    /// A member of the cluster.
    case node(NodeID)
    /// A client of an ``HTTPListener``.
    case client
    /// A client of an ``ObservationPort``, or a reader of ``HTTPListener/Options/observerPaths``.
    case observer
  }
#endif
