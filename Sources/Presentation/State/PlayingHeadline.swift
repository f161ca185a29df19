import ClusterView

/// The headline while a simulation plays. Each sentence stays long enough to be read, and ticks and heartbeats never replace it.
struct PlayingHeadline: Sendable {
  private static let millisecondsMin: Int = 900

  private(set) var shown: Headline?
  private var waiting: Headline?
  private var age: Int = Self.millisecondsMin

  init(_ headline: Headline?) { shown = headline }

  /// - Parameter isUrgent: Whether the headline is shown at once, because the picture stops for its event.
  mutating func add(_ headline: Headline?, isUrgent: Bool) {
    waiting = headline
    if isUrgent { age = Self.millisecondsMin }
    elapse(milliseconds: 0)
  }

  mutating func elapse(milliseconds: Int) {
    age = min(age + milliseconds, Self.millisecondsMin)
    if age == Self.millisecondsMin, let waiting { (shown, self.waiting, age) = (waiting, nil, 0) }
  }
}
