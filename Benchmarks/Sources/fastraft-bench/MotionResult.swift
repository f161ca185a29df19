/// The cost of animating messages in flight.
struct MotionResult {
  /// The CPU time for all animation frames, in milliseconds.
  private(set) var processor = 0.0
  /// The total duration of the animations, in milliseconds.
  private(set) var duration = 0.0
  private(set) var pictureCount = 0
  private(set) var byteCount = 0

  /// CPU usage as a percentage of one core.
  var percentOfCore: Double { duration == 0 ? 0 : 100 * processor / duration }

  mutating func add(processor: Double, duration: Int, bytes: Int) {
    self.processor += processor
    self.duration += Double(duration)
    pictureCount += 1
    byteCount += bytes
  }

  /// The result as a table row.
  var line: String {
    "motion".padding(24) + "\(pictureCount) frames in \(format(duration / 1000, 0, digits: 1)) s of animation, "
      + "\(format(processor / Double(max(pictureCount, 1)), 0, digits: 2)) ms and \(byteCount / max(pictureCount, 1)) bytes each"
  }
}
