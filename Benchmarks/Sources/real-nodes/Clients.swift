import Foundation
import Raft

/// One node's closed-loop clients. Each proposes a value and waits for it to commit before proposing the next.
struct Clients {
  /// The latency of each value committed after the warm-up, in microseconds.
  private(set) var waits: [UInt32] = []
  /// The number of committed values, including those during the warm-up.
  private(set) var committedCount = 0

  private struct Request {
    var payload: [UInt8]
    var start: ContinuousClock.Instant
    var lastAttempt: ContinuousClock.Instant
  }

  private let name: NodeID
  private let warmUpEnd: ContinuousClock.Instant
  private var follower = ProposalFollower()
  private var count: UInt64 = 0
  /// Requests in flight, keyed by the number that `ProposalFollower` assigned.
  private var open: [UInt64: Request] = [:]
  /// Requests waiting to be proposed or retried.
  private var due: [Request] = []

  init(count: Int, at node: NodeID, warmUpEnd: ContinuousClock.Instant) {
    name = node
    self.warmUpEnd = warmUpEnd
    for _ in 0..<count { due.append(next(at: .now)) }
  }

  /// Creates a request with a unique 64-byte value.
  private mutating func next(at now: ContinuousClock.Instant) -> Request {
    count += 1
    var payload = [UInt8](repeating: 0, count: 64)
    for position in 0..<8 {
      payload[position] = UInt8(truncatingIfNeeded: name.value >> (position * 8))
      payload[8 + position] = UInt8(truncatingIfNeeded: count >> (position * 8))
    }
    return Request(payload: payload, start: now, lastAttempt: now)
  }

  /// Proposes the waiting requests until the node rejects one, for example because there is no leader.
  mutating func propose(at node: inout RawNode<LogFile>, now: ContinuousClock.Instant) {
    while var request = due.popLast() {
      guard let receipt = try? node.propose(request.payload) else {
        due.append(request)
        return
      }
      request.lastAttempt = now
      open[follower.follow(receipt, payload: request.payload)] = request
    }
  }

  /// Completes the committed requests and queues the failed ones for a retry.
  mutating func take(_ ready: Ready) {
    let outcomes = follower.outcomes(in: ready)
    if outcomes.isEmpty { return }
    let now = ContinuousClock.now
    for (number, outcome) in outcomes {
      guard let request = open.removeValue(forKey: number) else { continue }
      guard case .committed = outcome else {
        due.append(request)
        continue
      }
      committedCount += 1
      if now >= warmUpEnd { waits.append(UInt32((now - request.start) / .microseconds(1))) }
      due.append(next(at: now))
    }
  }

  /// Retries requests that have had no outcome for a second.
  mutating func retry(now: ContinuousClock.Instant) {
    for (number, request) in open.sorted(by: { $0.key < $1.key }) where now - request.lastAttempt > .seconds(1) {
      follower.forget(number)
      open[number] = nil
      due.append(request)
    }
  }
}
