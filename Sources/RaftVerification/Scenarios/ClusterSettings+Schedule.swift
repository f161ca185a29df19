import RaftSimulation

extension ClusterSettings {
  /// A cluster in which schedules are carried out: a learner for each competing value, who holds what it proposes and never counts, and
  /// entries that travel one at a time. Before them stand the learners who may join.
  init(schedule: [ScheduleStep], bounds: ExplorationBounds, mutants: [Mutant]) {
    self.init(nodeCount: bounds.voterCount, seed: 1, fastPath: !bounds.isClassic)
    learnerCount = bounds.nodeCount - bounds.voterCount + (bounds.isClassic ? 0 : Self.valueCount(of: schedule))
    hasSlowDisks = bounds.hasSlowDisks || bounds.hasSlowApplication
    messageBytesMax = 0
    leadsWhenRemoved = bounds.change?.parts(nodeCount: bounds.nodeCount).contains { $0.kind == .remove } == true
    self.mutants = mutants
  }

  /// How many learners propose in a schedule: as many as there are competing values.
  static func valueCount(of schedule: [ScheduleStep]) -> Int { (schedule.compactMap(\.step.value).max() ?? -1) + 1 }
}
