import Raft

/// One of the clusters in a race, a comparison or a timed trial. It runs on a lossy network and records the result of each proposal.
package struct Lane<Backend: LaneBackend>: Sendable {
  package var backend: Backend
  package var meter = ProposalMeter()
  var losses: MessageLosses
  /// Whether the network loses messages at the moment.
  package var isLossy: Bool = true
  /// The number of messages lost so far.
  package private(set) var lostCount: Int = 0
  /// The clients whose values have not committed yet, each with its proposal's position. A race keeps its own.
  var clients: [(client: WaitingClient, position: Int, payload: [UInt8])] = []
  /// Until this time, a client at S1 proposes another value whenever the log is committed.
  var leaderBusyUntil: UInt64 = 0

  package init(_ backend: Backend, lossPermille: Int) {
    self.backend = backend
    losses = MessageLosses(permille: lossPermille)
  }

  /// The proposals, oldest first.
  package var proposals: [ProposalMeter.Proposal] { meter.proposals }

  /// Applies an input that is due, unless the network loses its message.
  package mutating func play(_ input: Input) {
    if isLossy, case .deliver(let number) = input, losses.contains(number) {
      lostCount += 1
      apply(.drop(number))
    } else {
      apply(input)
    }
  }

  /// Applies an input and records its effects.
  @discardableResult
  package mutating func apply(_ input: Input) -> EventRecord {
    let record = backend.apply(input)
    backend.report(to: &meter, &losses)
    return record
  }
}
