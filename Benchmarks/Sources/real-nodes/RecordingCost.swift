import Foundation
import Raft
import RaftRecording

/// Measures the overhead of recording by alternating trials with and without flight recorders.
struct RecordingCost {
  private var valueCount = 0
  private var byteCount = 0
  private var inputCount: UInt64 = 0
  /// Measured in CPU seconds, so that background load doesn't affect it.
  private var checkingTime = 0.0

  static func measure(roundCount: Int) throws {
    for isFast in [false, true] {
      var (without, with, cost) = (Measurement(), Measurement(), RecordingCost())
      for _ in 0..<roundCount {
        without.add(try Trial(isFast: isFast, clientCounts: [48, 0, 0]).run())
        with.add(try Trial(isFast: isFast, clientCounts: [48, 0, 0], isRecorded: true).run { try cost.add($0) })
      }
      print("\(isFast ? "fast" : "classic") track, 48 clients at the leader of three nodes")
      print("            values/s  median ms     p99 ms   longest ms")
      print("  alone    \(without.line)")
      print("  recorded \(with.line)")
      print(String(format: "  recording takes %.1f %% of the throughput", 100 * (1 - with.rate / without.rate)))
      print(cost.line)
    }
  }

  /// Verifies a trial's recordings and adds them to the totals.
  private mutating func add(_ directory: String) throws {
    let start = clock()
    let report = try MergeReport(checking: [directory])
    checkingTime += Double(clock() - start) / Double(CLOCKS_PER_SEC)
    if !report.agrees { throw Difference(description: report.problems.joined(separator: "\n")) }
    inputCount += report.nodes.reduce(0) { $0 + $1.inputCount }
    for name in try FileManager.default.contentsOfDirectory(atPath: directory) where name.hasSuffix(".frlog") {
      byteCount += try FileManager.default.attributesOfItem(atPath: "\(directory)/\(name)")[.size] as? Int ?? 0
    }
    for id in report.nodes.map(\.id) {
      valueCount += Int(try String(contentsOf: NodeTask.count(of: id, in: directory), encoding: .utf8)) ?? 0
    }
  }

  private var line: String {
    String(
      format: "  %.0f bytes a value at each node; %.0f inputs/s put together and checked, %d in all",
      Double(byteCount) / 3 / Double(valueCount), Double(inputCount) / checkingTime, Int(inputCount))
  }

  /// The recordings failed verification.
  private struct Difference: Error, CustomStringConvertible { var description: String }
}
