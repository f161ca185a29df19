/// The kinds of macro step, used for statistics.
package enum StepKind: Int, Hashable, Sendable, CaseIterable {
  /// Each case corresponds to the ``MacroStep`` case with the same name.
  case propose, proposeAndCrash, append, decide, campaign, answer, win, replicate, snapshot, restart, compact, change, deliver,
    campaignAgain, persist, apply, read
}

extension MacroStep {
  /// The step's kind, without its arguments.
  package var kind: StepKind {
    switch self {
    case .propose: .propose
    case .proposeAndCrash: .proposeAndCrash
    case .append: .append
    case .decide: .decide
    case .campaign: .campaign
    case .campaignAgain: .campaignAgain
    case .persist: .persist
    case .apply: .apply
    case .read: .read
    case .answer: .answer
    case .win: .win
    case .replicate: .replicate
    case .snapshot: .snapshot
    case .restart: .restart
    case .compact: .compact
    case .change: .change
    case .deliver: .deliver
    }
  }
}
