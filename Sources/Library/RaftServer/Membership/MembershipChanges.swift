#if RealNodes
  import Raft

  /// The membership changes that local callers are waiting for. A leader may drop a change silently, so each change is resubmitted until it
  /// is applied.
  struct MembershipChanges {
    typealias Waiter = CheckedContinuation<Void, any Error>

    private struct Change {
      let change: ConfChangeV2
      let waiter: Waiter
      let deadline: Int
      var submittedAt: Int?
      var isApplied: Bool = false
      var refusal: MembershipRefusal?
    }

    private var changes: [UInt64: Change] = [:]

    mutating func add(_ steps: [MembershipStep], _ request: RequestID, _ waiter: Waiter, deadline: Int) {
      var addresses: [NodeID: String] = [:]
      for step in steps { addresses[step.change.node] = step.address }
      let note: MembershipNote = MembershipNote(request: request, cluster: ClusterInfo(addresses))
      changes[request.number] = Change(
        change: ConfChangeV2(changes: steps.map(\.change), context: note.encoded), waiter: waiter, deadline: deadline)
    }

    /// The changes that have not been submitted within the last `interval` ticks.
    mutating func takeDue(at tick: Int, interval: Int) -> [ConfChangeV2] {
      if changes.isEmpty { return [] }
      var due: [ConfChangeV2] = []
      for (number, change) in changes.sorted(by: { $0.key < $1.key }) where !change.isApplied {
        if let last: Int = change.submittedAt, tick - last < interval { continue }
        changes[number]?.submittedAt = tick
        due.append(change.change)
      }
      return due
    }

    /// Records that the leader refused a change. If the change is unsafe, the request fails immediately. For any other refusal, the request
    /// fails only at its deadline, because the new learner may still catch up.
    mutating func refuse(_ number: UInt64, _ refusal: MembershipRefusal) {
      guard changes[number]?.isApplied == false else { return }
      changes[number]?.refusal = refusal
      if refusal.reason == .unsafe { changes.removeValue(forKey: number)?.waiter.resume(throwing: refusal) }
    }

    /// Records that a membership change was applied. The caller that requested it is resumed once the configuration is no longer joint.
    mutating func applied(_ request: RequestID, session: UInt64, isJoint: Bool) {
      if request.session == session {
        changes[request.number]?.isApplied = true
        changes[request.number]?.refusal = nil
      }
      if isJoint { return }
      for (number, change) in changes.sorted(by: { $0.key < $1.key }) where change.isApplied {
        changes[number] = nil
        change.waiter.resume()
      }
    }

    mutating func expire(at tick: Int) {
      if changes.isEmpty { return }
      for (number, change) in changes.sorted(by: { $0.key < $1.key }) where change.deadline <= tick {
        changes[number] = nil
        if let refusal: MembershipRefusal = change.refusal {
          change.waiter.resume(throwing: refusal)
        } else {
          change.waiter.resume(throwing: ServerError.membershipUnchanged("no leader has committed the change"))
        }
      }
    }

    mutating func failAll() {
      for change in changes.values { change.waiter.resume(throwing: ServerError.notRunning) }
      changes = [:]
    }
  }
#endif
