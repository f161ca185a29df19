/// What has become of all the requests, by outcome.
package struct ResultSummary: Hashable, Sendable {
  package struct OutcomeGroup: Hashable, Sendable {
    package let outcome: RequestResult.Outcome
    package let count: Int
    /// How long each answered request waited, in microseconds and in ascending order.
    package let waits: [UInt64]
    /// Whether the requests were made at the leader. They save the trip to it on either track, so they are a group of their own.
    package let isAtLeader: Bool
    package init(outcome: RequestResult.Outcome, count: Int, waits: [UInt64], isAtLeader: Bool = false) {
      self.outcome = outcome
      self.count = count
      self.waits = waits
      self.isAtLeader = isAtLeader
    }

    package var name: String {
      if isAtLeader { return "at leader" }
      // A summary does not look ahead, so it cannot tell the waiting values from the stranded ones.
      return outcome == .waiting ? "undecided" : outcome.rawValue
    }
  }

  /// The answered request that waited longest.
  package struct Slowest: Hashable, Sendable {
    /// Its place among the requests, counted from 0.
    package let position: Int
    package let microseconds: UInt64
    /// From the request to its answer.
    package let events: ClosedRange<Int>

    package init(position: Int, microseconds: UInt64, events: ClosedRange<Int>) {
      self.position = position
      self.microseconds = microseconds
      self.events = events
    }
  }

  /// The outcomes that occur.
  package let groups: [OutcomeGroup]
  package let slowest: Slowest?
  package let requestCount: Int
  /// The median wait of the answered requests, in microseconds.
  package let medianWait: UInt64?
  /// The sentence that compares the requests with classic Raft, or says how far that has come.
  package var verdict: String?
  /// The table behind the verdict: its heading, and a row for each class of requests.
  package var comparison: [[String]] = []

  package init(groups: [OutcomeGroup], slowest: Slowest?, medianWait: UInt64?) {
    self.groups = groups.filter { $0.count > 0 }
    self.slowest = slowest
    requestCount = groups.reduce(0) { $0 + $1.count }
    self.medianWait = medianWait
  }

  package var meanWait: UInt64? { Self.mean(of: groups.flatMap { $0.waits }) }

  package static func mean(of waits: [UInt64]) -> UInt64? { waits.isEmpty ? nil : waits.reduce(0, +) / UInt64(waits.count) }

  package static func median(ofSorted waits: [UInt64]) -> UInt64? { waits.isEmpty ? nil : waits[(waits.count - 1) / 2] }

  package func count(of outcome: RequestResult.Outcome) -> Int { groups.reduce(0) { $0 + ($1.outcome == outcome ? $1.count : 0) } }

  /// Formats a share of the requests. Rounding never turns some into none, or most into all.
  package func shareText(_ count: Int) -> String {
    let percent = (200 * count + requestCount) / max(2 * requestCount, 1)
    if percent == 0 && count > 0 { return "<1%" }
    return percent == 100 && count < requestCount ? ">99%" : "\(percent)%"
  }
}
