#if RealNodes
  import Raft

  extension ReplicatedNode {
    static var removalReason: String { "this node is not a member of the cluster" }

    /// Whether this node has been removed from the cluster, and not added again since.
    var isRemoved: Bool { removalIndex.map { state.membershipIndex <= $0 || !state.members.names(config.raft.id) } ?? false }

    /// Changes the membership. Multiple steps are applied atomically, through a joint configuration.
    ///
    /// Before adding a node, initialize and start it with no list of members. The leader adds the node as a learner and promotes it
    /// to voter once it has caught up. If adding the node is the only step, the node is promoted even if this call has already timed out.
    ///
    /// Removed nodes may be switched off as soon as this call returns. If it throws, keep them running. A leader hands over to one of the
    /// remaining voters before it is removed.
    ///
    /// - Throws: ``MembershipRefusal`` if the change would leave no reachable majority or cut off a member, or a new voter has not caught
    ///   up in time; ``UnconfirmedMembershipChange`` if the change is committed but not complete;
    ///   ``ServerError/membershipUnchanged(_:)`` if the outcome is unknown; ``ServerError/invalidAddress(_:)``; ``ServerError/notRunning``;
    ///   ``ServerError/notProposed(_:)`` on a node that has been removed.
    public func changeMembership(_ steps: [MembershipStep]) async throws {
      try requireRunning()
      if isRemoved { throw ServerError.notProposed(Self.removalReason) }
      for step in steps {
        if let address: String = step.address { _ = try NetworkAddress(address) }
        if step.change.node == noNode || step.change.node.isLocalThread {
          throw MembershipRefusal(reason: .unsafe, description: "\(step.change.node) is not a valid node id")
        }
      }
      try await storeOwnMove(before: steps)
      try requireRunning()
      // The cluster may need a moved member to elect the leader that can store its address.
      requestedSteps += steps
      defer { for step in steps { withdraw(step) } }
      let request: RequestID = nextRequestID()
      try await withCheckedThrowingContinuation { waiter in
        changes.add(steps, request, waiter, deadline: now + config.requestTimeoutTicks)
        scheduleWork()
      }
    }

    /// Sends this node's pending membership changes to the leader, whose ``MembershipGate`` checks that the changes are safe. If this node
    /// is the leader, it also proposes or refuses each change that the gate has checked.
    func submitMembershipChanges(leader: NodeID) {
      for change in changes.takeDue(at: now, interval: config.raft.electionTicks) {
        if leader == config.raft.id {
          gate.submit(change, from: leader, at: now)
        } else {
          _ = try? node.proposeConfChange(.v2(change))
        }
      }
      guard leader == config.raft.id, !gate.isEmpty || !state.cluster.awaitingPromotion.isEmpty else { return }
      var match: [NodeID: LogIndex] = [:]
      node.withProgress { match[$0] = $1.match }
      let view = MembershipGate.View(
        leader: leader, members: state.members, cluster: state.cluster, match: match, membershipIndex: state.membershipIndex,
        refusals: refusals.reasons, roundTripTicks: peerDelays.mapValues(\.roundTripTicks),
        isTransferring: node.basicStatus.leadTransferee != nil)
      for action in gate.actions(in: view, at: now) {
        switch action {
        case .propose(let change): _ = try? node.proposeConfChange(.v2(change))
        case .handOver(let voters): startHandover(to: successors().filter { voters.contains($0) })
        case .probe(let member, let address, let request): probe(address, for: member, in: request)
        case .refuse(let request, let origin, let refusal):
          logger.warning("membership change not made: \(refusal)")
          if origin == leader {
            changes.refuse(request.number, refusal)
          } else {
            send([refusal.message(answering: request, to: origin, from: leader)])
          }
        }
      }
    }

    /// Finds out who answers at a member's new address, and tells the gate.
    private func probe(_ address: String, for member: NodeID, in request: RequestID) {
      // If the transport cannot tell, only another member's address is known to be wrong.
      let owner: NodeID? = state.cluster.addresses.filter { $0.value == address }.keys.min()
      let presumed: ProbeResult = owner.map { .other("that is the address of node \($0)") } ?? .unknown
      Task {
        let result: ProbeResult? = await self.connections?.probe(address, for: member)
        self.gate.probed(member, in: request, result: result ?? presumed)
        self.scheduleWork()
      }
    }

    /// Handles a membership change that was forwarded to this node, or the leader's refusal of a change. These two kinds of message must
    /// not be passed directly to Raft. Also drops proposals from removed nodes, which would never learn the outcome. Returns false for any other message.
    func interceptMembershipMessage(_ message: Message) -> Bool {
      if let (request, refusal) = MembershipRefusal.unwrap(message) {
        if request.session == session { changes.refuse(request.number, refusal) }
        return true
      }
      if message.kind == .propose || message.kind == .fastProposal, !state.members.names(message.from),
        node.basicStatus.softState.role == .leader || message.kind == .fastProposal
      {
        return true
      }
      guard message.kind == .propose, message.entries.contains(where: { $0.kind != .normal }) else { return false }
      // Only the leader handles a forwarded change. Any other node drops it, and the requesting node resubmits it later.
      if node.basicStatus.softState.role == .leader, let change: AnyConfChange = try? message.entries[0].confChange() {
        gate.submit(change.asV2, from: message.from, at: now)
      }
      return true
    }

    func applyConfChange(_ entry: Entry) {
      do {
        guard let change: AnyConfChange = try entry.confChange() else { return }
        let note = MembershipNote(decoding: change.asV2.context)
        let (former, formerMembers): (ClusterInfo, [NodeID]) = (state.cluster, state.members.all)
        state.changeMembers(to: try node.applyConfChange(change), by: change.asV2, note.cluster, at: entry.index)
        let removed: [NodeID] = formerMembers.filter { !state.members.names($0) }
        if removed.contains(config.raft.id) { removalIndex = max(removalIndex ?? 0, entry.index) }
        if !removed.isEmpty { signal(.removed(index: entry.index, request: note.request), to: removed) }
        if entry.index > identity.joinIndex { disconnectPredecessors(ofMembersNotIn: formerMembers) }
        updateTransport(since: former)
        logger.info("the voters are \(state.members.voters) and the learners are \(state.members.learners)")
        for member in removed { peerDelays[member] = nil }
        gate.applied(note.request, removing: removed)
        changes.applied(note.request, session: session, at: entry.index, isJoint: !state.members.votersOutgoing.isEmpty)
      } catch {
        // Every node rejects the same change, so skipping it is deterministic.
        logger.warning("skipped an invalid membership change: \(error)")
        state.skip(entry.index)
      }
    }

    /// A removed node may still be connected, and must not take the place of a new member with its ID.
    private func disconnectPredecessors(ofMembersNotIn former: [NodeID]) {
      for member in state.members.learners where !former.contains(member) && acceptedPeers.contains(member) {
        connections?.disconnect(member)
      }
    }

    func updateTransport(since former: ClusterInfo) {
      if former.id != state.cluster.id { transport.setFounders(state.cluster.id) }
      for node in former.addresses.keys where state.cluster.addresses[node] == nil { transport.setAddress(nil, of: node) }
      for (node, address) in state.cluster.addresses where former.addresses[node] != address { transport.setAddress(address, of: node) }
    }
  }
#endif
