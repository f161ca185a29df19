/// The granularity of a search step.
public enum Granularity: Hashable, Sendable {
  /// A step is one choice plus all its consequences (``MacroStep``).
  case macroSteps
  /// A step is one message delivery or one action of a node. Any sent message may be delivered at any time, repeatedly, or never.
  ///
  /// All messages are exactly those that the core sent, so flow control is covered. Several nodes may campaign in the same term. There is
  /// no symmetry reduction over node IDs.
  case singleMessages
}
