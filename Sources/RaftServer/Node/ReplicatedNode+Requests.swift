#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Proposes a command, and waits until it is committed and applied here. While there is no leader, or too much to do, it waits to be proposed.
    ///
    /// - Returns: what this node's state machine answered.
    /// - Throws: ``ServerError/notProposed(_:)`` when it was not made and never will be applied; ``ServerError/outcomeUnknown`` when nobody knows: whoever
    ///   proposes it again needs commands that may come twice. ``ServerError/notRunning``; `CancellationError`, where the outcome is unknown too.
    public func propose(_ command: [UInt8]) async throws -> Machine.Answer {
      try requireRunning()
      let label = nextLabel()
      let deadline = now + config.answerTicksMax
      return try await withTaskCancellationHandler {
        try await withCheckedThrowingContinuation { waiter in
          if Task.isCancelled { return waiter.resume(throwing: CancellationError()) }
          proposals.add(label.number, label.bytes + command, waiter, deadline: deadline)
          workSoon()
        }
      } onCancel: {
        Task { await self.cancel(label.number) }
      }
    }

    private func cancel(_ number: UInt64) { proposals.cancel(number) }

    /// Reads the state as it is after every write that ended before this call, wherever it was made.
    ///
    /// - Parameter body: what to read. The machine is a copy.
    /// - Throws: ``ServerError/readUnconfirmed`` when no leader answers; ``ServerError/notRunning``; what `body` throws.
    public func read<Value: Sendable>(_ body: @Sendable (Machine) throws -> Value) async throws -> Value {
      try requireRunning()
      let deadline = now + config.answerTicksMax
      try await withCheckedThrowingContinuation { waiter in
        reads.add(waiter, deadline: deadline)
        workSoon()
      }
      return try body(state.machine)
    }

    /// Reads this node's state as it is, without asking anybody: it may be behind.
    public func readLocally<Value: Sendable>(_ body: @Sendable (Machine) throws -> Value) rethrows -> Value { try body(state.machine) }

    /// Adds members, gives them new addresses, makes learners of them, or removes them. Several changes are one step, through a joint configuration.
    ///
    /// A new node is started first, with an empty directory and no list of members. It waits until the others come to it.
    ///
    /// - Throws: ``ServerError/membershipUnchanged(_:)`` when it is not applied in time; ``ServerError/notRunning``.
    public func changeMembership(_ steps: [MembershipStep]) async throws {
      try requireRunning()
      for step in steps { if let address = step.address { _ = try NetworkAddress(address) } }
      let label = nextLabel()
      let deadline = now + config.answerTicksMax
      try await withCheckedThrowingContinuation { waiter in
        changes.add(steps, label, waiter, deadline: deadline)
        workSoon()
      }
    }

    /// Hands the leadership to another member, and waits until this node hears that it leads.
    ///
    /// - Throws: ``ServerError/leadershipNotTransferred(to:)``; `RaftError` with the reason when nothing will come of it.
    public func transferLeadership(to successor: NodeID) async throws {
      try requireRunning()
      if let refusal = node.transferLeader(to: successor), refusal != .alreadyLeader { throw RaftError.transferRefused(refusal) }
      workSoon()
      for _ in 0..<2 * config.raft.electionTicks {
        if node.basicStatus.softState.leader == successor { return }
        try await Task.sleep(for: config.tick)
      }
      throw ServerError.leadershipNotTransferred(to: successor)
    }

    /// Starts an election at this node, as its timeout would. With pre-votes the others refuse while they hear from a leader.
    ///
    /// - Throws: ``ServerError/notRunning``; `RaftError` at a node that has stopped itself.
    public func campaign() throws {
      try requireRunning()
      try node.campaign()
      workSoon()
    }

    private func requireRunning() throws {
      if phase == .leaving || phase == .ended || failure != nil { throw ServerError.notRunning }
    }
  }
#endif
