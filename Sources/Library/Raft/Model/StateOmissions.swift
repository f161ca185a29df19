/// Parts of the state that a state-space search leaves out of fingerprints, because they don't affect which states are reachable.
@usableFromInline
package struct StateOmissions: OptionSet, Sendable {
  @usableFromInline package let rawValue: UInt8

  @usableFromInline package init(rawValue: UInt8) {
    self.rawValue = rawValue
  }

  /// The current time and the timers of non-leaders, which a state-space search doesn't advance.
  @usableFromInline package static let clocks = StateOmissions(rawValue: 1)
  /// The arrival times, order and IDs of messages. They are irrelevant to a search that may deliver any message next.
  @usableFromInline package static let arrivals = StateOmissions(rawValue: 2)
  /// The counters for restarts, requests and writes of self-approved entries. They only generate IDs and don't affect decisions.
  @usableFromInline package static let counts = StateOmissions(rawValue: 4)
  /// The terms of self-approved entries. No protocol rule depends on these terms.
  @usableFromInline package static let slotTerms = StateOmissions(rawValue: 8)
}
