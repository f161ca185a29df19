#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Proposes a command and waits until it is applied on this node. The proposal is queued while there is no leader.
    ///
    /// - Returns: the command's result, from this node's state machine.
    /// - Throws: ``ServerError/notProposed(_:)`` or ``ServerError/notRunning`` if the command will never be applied;
    ///   ``ServerError/outcomeUnknown`` or `CancellationError` if it may still be applied. In that case, retry only idempotent commands.
    public func propose(_ command: [UInt8]) async throws -> Machine.Answer {
      try requireRunning()
      if isRemoved { throw ServerError.notProposed(Self.removalReason) }
      let request: RequestID = nextRequestID()
      return try await withTaskCancellationHandler {
        try await withCheckedThrowingContinuation { waiter in
          if Task.isCancelled { return waiter.resume(throwing: CancellationError()) }
          proposals.add(request.number, request.bytes + command, waiter, deadline: now + config.requestTimeoutTicks)
          scheduleWork()
        }
      } onCancel: {
        Task { await self.cancel(request.number) }
      }
    }

    private func cancel(_ number: UInt64) { proposals.cancel(number) }

    /// Performs a linearizable read, which sees every write that completed on any node before this call.
    ///
    /// - Parameter body: runs on the node's thread. For slow work, return a copy of the state machine and do the work in the caller.
    /// - Throws: ``ServerError/readUnconfirmed`` on a timeout; ``ServerError/notRunning``; any error from `body`.
    public func read<Value: Sendable>(_ body: @Sendable (Machine) throws -> Value) async throws -> Value {
      try requireRunning()
      try await withCheckedThrowingContinuation { waiter in
        reads.add(waiter, deadline: now + config.requestTimeoutTicks)
        scheduleWork()
      }
      return try body(state.machine)
    }

    /// Reads this node's state without contacting the leader. It may be stale.
    public func readLocally<Value: Sendable>(_ body: @Sendable (Machine) throws -> Value) rethrows -> Value { try body(state.machine) }

    /// Transfers leadership, and waits until this node sees `successor` as the leader.
    ///
    /// - Throws: ``ServerError/leadershipNotTransferred(to:)`` on a timeout; `RaftError.transferRefused` if the transfer is impossible.
    public func transferLeadership(to successor: NodeID) async throws {
      try requireRunning()
      if let refusal: TransferRefusal = node.transferLeader(to: successor), refusal != .alreadyLeader {
        throw RaftError.transferRefused(refusal)
      }
      scheduleWork()
      for _ in 0..<2 * config.raft.electionTicks {
        if node.basicStatus.softState.leader == successor { return }
        try await Task.sleep(for: config.tick)
      }
      throw ServerError.leadershipNotTransferred(to: successor)
    }

    /// Starts an election, as an election timeout would. With pre-vote, the election fails if the other nodes still hear from a leader.
    /// It does nothing on a node that has joined and is still catching up, or on a founder that still waits for another.
    ///
    /// - Throws: ``ServerError/notRunning``; `RaftError` if the node has halted.
    public func campaign() throws {
      try requireRunning()
      guard mayCampaign else { return }
      try node.campaign()
      scheduleWork()
    }

    func requireRunning() throws {
      if phase == .leaving || phase == .ended || failure != nil { throw ServerError.notRunning }
    }
  }
#endif
