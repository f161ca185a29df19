/// The waits of some writes, relative to the same writes in classic Raft.
package struct WaitRatios: Hashable, Encodable, Sendable {
  /// The mean of each write's ratio.
  package let mean: Double
  package let worst: Double
  /// The ratio of the mean waits. With loss, only this is fair, because the two modes lose the messages of different writes.
  package let overall: Double
  /// The writes that got no answer in one of the two modes. They have no ratio.
  package let unansweredCount: Int

  package init(_ waits: [UInt64?], classic: [UInt64?]) {
    var pairs: [(own: UInt64, usual: UInt64)] = []
    for case (let own?, let usual?) in zip(waits, classic) { pairs.append((own, usual)) }
    let ratios: [Double] = pairs.map { Self.ratio($0.own, $0.usual) }
    mean = ratios.reduce(0, +) / Double(max(ratios.count, 1))
    worst = ratios.max() ?? 0
    overall = Self.ratio(pairs.reduce(0) { $0 + $1.own }, pairs.reduce(0) { $0 + $1.usual })
    unansweredCount = max(waits.count, classic.count) - ratios.count
  }

  private static func ratio(_ own: UInt64, _ usual: UInt64) -> Double { own == usual ? 1 : Double(own) / Double(max(usual, 1)) }
}
