/// The state of a race's charts of when the fast track wins. Only the chart that is shown is measured.
package struct RaceSweeps: Sendable {
  private var sweeps: [Sweep]
  private var position: Int

  package init(_ script: RepeatableRace, axis: Sweep.Axis = .load) {
    let cluster = SweepCluster(script.origin, options: script.options)
    sweeps = Sweep.Axis.allCases.map { Sweep(cluster, by: $0) }
    position = Sweep.Axis.allCases.firstIndex(of: axis) ?? 0
  }

  package var shown: Sweep { sweeps[position] }

  package mutating func turn(by steps: Int) { position = (position + steps + sweeps.count) % sweeps.count }
  package mutating func measureNext() { sweeps[position].measureNext() }
  package mutating func complete() { sweeps[position].complete() }
}
