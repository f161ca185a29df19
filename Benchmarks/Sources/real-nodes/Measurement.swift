import Foundation

/// The combined results of several trials with the same settings.
struct Measurement {
  private var rates: [Double] = []
  private var waits: [UInt32] = []

  mutating func add(_ trial: [UInt32]) {
    rates.append(Double(trial.count) / (NodeTask.duration / .seconds(1)))
    waits += trial
  }

  /// The median throughput of the trials, in committed values per second.
  var rate: Double { rates.sorted()[rates.count / 2] }

  /// Returns the given percentile of commit latency, in milliseconds.
  func wait(percent: Int) -> Double {
    let sorted = waits.sorted()
    return sorted.isEmpty ? .infinity : Double(sorted[max((sorted.count * percent + 99) / 100 - 1, 0)]) / 1000
  }

  var line: String {
    String(format: "%9.0f %10.2f %10.2f %12.2f", rate, wait(percent: 50), wait(percent: 99), wait(percent: 100))
  }
}
