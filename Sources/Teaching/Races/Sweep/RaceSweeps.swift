/// The state of a race's charts of when the fast track wins. Only the chart that is shown is measured.
package struct RaceSweeps: Sendable {
  /// Nil if the clusters have the run's own settings.
  package let rules: RaceOptions.Rules?
  /// The same after a switch.
  package let otherRules: RaceOptions.Rules?
  private var sweeps: [Sweep]
  private var position: Int

  package init(_ script: RepeatableRace, axis: Sweep.Axis = .load) {
    let cluster = SweepCluster(script.origin, options: script.options)
    rules = script.options.rules
    otherRules = script.otherRules
    sweeps = Sweep.Axis.allCases.map { Sweep(cluster, by: $0) }
    position = Sweep.Axis.allCases.firstIndex(of: axis) ?? 0
  }

  package var shown: Sweep { sweeps[position] }

  package mutating func turn(by steps: Int) { position = (position + steps + sweeps.count) % sweeps.count }
  package mutating func measureNext() { sweeps[position].measureNext() }
  package mutating func complete() { sweeps[position].complete() }
}
