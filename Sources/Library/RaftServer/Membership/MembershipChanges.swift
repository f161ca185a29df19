#if RealNodes
  import Raft

  /// The membership changes that local callers are waiting for. A leader may drop a change silently, so each change is resubmitted until it
  /// is applied.
  struct MembershipChanges {
    typealias Waiter = CheckedContinuation<Void, any Error>

    /// A change that removes nodes and has been applied. Its caller waits until the remaining voters have stored its commit.
    struct Removal {
      let change: ConfChangeV2
      /// The index of the entry that completed the change.
      let index: LogIndex
      /// The nodes whose commit index on disk has reached `index`.
      var storedBy: Set<NodeID> = []
    }

    private struct Change {
      let change: ConfChangeV2
      let waiter: Waiter
      let deadline: Int
      var submittedAt: Int?
      var isApplied: Bool = false
      var refusal: MembershipRefusal?
      var removal: Removal?
    }

    private var changes: [UInt64: Change] = [:]

    mutating func add(_ steps: [MembershipStep], _ request: RequestID, _ waiter: Waiter, deadline: Int) {
      var addresses: [NodeID: String] = [:]
      for step in steps { addresses[step.change.node] = step.address }
      let note = MembershipNote(request: request, cluster: ClusterInfo(addresses))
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

    /// Makes every change due at once, because a new leader knows none of them.
    mutating func retry() { for number in changes.keys { changes[number]?.submittedAt = nil } }

    /// Records that the leader refused a change. If the change is unsafe, the request fails immediately. For any other refusal, the request
    /// fails only at its deadline, because the new learner may still catch up.
    mutating func refuse(_ number: UInt64, _ refusal: MembershipRefusal) {
      guard changes[number]?.isApplied == false else { return }
      changes[number]?.refusal = refusal
      if refusal.reason == .unsafe { changes.removeValue(forKey: number)?.waiter.resume(throwing: refusal) }
    }

    /// Records that a membership change was applied. The caller that requested it is resumed once the configuration is no longer joint,
    /// unless the change is a ``Removal``.
    mutating func applied(_ request: RequestID, session: UInt64, at index: LogIndex, isJoint: Bool) {
      if request.session == session {
        changes[request.number]?.isApplied = true
        changes[request.number]?.refusal = nil
      }
      if isJoint { return }
      for (number, change) in changes.sorted(by: { $0.key < $1.key }) where change.isApplied && change.removal == nil {
        if change.change.changes.contains(where: { $0.kind == .removeNode }) {
          changes[number]?.removal = Removal(change: change.change, index: index)
        } else {
          finish(number)
        }
      }
    }

    /// The removals that wait for confirmation, by request number.
    var removals: [UInt64: Removal] { changes.compactMapValues(\.removal) }

    mutating func commitStored(through index: LogIndex, by node: NodeID) {
      for (number, removal) in removals where removal.index <= index { changes[number]?.removal?.storedBy.insert(node) }
    }

    mutating func finish(_ number: UInt64) { changes.removeValue(forKey: number)?.waiter.resume() }

    mutating func expire(at tick: Int) {
      if changes.isEmpty { return }
      for (number, change) in changes.sorted(by: { $0.key < $1.key }) where change.deadline <= tick {
        changes[number] = nil
        change.waiter.resume(throwing: Self.timeoutError(of: change))
      }
    }

    private static func timeoutError(of change: Change) -> any Error {
      if let refusal: MembershipRefusal = change.refusal { return refusal }
      guard change.isApplied else { return ServerError.membershipUnchanged("this node has not seen it committed in time") }
      let state: String =
        change.removal == nil
        ? "the change is committed, but the cluster has not left its joint configuration yet"
        : "the removal is committed, but too few of the remaining voters have confirmed that"
      return UnconfirmedMembershipChange(description: "\(state); keep any removed node running until the others serve writes")
    }

    mutating func failAll() {
      for change in changes.values { change.waiter.resume(throwing: ServerError.notRunning) }
      changes = [:]
    }
  }
#endif
