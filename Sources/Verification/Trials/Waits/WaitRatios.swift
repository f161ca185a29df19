/// The waits of some writes, each relative to the same write in classic Raft.
package struct WaitRatios: Hashable, Encodable, Sendable {
  package let mean: Double
  package let worst: Double
  /// The writes that got no answer in one of the two modes. They have no ratio.
  package let unansweredCount: Int

  package init(_ waits: [UInt64?], classic: [UInt64?]) {
    var ratios: [Double] = []
    for case (let own?, let usual?) in zip(waits, classic) { ratios.append(own == usual ? 1 : Double(own) / Double(max(usual, 1))) }
    mean = ratios.reduce(0, +) / Double(max(ratios.count, 1))
    worst = ratios.max() ?? 0
    unansweredCount = waits.count - ratios.count
  }
}
