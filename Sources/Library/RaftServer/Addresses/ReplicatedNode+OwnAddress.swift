#if RealNodes
  import Logging
  import Raft

  /// The result of a node's call to the address that its log has for it.
  struct OwnAddressTest: Equatable {
    let address: String
    let isAnswered: Bool
  }

  /// A sole voter has no peer that would notice its move, so it calls its stored address itself.
  extension ReplicatedNode {
    /// Where this node listens, if the address in its log does not reach it.
    var unstoredOwnAddress: String? {
      guard let test: OwnAddressTest = ownAddressTest, !test.isAnswered else { return nil }
      return test.address == state.cluster.addresses[config.raft.id] ? listeningAddress : nil
    }

    func testOwnAddress() async {
      let id: NodeID = config.raft.id
      guard let stored: String = state.cluster.addresses[id], let listeningAddress, stored != listeningAddress else { return }
      let isSettled: Bool = ownAddressTest == OwnAddressTest(address: stored, isAnswered: true)
      guard !isSettled, otherVoters.isEmpty || unstoredOwnAddress != nil else { return }
      guard let result: ProbeResult = await connections?.probe(stored, for: id) else { return }
      let test = OwnAddressTest(address: stored, isAnswered: result == .expectedNode)
      if !test.isAnswered && test != ownAddressTest {
        logger.warning("this node listens at \(listeningAddress), and its address in the log, \(stored), does not reach it")
      }
      ownAddressTest = test
    }

    /// Stores a sole voter's move before `steps` add a member, which would refuse it. Doing so at the start could overwrite the address
    /// of a proxy that is not up yet.
    func storeOwnMove(before steps: [MembershipStep]) async throws {
      let id: NodeID = config.raft.id
      guard steps.contains(where: { $0.address != nil }), !steps.contains(where: { $0.change.node == id }) else { return }
      await testOwnAddress()
      guard otherVoters.isEmpty, let address: String = unstoredOwnAddress, try !NetworkAddress(address).isWildcard else { return }
      try await changeMembership([.add(id, at: address)])
      logger.notice("stored this node's address, \(address)")
    }
  }
#endif
