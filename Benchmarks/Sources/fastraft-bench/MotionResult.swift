/// What it costs to see messages travel.
struct MotionResult {
  /// Processor time for all pictures on the way, in milliseconds.
  private(set) var processor = 0.0
  /// How long the messages travelled, in milliseconds.
  private(set) var duration = 0.0
  private(set) var pictureCount = 0
  private(set) var byteCount = 0

  /// The share of one core, in percent.
  var percentOfCore: Double { duration == 0 ? 0 : 100 * processor / duration }

  mutating func add(processor: Double, duration: Int, bytes: Int) {
    self.processor += processor
    self.duration += Double(duration)
    pictureCount += 1
    byteCount += bytes
  }

  /// The result as a line of the table.
  var line: String {
    "motion".padding(24) + "\(pictureCount) pictures in \(format(duration / 1000, 0, digits: 1)) s of motion, "
      + "\(format(processor / Double(max(pictureCount, 1)), 0, digits: 2)) ms and \(byteCount / max(pictureCount, 1)) bytes each"
  }
}
