import Raft
import Simulation

/// Clients that write back to back through links with a limited capacity, which lose nothing. S1 leads.
package struct LimitedLinks: Sendable, CustomStringConvertible {
  package var nodeCount: Int = 3
  package var latencyMicroseconds: UInt64 = 500
  package var bytesPerSecond: UInt64
  package var valueByteCount: Int
  package var clientCount: Int
  /// How many followers the clients are spread over.
  package var writerCount: Int = 1
  package var writeCount: Int
  private var seed: UInt64 = 1

  /// Classic Raft keeps its leader only if a link can carry every waiting value within an election timeout, which is ten ticks.
  private static let backlogMillisecondsMax: UInt64 = 800
  /// One megabit per second.
  private static let bytesPerSecondMin: UInt64 = 125_000
  /// What a value's messages add to it, roughly.
  private static let overheadByteCount: Int = 100

  private enum Draw: UInt64 { case nodes, latency, backlog, value, clients, writers }

  package init(bytesPerSecond: UInt64, valueByteCount: Int, clientCount: Int) {
    self.bytesPerSecond = bytesPerSecond
    self.valueByteCount = valueByteCount
    self.clientCount = clientCount
    writeCount = max(4 * clientCount, 40)
  }

  /// A random setup with 3 to 7 nodes, links of at least 1 Mbit/s, values of 100 bytes to 1 MB, and 1 to 64 clients.
  package init(seed: UInt64) {
    let randomness = Randomness(seed: seed)
    func draw(_ subject: Draw, below bound: UInt64) -> UInt64 {
      randomness.draw(.limitedLinks, subject: subject.rawValue, ordinal: 0, below: bound)
    }
    let valueByteCounts: [Int] = [100, 300, 1_000, 4_000, 16_000, 64_000, 250_000, 1_000_000]
    let valueByteCount: Int = valueByteCounts[Int(draw(.value, below: UInt64(valueByteCounts.count)))]
    let clientCount: Int = 1 << Int(draw(.clients, below: 7))
    let backlogMilliseconds: UInt64 = 10 + draw(.backlog, below: Self.backlogMillisecondsMax - 9)
    let backlogByteCount = UInt64(clientCount * (valueByteCount + Self.overheadByteCount))
    let bytesPerSecond: UInt64 = max(backlogByteCount * 1000 / backlogMilliseconds, Self.bytesPerSecondMin)
    self.init(bytesPerSecond: bytesPerSecond, valueByteCount: valueByteCount, clientCount: clientCount)
    self.seed = seed
    nodeCount = [3, 4, 5, 7][Int(draw(.nodes, below: 4))]
    latencyMicroseconds = 250 + draw(.latency, below: 40_000)
    writerCount = min(1 + Int(draw(.writers, below: UInt64(nodeCount - 1))), clientCount)
  }

  package var description: String {
    "\(nodeCount) nodes \(latencyMicroseconds) us apart, \(bytesPerSecond) bytes/s, \(clientCount) clients at \(writerCount) nodes, "
      + "values of \(valueByteCount) bytes"
  }

  /// The microseconds until each write was applied at its node, or nil if it never was.
  package func waits(_ mode: ComparedMode, rules: Release = .current) -> [UInt64?] {
    var settings = ClusterSettings(nodeCount: nodeCount, seed: seed)
    settings.adoptRecommended()
    settings.rules = rules
    settings.latencyMicroseconds = latencyMicroseconds
    settings.jitterMicroseconds = latencyMicroseconds / 10
    settings.linkBytesPerSecond = bytesPerSecond
    settings.recordsDecisions = false
    var lane = Lane(mode.settings(from: settings), mode: mode)
    lane.finishNextHeartbeat()
    // Each client's latest write.
    var latest: [Int] = Array(0..<clientCount)
    for client in latest { write(as: client, in: &lane) }
    while lane.proposals.count < writeCount {
      lane.run { $0.meter.appliedCount + clientCount > $0.proposals.count }
      guard let client: Int = latest.firstIndex(where: { lane.proposals[$0].result.microsecondsUntilApplied != nil }) else { break }
      latest[client] = lane.proposals.count
      write(as: client, in: &lane)
    }
    lane.awaitAnswers()
    return lane.proposals.map { $0.result.microsecondsUntilApplied }
  }

  private func write(as client: Int, in lane: inout Lane<Cluster>) {
    lane.propose(String(repeating: "x", count: valueByteCount), at: NodeID(2 + client % writerCount))
  }
}
