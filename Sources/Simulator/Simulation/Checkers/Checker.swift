/// Checks one safety property incrementally, as each state change in the cluster is reported.
protocol Checker: Sendable {
  /// The checker's name, as written in the scenario command `expect violation NAME`.
  static var name: String { get }
  /// The protocol rules that the checked safety property depends on.
  static var rule: String { get }
  /// A one-sentence statement of the safety property that this checker verifies.
  static var property: String { get }
  /// Processes an observation. Returns a description of the violation, if there is one.
  mutating func check(_ observation: Observation) -> String?
}
