import Raft
import Simulation

/// One of the clusters in a race or comparison. It runs on a lossy network and records the result of each proposal.
struct Lane<Backend: LaneBackend>: Sendable {
  var backend: Backend
  var meter = ProposalMeter()
  var losses: MessageLosses
  /// Until this time, a client at S1 proposes another value whenever the log is committed.
  var leaderBusyUntil: UInt64 = 0
  /// The number of messages lost so far.
  private(set) var lostCount = 0

  init(_ backend: Backend, lossPermille: Int) {
    self.backend = backend
    losses = MessageLosses(permille: lossPermille)
  }

  var cluster: Cluster { backend.cluster }

  /// The proposals, oldest first.
  var proposals: [ProposalMeter.Proposal] { meter.proposals }

  /// The time of the next delivery or tick, in microseconds.
  var nextDue: UInt64 { backend.nextDue }

  /// Applies an input that is due, unless the network loses its message.
  mutating func play(_ input: Input, isLossy: Bool) {
    if isLossy, case .deliver(let number) = input, losses.contains(number) {
      lostCount += 1
      apply(.drop(number))
    } else {
      apply(input)
    }
  }

  /// Applies an input and records its effects.
  @discardableResult
  mutating func apply(_ input: Input) -> EventRecord {
    let record = backend.apply(input)
    backend.report(to: &meter, &losses)
    return record
  }
}
