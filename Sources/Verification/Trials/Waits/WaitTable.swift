import Raft
import Simulation

/// Compares each write's wait with classic Raft's on one network, under several loads, and with and without crashes.
package struct WaitTable: Sendable {
  package struct Row: Sendable {
    package let outage: Outage
    /// The writes in each round trip.
    package let load: Double
    package let classicMilliseconds: Double
    package let recommended: WaitRatios
    /// The recommended settings with fast proposals suspended.
    package let suspended: WaitRatios
  }

  package struct Outage: Sendable {
    package let downCount: Int
    /// Whether the nodes crashed under the sitting leader. Otherwise that was before the election, with the former leader among them.
    package let isUnderLeader: Bool
  }

  package static let loads: [Double] = [0.02, 0.3, 4]

  package let lossPercent: Int
  package let rows: [Row]

  /// - Parameter writeCount: The number of writes for each seed.
  package init(network: ClusterSettings, syncMicroseconds: UInt64, lossPercent: Int, seeds: ClosedRange<UInt64>, writeCount: Int) {
    self.lossPercent = lossPercent
    let downCountMax: Int = network.nodeCount - QuorumSize.classic(voters: network.nodeCount)
    let failovers: [Outage] = (0...downCountMax).map { Outage(downCount: $0, isUnderLeader: false) }
    let outages: [Outage] = failovers + failovers.dropFirst().map { Outage(downCount: $0.downCount, isUnderLeader: true) }
    rows = outages.flatMap { outage in
      Self.loads.map { load in
        let trials: [TimedWrites] = seeds.map { seed in
          var writes = TimedWrites(network: network, seed: seed, load: load)
          writes.count = writeCount
          writes.downCount = outage.downCount
          writes.crashesUnderLeader = outage.isUnderLeader
          writes.syncMicroseconds = syncMicroseconds
          writes.lossPercent = lossPercent
          return writes
        }
        return Self.row(of: trials, outage: outage, load: load)
      }
    }
  }

  private static func row(of trials: [TimedWrites], outage: Outage, load: Double) -> Row {
    func waits(_ mode: ComparedMode) -> [UInt64?] { trials.flatMap { $0.waits(mode) } }
    let classic: [UInt64?] = waits(.classic)
    let answered: [UInt64] = classic.compactMap { $0 }
    let meanMicroseconds: Double = Double(answered.reduce(0, +)) / Double(max(answered.count, 1))
    return Row(
      outage: outage, load: load, classicMilliseconds: meanMicroseconds / 1000,
      recommended: WaitRatios(waits(.recommended), classic: classic), suspended: WaitRatios(waits(.directOnly), classic: classic))
  }
}
