/// The calls of ``Node/commit(_:ticksMax:)`` that have not returned yet, each known by its waiter ID.
struct WaitingCommits {
  typealias Continuation = CheckedContinuation<ProposalOutcome, any Error>

  private struct Call {
    let continuation: Continuation
    let deadline: UInt64
    /// The tracking number, or nil while the proposal waits for a leader.
    var number: UInt64?
  }

  private var calls: [UInt64: Call] = [:]
  private var idsByNumber: [UInt64: UInt64] = [:]
  private var idsByDeadline: [UInt64: Set<UInt64>] = [:]
  private var tracker = ProposalTracker()
  /// The ticks since the node started.
  private var now: UInt64 = 0

  var submittedCount: Int { idsByNumber.count }

  mutating func add(_ id: UInt64, ticksMax: Int, _ continuation: Continuation) {
    let deadline: UInt64 = now + UInt64(max(ticksMax, 1))
    calls[id] = Call(continuation: continuation, deadline: deadline)
    idsByDeadline[deadline, default: []].insert(id)
  }

  /// Notes that a call's proposal has been submitted.
  mutating func follow(_ id: UInt64, _ receipt: ProposalReceipt, payload: [UInt8]) {
    let number: UInt64 = tracker.follow(receipt, payload: payload)
    calls[id]?.number = number
    idsByNumber[number] = id
  }

  /// Resumes the calls whose proposals `ready` settles.
  mutating func deliverOutcomes(in ready: Ready) {
    if idsByNumber.isEmpty { return }
    for (number, outcome) in tracker.outcomes(in: ready) {
      if let id: UInt64 = idsByNumber[number] { remove(id)?.continuation.resume(returning: outcome) }
    }
  }

  /// Ends the calls whose time is up, and returns their IDs.
  mutating func tick() -> [UInt64] {
    now += 1
    let expired: [UInt64] = idsByDeadline.removeValue(forKey: now)?.sorted() ?? []
    for id in expired {
      guard let call: Call = abandon(id) else { continue }
      call.continuation.resume(returning: call.number == nil ? .lost : .unknown)
    }
    return expired
  }

  mutating func fail(_ id: UInt64, with error: any Error) { abandon(id)?.continuation.resume(throwing: error) }

  mutating func failAll(with error: any Error) {
    for id in calls.keys.sorted() { fail(id, with: error) }
  }

  /// Removes a call whose outcome the tracker has not returned.
  private mutating func abandon(_ id: UInt64) -> Call? {
    let call: Call? = remove(id)
    if let number: UInt64 = call?.number { tracker.forget(number) }
    return call
  }

  private mutating func remove(_ id: UInt64) -> Call? {
    guard let call: Call = calls.removeValue(forKey: id) else { return nil }
    if let number: UInt64 = call.number { idsByNumber[number] = nil }
    idsByDeadline[call.deadline]?.remove(id)
    if idsByDeadline[call.deadline]?.isEmpty == true { idsByDeadline[call.deadline] = nil }
    return call
  }
}
