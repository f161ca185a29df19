struct Samples {
  private(set) var values: [Double] = []

  mutating func add(_ value: Double) { values.append(value) }

  mutating func add(_ others: Samples) { values += others.values }

  /// Returns the nearest-rank percentile, or 0 if there are no samples.
  func percentile(_ percent: Int) -> Double {
    let sorted = values.sorted()
    return sorted.isEmpty ? 0 : sorted[max((sorted.count * percent + 99) / 100 - 1, 0)]
  }

  var median: Double { percentile(50) }

  var maximum: Double { values.max() ?? 0 }
}
