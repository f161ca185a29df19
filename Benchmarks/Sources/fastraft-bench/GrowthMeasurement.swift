import Foundation

/// Measures how processor time grows with the size of an input.
enum GrowthMeasurement {
  static let scales: [Int] = [1, 10, 100]

  /// Returns the CPU time of one call of each job, in milliseconds. There must be one job for each of the ``scales``.
  ///
  /// Small jobs are repeated so that every sample covers the same amount of input, and the scales are interleaved. Otherwise, preemption by
  /// other processes would skew the comparison, because only small jobs are short enough to avoid it. The result is the best of two rounds.
  static func milliseconds(of jobs: [() throws -> Void]) throws -> [Double] {
    var best: [Double] = Array(repeating: .infinity, count: scales.count)
    for _ in 0..<2 {
      for (position, scale) in scales.enumerated() {
        let repeatCount: Int = 100 / scale
        let start: clock_t = clock()
        for _ in 0..<repeatCount { try jobs[position]() }
        best[position] = min(best[position], Double(clock() - start) * 1000 / Double(CLOCKS_PER_SEC) / Double(repeatCount))
      }
    }
    return best
  }
}
