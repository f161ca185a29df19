/// What a search does not tell states apart by, since it does not matter for what the search does next.
@usableFromInline
package struct StateOmissions: OptionSet, Sendable {
  /// The bits.
  @usableFromInline package let rawValue: UInt8

  @usableFromInline package init(rawValue: UInt8) {
    self.rawValue = rawValue
  }

  /// The time, and the clocks of nodes that do not lead: they stand still.
  @usableFromInline package static let clocks = StateOmissions(rawValue: 1)
  /// When messages arrive, in which order, and what they are called: any of them may arrive next.
  @usableFromInline package static let arrivals = StateOmissions(rawValue: 2)
  /// How often something was done before: writes of slots, starts, requests. Such counts name what comes next and decide nothing.
  @usableFromInline package static let counts = StateOmissions(rawValue: 4)
  /// The term in which a slot was filled. No rule looks at it.
  @usableFromInline package static let slotTerms = StateOmissions(rawValue: 8)
}
