import Simulation

extension Sweep {
  /// The figures of every mode under one condition, from the same seeds.
  package struct Point: Hashable, Sendable {
    package let condition: Condition
    private var measurements: [ComparedMode: Measurement] = [:]

    init(condition: Condition) { self.condition = condition }

    package subscript(mode: ComparedMode) -> Measurement { measurements[mode] ?? Measurement() }

    package var seedCount: Int { self[.classic].seedMeans.count }

    mutating func add(seed meter: ProposalMeter, in mode: ComparedMode) { measurements[mode, default: Measurement()].add(seed: meter) }

    package func contest(_ mode: ComparedMode, against other: ComparedMode = .classic) -> Contest {
      Contest(own: self[mode], usual: self[other])
    }

    /// What the fast track adds to direct commits.
    package var fastTrack: Contest { contest(.recommended, against: .directOnly) }

    /// Whether more seeds might settle something that the verdict says.
    var dependsOnSeed: Bool { fastTrack.dependsOnSeed || measurements.keys.contains { contest($0).dependsOnSeed } }
  }

  /// One mode's waits against another's.
  package struct Contest: Sendable {
    package enum Result: Hashable, Sendable { case won, lost }

    /// A smaller difference counts as a tie.
    private static let tiePercent: Int = 3
    /// Student's t for 95% confidence from eight seeds. It errs towards a tie with more.
    private static let standardErrorsMin: Double = 2.4

    let own: Measurement
    let usual: Measurement

    /// How much longer a client waits, in percent. Nil unless both modes answered every write.
    package var extraPercent: Int? {
      guard own.unansweredCount == 0, usual.unansweredCount == 0 else { return nil }
      guard let own = own.meanMicroseconds, let usual = usual.meanMicroseconds else { return nil }
      return usual == 0 ? 0 : Int(clamping: (200 * own + usual) / (2 * usual)) - 100
    }

    /// Nil for a tie, and if the seeds disagree. A mode that leaves more writes unanswered loses.
    package var result: Result? {
      if own.unansweredCount != usual.unansweredCount { return own.unansweredCount < usual.unansweredCount ? .won : .lost }
      guard let extraPercent, abs(extraPercent) >= Self.tiePercent, !dependsOnSeed else { return nil }
      return extraPercent < 0 ? .won : .lost
    }

    /// Whether the means differ, but by no more than chance explains.
    var dependsOnSeed: Bool {
      guard let extraPercent, abs(extraPercent) >= Self.tiePercent else { return false }
      // Relative differences, so that one seed with a very long wait does not drown the others.
      let differences = zip(own.seedMeans, usual.seedMeans).map { (own: UInt64?, usual: UInt64?) -> Double in
        guard let own, let usual, own + usual > 0 else { return 0 }
        return (Double(own) - Double(usual)) / Double(own + usual)
      }
      let count = Double(differences.count)
      let mean = differences.reduce(0, +) / count
      let squares = differences.map { ($0 - mean) * ($0 - mean) }
      let standardError = (squares.reduce(0, +) / (count - 1) / count).squareRoot()
      return mean * Double(extraPercent.signum()) < Self.standardErrorsMin * standardError
    }

    /// Such as `22% less`.
    package var differenceText: String {
      guard let percent = extraPercent else { return "unanswered: \(own.unansweredCount) against \(usual.unansweredCount)" }
      if result == nil { return dependsOnSeed ? "too close to call" : "tie" }
      let percentMax = 200
      if percent >= percentMax { return "\((percent + 150) / 100) times as long" }
      return "\(abs(percent))% \(percent < 0 ? "less" : "more")"
    }
  }

  package struct Measurement: Hashable, Sendable {
    /// Each seed's mean wait, if it answered a write.
    package private(set) var seedMeans: [UInt64?] = []
    package private(set) var unansweredCount: Int = 0
    private var answeredCount: Int = 0
    private var totalMicroseconds: UInt64 = 0
    private var messageCount: Int = 0

    /// The mean wait of the answered writes.
    package var meanMicroseconds: UInt64? { answeredCount == 0 ? nil : totalMicroseconds / UInt64(answeredCount) }
    package var messagesPerWrite: Double { Double(messageCount) / Double(max(answeredCount + unansweredCount, 1)) }

    mutating func add(seed meter: ProposalMeter) {
      let waits = meter.proposals.compactMap { $0.result.microsecondsAtProposer }
      let total = waits.reduce(0, +)
      seedMeans.append(waits.isEmpty ? nil : total / UInt64(waits.count))
      unansweredCount += meter.proposals.count - waits.count
      answeredCount += waits.count
      totalMicroseconds += total
      messageCount += meter.messageCount
    }
  }
}
