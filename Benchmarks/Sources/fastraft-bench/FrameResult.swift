import TerminalUI

/// The measurements for one key script.
struct FrameResult {
  var name: String
  /// The CPU time from the key press to the painted frame, in milliseconds.
  private(set) var processor = Samples()
  /// The part of the CPU time spent drawing and painting, in milliseconds. The rest is key handling.
  private(set) var painting = Samples()
  /// The wall-clock time from the key press to the painted frame. Load from other processes can inflate this time.
  private(set) var clock = Samples()
  /// The bytes written to the terminal for each key.
  private(set) var bytes = Samples()
  /// The bytes written to the terminal for each press of `l`, the key that steps forward by one event.
  private(set) var stepBytes = Samples()

  init(name: String) { self.name = name }

  mutating func add(key: KeyEvent, processor: Double, painting: Double, clock: Double, bytes: Double) {
    self.processor.add(processor)
    self.painting.add(painting)
    self.clock.add(clock)
    self.bytes.add(bytes)
    if key == .character("l") { stepBytes.add(bytes) }
  }

  mutating func add(_ other: FrameResult) {
    processor.add(other.processor)
    painting.add(other.painting)
    clock.add(other.clock)
    bytes.add(other.bytes)
    stepBytes.add(other.stepBytes)
  }

  /// Gives each key the shorter of its times in two plays of one script.
  func withBestTimes(beside other: FrameResult) -> FrameResult {
    var best = self
    for times: WritableKeyPath<FrameResult, Samples> in [\.processor, \.painting, \.clock] {
      best[keyPath: times] = Samples()
      for (one, another) in zip(self[keyPath: times].values, other[keyPath: times].values) { best[keyPath: times].add(min(one, another)) }
    }
    return best
  }

  /// The table's header row.
  static let heading =
    "  keys | processor ms median   p99   max | painting ms median   p99 | clock ms median   p99 | bytes median   p99   max"

  /// The result as a table row.
  var line: String {
    name.padding(24) + format(Double(processor.values.count), 6, digits: 0)
      + format(processor.median, 22, digits: 2) + format(processor.percentile(99), 6, digits: 2) + format(processor.maximum, 6, digits: 2)
      + format(painting.median, 21, digits: 2) + format(painting.percentile(99), 6, digits: 2) + format(clock.median, 18, digits: 2)
      + format(clock.percentile(99), 6, digits: 1)
      + format(bytes.median, 15, digits: 0) + format(bytes.percentile(99), 6, digits: 0) + format(bytes.maximum, 6, digits: 0)
  }
}
