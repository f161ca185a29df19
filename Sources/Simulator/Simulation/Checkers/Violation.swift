/// A violation of a safety property.
package struct Violation: Hashable, Sendable, CustomStringConvertible {
  /// The name of the checker, as in `expect violation NAME`.
  package var checker: String
  /// The protocol rules that the property depends on, such as `R5, R10`.
  package var rule: String
  /// A description of what was observed.
  package var explanation: String
  /// The number of the event in which the violation was detected.
  package var event: Int

  /// A description of any earlier disk faults. If set, the violation is blamed on the disk rather than the protocol.
  package var diskFault: String?

  package init(checker: String, rule: String, explanation: String, event: Int) {
    self.checker = checker
    self.rule = rule
    self.explanation = explanation
    self.event = event
  }

  /// The checker, rules and explanation on one line, such as `one-value (R2, R4, R5, R10): …`.
  package var description: String { "\(checker) (\(rule)): \(explanation)" + (diskFault.map { ", caused by a disk fault: \($0)" } ?? "") }
}
