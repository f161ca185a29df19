import Foundation
import Raft

/// The clients of one node. Each proposes a value, waits until it is committed, and proposes the next.
struct Clients {
  /// How long the values took that were committed since the warm-up, in microseconds.
  private(set) var waits: [UInt32] = []
  /// How many values were committed, the warm-up included.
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
  /// Requests that were proposed, by the follower's numbers.
  private var open: [UInt64: Request] = [:]
  /// Requests that have to be proposed, for the first time or again.
  private var due: [Request] = []

  init(count: Int, at node: NodeID, warmUpEnd: ContinuousClock.Instant) {
    name = node
    self.warmUpEnd = warmUpEnd
    for _ in 0..<count { due.append(next(at: .now)) }
  }

  /// A value of 64 bytes that nobody else proposes.
  private mutating func next(at now: ContinuousClock.Instant) -> Request {
    count += 1
    var payload = [UInt8](repeating: 0, count: 64)
    for position in 0..<8 {
      payload[position] = UInt8(truncatingIfNeeded: name.value >> (position * 8))
      payload[8 + position] = UInt8(truncatingIfNeeded: count >> (position * 8))
    }
    return Request(payload: payload, start: now, lastAttempt: now)
  }

  /// Proposes what is due, as far as there is a leader.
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

  /// Answers those whose values are committed.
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

  /// Asks again for what nobody has answered for a second.
  mutating func retry(now: ContinuousClock.Instant) {
    for (number, request) in open.sorted(by: { $0.key < $1.key }) where now - request.lastAttempt > .seconds(1) {
      follower.forget(number)
      open[number] = nil
      due.append(request)
    }
  }
}
