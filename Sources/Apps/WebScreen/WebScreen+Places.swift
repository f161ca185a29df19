import Presentation

/// The copy of a changed place that has left the screen.
struct LeftPlace {
  /// Negative for a place of an earlier visit.
  let id: Int
  let text: String
  let label: String
  let isOfLesson: Bool

  init(id: Int, text: String) {
    let copy = PlaceCopy(text: text)
    self.id = id
    self.text = text
    label = copy?.label ?? "a damaged run"
    isOfLesson = copy?.isOfLesson == true
  }

  /// The contents show it under the list, where a terminal has the path of the file.
  var path: String { "Number \(abs(id)) of \(id < 0 ? "an earlier" : "this") visit, kept in this browser" }
}

// The page has no files, so the work that it stores holds its other places too.
extension WebScreen {
  /// Browsers store about 5 MB in all.
  private static let closedBytesMax: Int = 1 << 20

  var otherPlaces: [LeftPlace] {
    let current = screen.placeIDs.last
    return leftPlaces.filter { $0.id != current }
  }

  /// Those that are no longer on the stack.
  var closedPlaces: [LeftPlace] {
    let open = screen.placeIDs
    return leftPlaces.filter { !open.contains($0.id) }
  }

  mutating func keepLeftPlaces() {
    for update in screen.takeUpdatesOfLeftPlaces() {
      leftPlaces.removeAll { $0.id == update.id }
      if let text = update.text { leftPlaces.append(LeftPlace(id: update.id, text: text)) }
    }
    guard work?.replacementCount != screen.replacementCount else { return }
    var closed = closedPlaces
    while closed.count > 1 && closed.reduce(0, { $0 + $1.text.utf8.count }) > Self.closedBytesMax {
      let oldest = closed.removeFirst()
      leftPlaces.removeAll { $0.id == oldest.id }
      effects.append(.problem("The page has no more room for your earlier work on \(oldest.label)."))
    }
    // They include those on the stack, because a finger has no key to return with.
    screen.earlierPlaces = otherPlaces.reversed().map { EarlierPlace(path: $0.path, label: $0.label, age: "") }
  }

  /// Returns false if the path is not that of another place.
  mutating func reopenPlace(at path: String) -> Bool {
    guard let place = otherPlaces.first(where: { $0.path == path }) else { return false }
    if screen.placeIDs.contains(place.id) {
      while screen.placeIDs.last != place.id { screen.closePlace() }
    } else if screen.reopen(place.text, from: path) {
      leftPlaces.removeAll { $0.id == place.id }
    }
    return true
  }

  /// Opens the places that were under the stored one. Returns whether there were any.
  mutating func restoreOtherPlaces(of copy: PlaceCopy) -> Bool {
    let known = leftPlaces.map { $0.text }
    let firstID = leftPlaces.reduce(0) { min($0, $1.id) } - 1
    leftPlaces += copy.closedTexts.filter { !known.contains($0) }.enumerated().map { LeftPlace(id: firstID - $0.offset, text: $0.element) }
    var hasPlaces = false
    for text in copy.textsBehind where screen.reopen(text, from: "the stored session") {
      if !hasPlaces { screen.closePlacesBehind() }
      hasPlaces = true
    }
    return hasPlaces
  }
}
