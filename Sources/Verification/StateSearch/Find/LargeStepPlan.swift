/// What one ``LargeStepWalk`` may do.
struct LargeStepPlan: Sendable {
  let steps: [LargeStep]
  let electionCount: Int

  /// The walks of a search, in order. A short round of every kind comes first, and in each round the plainest walks.
  static let all: [LargeStepPlan] = [100, 400].flatMap { unit in
    kinds.flatMap { kind in Array(repeating: kind.plan, count: kind.share * unit) }
  }

  private static let kinds: [(plan: LargeStepPlan, share: Int)] = [
    (LargeStepPlan(steps: LargeStep.ofHealthyNodes, electionCount: 1), 4),
    (LargeStepPlan(steps: LargeStep.withFaults, electionCount: 3), 2),
    (LargeStepPlan(steps: LargeStep.withReadsAndChanges, electionCount: 1), 2),
  ]
}
