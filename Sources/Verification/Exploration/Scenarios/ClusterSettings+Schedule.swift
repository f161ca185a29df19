import Simulation

extension ClusterSettings {
  /// Creates the settings for replaying a schedule. Entries are sent one per message. Each competing value is proposed by a dedicated
  /// learner, so the proposer's copy of the value does not count towards any quorum. The proposing learners get higher node IDs than any
  /// learners that may be promoted to voters.
  init(schedule: [ScheduleStep], bounds: ExplorationBounds, mutants: [Mutant]) {
    self.init(nodeCount: bounds.voterCount, seed: 1, fastPath: !bounds.isClassic)
    learnerCount = bounds.nodeCount - bounds.voterCount + (bounds.isClassic ? 0 : Self.valueCount(of: schedule))
    hasSlowDisks = bounds.hasSlowDisks || bounds.hasSlowApplication
    messageBytesMax = 0
    leadsWhenRemoved = bounds.change?.parts(nodeCount: bounds.nodeCount).contains { $0.kind == .remove } == true
    self.mutants = mutants
    options = bounds.options.including(mutants.broken).filter { !$0.needsTimeouts }
  }

  /// The number of competing values in a schedule. On the fast track, the replay uses one learner to propose each value.
  static func valueCount(of schedule: [ScheduleStep]) -> Int { (schedule.compactMap { $0.step.value }.max() ?? -1) + 1 }
}
