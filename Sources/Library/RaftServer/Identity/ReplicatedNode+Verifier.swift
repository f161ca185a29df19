#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Lets the transport call the node synchronously. Both run on the same executor.
    ///
    /// A transport that knows only ``PeerVerifier`` answers for its peers' addresses, so those peers count as named.
    struct Verifier: AddressVerifier {
      weak var node: ReplicatedNode?

      func credentials(for peer: NodeID) -> String { node?.assumeIsolated { $0.credentials(for: peer).text } ?? "none" }

      func check(_ credentials: String?, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        guard let credentials else { throw PeerRejection.missingCredentials(of: peer) }
        _ = try node.assumeIsolated { try $0.check(credentials, of: peer, isNamed: true) }
      }

      func check(_ peer: Handshake) throws {
        guard let node, let credentials: String = peer.credentials else { return try check(peer.credentials, of: peer.from) }
        _ = try node.assumeIsolated { try $0.check(credentials, of: peer.from, isNamed: $0.isNamed(peer)) }
      }

      func accept(_ credentials: String, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { try $0.accept(credentials, of: peer) }
      }

      func connectionRefused(by peer: NodeID, reason: String) { node?.assumeIsolated { $0.connectionRefused(by: peer, reason: reason) } }

      func peerAnswered(_ reply: Handshake, at address: String) { node?.assumeIsolated { $0.peerAnswered(reply, at: address) } }

      func locate(_ caller: Handshake, completion: @escaping @Sendable (Result<String, any Error>) -> Void) {
        guard let node else { return completion(.failure(ServerError.notRunning)) }
        node.assumeIsolated { $0.locate(caller, completion: completion) }
      }
    }
  }
#endif
