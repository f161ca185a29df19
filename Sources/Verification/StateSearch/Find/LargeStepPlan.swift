/// What one ``LargeStepWalk`` may do.
struct LargeStepPlan: Sendable {
  let steps: [LargeStep]
  let electionCount: Int
  /// Whether the walk makes every quorum as small and as poorly informed as it can be, instead of drawing from ``steps``.
  var isNarrow: Bool = false

  /// The walks of a search, in order. A short round of every kind comes first, and in each round the plainest walks.
  static let all: [LargeStepPlan] = [100, 400].flatMap { unit in
    kinds.flatMap { kind in Array(repeating: kind.plan, count: kind.share * unit) }
  }

  /// The walks in which a follower is most likely to get only a part of the leader's log.
  static let forSingleEntries: [LargeStepPlan] = Array(repeating: narrow, count: 3000)

  private static let narrow = LargeStepPlan(steps: [], electionCount: 3, isNarrow: true)

  private static let kinds: [(plan: LargeStepPlan, share: Int)] = [
    (LargeStepPlan(steps: LargeStep.ofHealthyNodes, electionCount: 1), 4),
    (LargeStepPlan(steps: LargeStep.withFaults, electionCount: 3), 2),
    (LargeStepPlan(steps: LargeStep.withReadsAndChanges, electionCount: 1), 2),
    (narrow, 1),
  ]
}
