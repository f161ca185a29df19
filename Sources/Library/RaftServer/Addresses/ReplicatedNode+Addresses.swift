#if RealNodes
  import Raft

  /// Gathers the evidence for an ``AddressCheck``.
  extension ReplicatedNode {
    /// The members that last called this node from another address than the one in the log, each with that address. Such a member has moved
    /// without a membership change, or is a copy. A sole voter lists itself if the address in the log does not reach it.
    public var unstoredAddresses: [NodeID: String] {
      var addresses: [NodeID: String] = [:]
      for (peer, evidence) in addressEvidence {
        guard let call: Handshake = evidence.strayCall, let stored: String = state.cluster.addresses[peer] else { continue }
        if !evidence.locates(call, at: stored) { addresses[peer] = call.address }
      }
      addresses[config.raft.id] = unstoredOwnAddress
      return addresses
    }

    /// The address of `peer` in the latest membership change that a caller is waiting for at this node.
    private func requestedAddress(of peer: NodeID) -> String? { requestedSteps.last { $0.change.node == peer }?.address }

    /// The addresses of `peer` that an operator has given to this node.
    func givenAddresses(of peer: NodeID) -> [String] {
      [state.cluster.addresses[peer], config.members[peer], requestedAddress(of: peer)].compactMap(\.self)
    }

    private func addressCheck(of peer: NodeID) -> AddressCheck {
      let hasLeader: Bool = node.basicStatus.softState.leader != nil
      return AddressCheck(
        given: givenAddresses(of: peer), evidence: addressEvidence[peer] ?? AddressEvidence(), appliedIndex: state.appliedIndex,
        isCatchingUp: isCatchingUp, hearsLeader: hasLeader && node.replica.electionElapsed < config.raft.electionTicks,
        remembersPeer: identity.peers[peer] != nil)
    }

    func isNamed(_ peer: Handshake) -> Bool { addressCheck(of: peer.from).names(peer) }

    func peerAnswered(_ reply: Handshake, at address: String) {
      guard addressCheck(of: reply.from).candidates(for: reply).contains(address) else { return }
      addressEvidence[reply.from, default: AddressEvidence()].respondents[address] = reply.runID
      if address == state.cluster.addresses[reply.from] { addressEvidence[reply.from]?.strayCall = nil }
    }

    /// See ``AddressVerifier/locate(_:completion:)``.
    func locate(_ caller: Handshake, completion: @escaping @Sendable (Result<String, any Error>) -> Void) {
      let peer: NodeID = caller.from
      let known: String? = addressCheck(of: peer).acceptedAddress(of: caller)
      if let stored: String = state.cluster.addresses[peer] {
        addressEvidence[peer, default: AddressEvidence()].strayCall = caller.address == stored ? nil : caller
      }
      if let known { return completion(.success(known)) }
      Task { completion(await self.callBack(caller)) }
    }

    /// Calls all addresses at which `caller` may be, and waits until it answers at one.
    private func callBack(_ caller: Handshake) async -> Result<String, any Error> {
      let peer: NodeID = caller.from
      let probes = AsyncStream.makeStream(of: Void.self)
      let candidates: Set<String> = Set(addressCheck(of: peer).candidates(for: caller))
      for address in candidates {
        Task { [connections] in
          _ = await connections?.probe(address, for: peer)
          probes.continuation.yield()
        }
      }
      for await _ in probes.stream.prefix(candidates.count) {
        if let address: String = addressCheck(of: peer).acceptedAddress(of: caller) { return .success(address) }
      }
      let id: NodeID = config.raft.id
      let advice: String =
        givenAddresses(of: peer).contains(caller.address)
        ? "if the network lets node \(id) call that address, this process is a copy; stop it"
        : "if it has moved, send its new address to node \(id) (PUT /members/\(peer)); if it is a copy, stop it"
      return .failure(
        PeerRejection("node \(peer) listens at \(caller.address), and has not answered at an address that node \(id) was given; \(advice)"))
    }

    /// Alternates between a peer's address in the log and another that the operator has given, so that a cluster can reconnect after its
    /// nodes have moved.
    func tryOtherAddress(of peer: NodeID) {
      guard let other: String = requestedAddress(of: peer) ?? config.members[peer] else { return }
      guard let stored: String = state.cluster.addresses[peer], other != stored else { return }
      let last: AddressEvidence.Trial? = addressEvidence[peer]?.trial
      if let last, now - last.tick < 4 * config.raft.electionTicks { return }
      let address: String = last?.address == other ? stored : other
      addressEvidence[peer, default: AddressEvidence()].trial = AddressEvidence.Trial(address: address, tick: now)
      logger.warning("node \(peer) has the address \(stored) in the log, but this node was also given \(other); trying \(address)")
      transport.setAddress(address, of: peer)
    }

    /// Stops trusting and trying the address in a step whose membership change has ended, unless the log has it now.
    func withdraw(_ step: MembershipStep) {
      if let position: Int = requestedSteps.firstIndex(of: step) { requestedSteps.remove(at: position) }
      let peer: NodeID = step.change.node
      guard let tried: String = addressEvidence[peer]?.trial?.address, !givenAddresses(of: peer).contains(tried) else { return }
      addressEvidence[peer]?.trial = nil
      transport.setAddress(state.cluster.addresses[peer], of: peer)
    }

    /// Calls the stored address of each member that seems to have moved. The connection may only be bypassing the member's proxy.
    func reviewStrayCalls() {
      guard now % (10 * config.raft.electionTicks) == 1 else { return }
      Task { await self.testOwnAddress() }
      addressEvidence = addressEvidence.filter { state.members.names($0.key) }
      let unstored: [NodeID: String] = unstoredAddresses
      for (peer, stored) in state.cluster.addresses where peer != config.raft.id {
        if unstored[peer] == nil {
          addressEvidence[peer]?.strayCall = nil
        } else {
          Task { [connections] in await connections?.probe(stored, for: peer) }
        }
      }
    }
  }
#endif
