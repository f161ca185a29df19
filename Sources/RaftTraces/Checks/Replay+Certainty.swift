extension Replay {
  /// What became of a step that departs from Figure 2 without endangering safety by itself.
  enum Delay {
    /// The cluster never got past it.
    case lasting
    /// The cluster got past it.
    case temporary
    /// Some correct programs take such a step on purpose.
    case excusable
  }

  /// Many programs that pass their tests take such steps. So one counts as a violation only if it may be why the run went wrong.
  func certainty(ofDelay delay: Delay) -> Finding.Certainty {
    guard isComplete, events.result != .passed else { return .warning }
    return delay == .lasting || (delay == .temporary && events.result == .unknown) ? .violation : .warning
  }
}
