#if RealNodes
  import Raft

  /// A verifier that also takes a peer's address into account.
  protocol AddressVerifier: PeerVerifier {
    /// Reports the process that has answered a call to `address`.
    func peerAnswered(_ reply: Handshake, at address: String)

    /// Takes the place of ``PeerVerifier/check(_:of:)``.
    func check(_ peer: Handshake) throws

    /// Finds the address at which to call `caller` back, which may take a call. Fails unless `caller` answers at an address that counts.
    /// `completion` runs on the transport's executor, at once if the answer is known.
    func locate(_ caller: Handshake, completion: @escaping @Sendable (Result<String, any Error>) -> Void)
  }
#endif
