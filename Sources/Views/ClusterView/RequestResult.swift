/// What has become of one client request: a row of the results.
package struct RequestResult: Hashable, Sendable {
  /// The raw value is the word on the screen. It tells the whole trip, so a value that lost an index is `retried` however it committed.
  package enum Outcome: String, Hashable, Sendable, CaseIterable {
    case fast = "FAST"
    /// The client's node counted the votes or acknowledgements itself.
    case direct
    /// The value was never on the fast track.
    case classic
    case fellBack = "fell back"
    /// The value lost its index, and the leader appended it at a later one.
    case moved
    case retried
    case recovered
    /// The value took the fast way, but its client waited through an outage or an election.
    case delayed
    case read
    case lost
    case waiting
  }

  /// A message delay, or a wait for a timer.
  package struct Step: Hashable, Sendable {
    /// Nil for a timer.
    package var purpose: MessageView.Purpose?
    /// How long the step took.
    package var microseconds: UInt64

    package init(_ purpose: MessageView.Purpose?, microseconds: UInt64) {
      self.purpose = purpose
      self.microseconds = microseconds
    }

    package var isTimer: Bool { purpose == nil }
  }

  /// The value, or `read k`.
  package var label: String
  /// Where the request was made: the node's name or, in a race, the lane's.
  package var place: String
  package var outcome: Outcome = .waiting
  /// Whether the value is neither committed nor known to be lost, but no node will see it through.
  package var isStranded: Bool = false
  /// What the client has waited for, until its answer or until now.
  package var steps: [Step] = []
  /// The number of message delays until the commit. Nil for a read, and until the value is committed.
  package var committedAfter: Int?
  /// Whether a timer after that many delays led to the commit.
  package var isCommittedByTimer: Bool = false
  package var isAnswered: Bool = false
  /// Whether the reasons begin with a wait that was longer than any message's.
  package var hasPause: Bool = false
  /// False if a timer or an election was on the way.
  package var isCountable: Bool = true
  /// The ways to give the reason for the outcome, longest first. Empty while only ordinary messages are awaited.
  package var reasons: [String] = []
  /// How long the client has waited, until its answer or until now. Empty for a lost request.
  package var timeText: String = ""

  package init(label: String, place: String) {
    self.label = label
    self.place = place
  }

  /// The outcome as the screen names it.
  package var word: String { isStranded ? "stranded" : outcome.rawValue }
  package var delayCount: Int { steps.count { !$0.isTimer } }
  package var answeredAfter: Int? { isAnswered ? delayCount : nil }

  /// The ways to name both counts, longest first. Empty until there is an outcome, and if only the time tells the cost.
  package var counts: [String] {
    guard isCountable else { return outcome == .lost ? ["never answered"] : [] }
    switch (committedAfter, answeredAfter) {
    // The leader committed sooner over quick links, but the client waited for its own node's count.
    case (let committed?, let answered?) where answered < committed:
      return ["committed and answered after \(Self.delays(answered))", "answered \(answered)"]
    case (let committed?, let answered?):
      return [
        "committed after \(Self.delays(committed)), answered after \(answered)", "committed after \(committed), answered after \(answered)",
        "committed \(committed), answered \(answered)",
      ]
    case (let committed?, nil):
      return ["committed after \(Self.delays(committed)), not answered", "committed \(committed), unanswered"]
    case (nil, let answered?): return ["answered after \(Self.delays(answered))", "answered \(answered)"]
    case (nil, nil): return outcome == .lost ? ["never answered"] : []
    }
  }

  /// The whole row as a line of text.
  package var text: String {
    let time = timeText.isEmpty ? "" : " (\(timeText))"
    let cost = counts.first.map { ", " + $0 } ?? ""
    let reason = reasons.first.map { "; " + $0 } ?? ""
    return "\(label) at \(place): \(word)\(cost)\(reason)\(time)"
  }

  private static func delays(_ count: Int) -> String { count == 1 ? "1 delay" : "\(count) delays" }
}

/// The client of a node, with its current request.
package struct ClientView: Hashable, Sendable {
  package enum State: Hashable, Sendable {
    case waiting, answered, lost
  }

  /// The value, or `read k`.
  package var label: String
  package var state: State
  /// The older writes that still wait at the same node.
  package var earlierLabels: [String] = []

  package init(label: String, state: State) {
    self.label = label
    self.state = state
  }
}
