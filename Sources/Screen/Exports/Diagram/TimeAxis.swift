import TextFormats

/// Maps simulated time to a vertical position in pixels.
///
/// The scale is uniform except at breaks, which shorten a long pause or make room for a burst of labels.
package struct TimeAxis: Hashable, Sendable {
  package struct Point: Hashable, Sendable {
    /// The simulated time, in microseconds.
    package var time: UInt64
    package var y: Int
    /// Whether the axis has a break before this point. If so, the distance from the previous point is not to scale.
    package var followsBreak: Bool = false
    /// The time, formatted in milliseconds. Nil if there is no room for a label because the previous labelled point is too close.
    package var label: String?
  }

  /// The vertical distance, in pixels, that represents a typical message latency.
  static let delayHeight: Int = 72
  static let lineHeight: Int = 17
  private static let top: Int = 16
  private static let breakHeight: Int = 44
  /// How many pixels a label may be pushed below its position on the axis before the axis is stretched to make room.
  private static let driftMax: Int = 102

  /// The points on the axis, in ascending order of time.
  package private(set) var points: [Point] = []
  package private(set) var height: Int = 0
  private var positions: [UInt64: Int] = [:]

  /// - Parameters:
  ///   - times: The times that need a position.
  ///   - labelTimes: For each diagram on this axis, the times of its labels.
  ///   - delay: The latency of a typical message.
  ///   - origin: The time that is labelled 0 ms.
  init(times: Set<UInt64>, labelTimes: [[UInt64]], delay: UInt64, origin: UInt64) {
    let labelCounts: [[UInt64: Int]] = labelTimes.map { $0.counts() }
    var labelBottoms: [Int] = labelTimes.map { _ in 0 }
    var anchor: Point?
    var lastLabelled: Int = -100
    for time in times.sorted() {
      var point = Point(time: time, y: Self.top)
      if let last = points.last, let anchor {
        let bottom: Int = labelBottoms.max() ?? 0
        if (time - last.time) / delay >= 6 {
          point.y = max(last.y + Self.breakHeight, bottom)
          point.followsBreak = true
        } else {
          point.y = anchor.y + Int(Double(time - anchor.time) / Double(delay) * Double(Self.delayHeight))
          if point.y < bottom - Self.driftMax {
            point.y = bottom
            point.followsBreak = true
          }
        }
      }
      if anchor == nil || point.followsBreak { anchor = point }
      if point.y - lastLabelled >= 2 * Self.lineHeight {
        (point.label, lastLabelled) = ("\((time - min(origin, time)) / 1000) ms", point.y)
      }
      for column in labelBottoms.indices {
        labelBottoms[column] = max(labelBottoms[column], point.y) + labelCounts[column][time, default: 0] * Self.lineHeight
      }
      points.append(point)
      positions[time] = point.y
    }
    height = max((points.last?.y ?? 0) + Self.delayHeight * 2 / 3, labelBottoms.max() ?? 0) + Self.top
  }

  /// Returns the vertical position of a time, which must be one of the times passed to the initializer.
  func y(at time: UInt64) -> Int { positions[time] ?? Self.top }
}
