/// The granularity of a search step.
package enum Granularity: Hashable, Sendable {
  /// A step is one choice plus all its consequences (``MacroStep``).
  case macroSteps
  /// A step is one message delivery or one action of a node. Any sent message may be delivered at any time, repeatedly, or never.
  ///
  /// Unlike macro steps, this uses real messages, so it covers flow control. Several nodes may campaign in the same term. There is
  /// no symmetry reduction over node IDs.
  case singleMessages
}
