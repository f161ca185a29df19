#if RealNodes
  import Raft

  /// A verifier that also takes a peer's address into account.
  protocol AddressVerifier: PeerVerifier {
    /// Reports the address that this node announces, before the first connection.
    func listens(at address: String)

    /// Reports the process that has answered a call to `address`.
    func peerAnswered(_ reply: Handshake, at address: String)

    /// Takes the place of ``PeerVerifier/check(_:of:)``.
    func check(_ peer: Handshake) throws

    /// Takes the place of ``PeerVerifier/foreignPeerRefused(_:credentials:)``.
    func foreignPeerRefused(_ peer: Handshake)

    /// Returns the address at which to call `caller` back. Throws unless an operator has given its address.
    func acceptedAddress(of caller: Handshake) throws -> String
  }
#endif
