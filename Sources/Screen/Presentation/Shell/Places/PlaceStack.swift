/// The places under the one on the screen. Only that one has a stack.
struct PlaceStack: Sendable {
  struct Entry: Sendable {
    let screen: ClusterScreen
    /// Such as `slide 13`.
    let name: String
    /// Its copy, if the host stores the stack.
    let text: String?
  }

  /// Beyond this, the lowest place is closed. Like any other, it keeps its copy if it has changed.
  static let depthMax: Int = 50

  /// From the bottom up.
  var behind: [Entry] = []
  /// Those of the places that have left the screen, until the front end collects them.
  var updates: [PlaceUpdate] = []
  private var lastID: Int = 0

  mutating func newID() -> Int {
    lastID += 1
    return lastID
  }
}

/// Lessons and talks that follow one another in one spot on the stack.
struct Lecture: Sendable {
  /// Each as it was left. None has a lecture of its own.
  var items: [ClusterScreen]
  var slideCounts: [Int]
  /// The position of the item on the screen.
  var current: Int = 0
}
