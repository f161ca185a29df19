#if RealNodes
  import Raft

  /// Decides whether one peer may take part at its address. Of several processes with one ID, only the one that answers this node's
  /// call does. The rules are under "Addresses" in Documentation/Internals/NodeIdentity.md.
  struct AddressCheck {
    /// The peer's addresses that an operator has given to this node.
    let given: [String]
    let evidence: AddressEvidence
    let appliedIndex: LogIndex
    /// Whether this node joins, and has yet to learn the current members.
    let isCatchingUp: Bool
    /// Whether this node leads or hears from a leader, so that its log will bring it any new address.
    let hearsLeader: Bool
    /// Whether this node has met a peer with this ID.
    let remembersPeer: Bool

    /// Whether `peer` is the process that answers at one of the given addresses.
    func names(_ peer: Handshake) -> Bool { given.contains { evidence.locates(peer, at: $0) } }

    /// The addresses at which an answer of `caller` lets it take part.
    func candidates(for caller: Handshake) -> [String] {
      guard let credentials: Credentials = caller.nodeCredentials else { return [] }
      var addresses: [String] = given
      if let address: String = addressInNewerLog(of: caller) { addresses.append(address) }
      let isFormerMember: Bool = remembersPeer && !credentials.flags.contains(.unstoredAddress)
      let isTakenAtItsWord: Bool = isCatchingUp || isFormerMember
      if given.isEmpty && isTakenAtItsWord { addresses.append(caller.address) }
      return addresses
    }

    /// The address at which to call `caller` back, or nil if it has answered at none of its ``candidates(for:)``.
    func acceptedAddress(of caller: Handshake) -> String? {
      if names(caller) { return caller.address }
      return candidates(for: caller).first { evidence.locates(caller, at: $0) }
    }

    /// The caller's address in its own log, if this node may have missed the membership change that stored it.
    private func addressInNewerLog(of caller: Handshake) -> String? {
      guard !hearsLeader, let credentials: Credentials = caller.nodeCredentials else { return nil }
      if credentials.addressIndex > appliedIndex { return caller.address }
      guard let alias: Credentials.Alias = credentials.alias, alias.appliedIndex > appliedIndex else { return nil }
      return alias.address
    }
  }

  extension Credentials {
    /// Adds what the sender's log says about its address.
    mutating func addAddress(stored: String, listening: String, appliedIndex: LogIndex) {
      if stored == listening {
        addressIndex = appliedIndex
      } else {
        flags.insert(.unstoredAddress)
        alias = Alias(address: stored, appliedIndex: appliedIndex)
      }
    }
  }
#endif
