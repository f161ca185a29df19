import Testing

extension Trait where Self == ConditionTrait {
  static var needsTerminal: Self { .enabled(if: TerminalHarness.isAvailable, Comment(rawValue: TerminalHarness.skipReason)) }
}
