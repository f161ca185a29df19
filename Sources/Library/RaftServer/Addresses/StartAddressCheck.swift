#if RealNodes
  import Raft

  /// Decides whether a directory may start at an address. A copy of it looks exactly like a node that has moved, and only an operator
  /// knows which it is.
  struct StartAddressCheck {
    let id: NodeID
    let identity: StorageIdentity
    /// The node's latest address in its own log.
    let loggedAddress: String?
    /// The node's address in the configured members, if those have founded its cluster.
    let foundingAddress: String?

    /// The error for an address at which the node does not belong.
    func refusal(at address: String) -> StartupError {
      let former: String = loggedAddress.map { "its log has the address \($0)" } ?? "it was initialized for another address"
      return StartupError(
        settings: "the data directory of node \(id) does not belong at \(address): \(former). If the node has moved, and will never run at "
          + "its old address again, start it once with --moved. To make a copy for staging, restore a backup instead")
    }

    func allows(_ address: String) -> Bool {
      if loggedAddress.map(NetworkAddress.normalize) == address { return true }
      if identity.remembersAddress { return identity.remembers(address: address) }
      // The directory was restored, or is from an earlier release, so only its log can tell.
      let isWildcard: Bool = (try? NetworkAddress(address))?.isWildcard ?? false
      return loggedAddress == nil || isWildcard || foundingAddress.map(NetworkAddress.normalize) == address
    }
  }
#endif
