import Platform
import Presentation
import UserFiles

/// Keeps the screen's changed places on disk, soon after each change but not at every key.
struct PlaceKeeping {
  /// It leaves as much time again for writing the copy within a second.
  private static let delay: Duration = .milliseconds(500)

  private var files = PlaceFiles(environment: environment)
  private let folder = PlaceFolder(environment: environment)
  private var due: ContinuousClock.Instant?
  private var wasInContents: Bool = false

  private static func environment(_ name: String) -> String? { ProcessInfo.processInfo.environment[name] }

  var problem: String? { files.problem }
  var newestPath: String? { files.newestPath }
  var wakeAfterMilliseconds: Int? { due.map { max(Int(($0 - ContinuousClock.now) / .milliseconds(1)), 0) + 1 } }

  /// Applies the limits, and tells the screen what it can reopen.
  init(for screen: inout ClusterScreen) {
    if let removal = folder.prune() { screen.report(problem: removal) }
    list(for: &screen)
  }

  /// Call this after each event. Returns whether it has brought the copies up to date.
  ///
  /// - Parameter isAfterKey: Only a key makes a failed write be tried again, so that an idle program stays idle.
  mutating func follow(_ screen: inout ClusterScreen, isAfterKey: Bool) -> Bool {
    let isInContents = HostedScreen(screen).showsContents
    let needsList = isInContents && !wasInContents
    wasInContents = isInContents
    if due == nil && (screen.hasPlaceUpdates || (isAfterKey && problem != nil)) { due = ContinuousClock.now + Self.delay }
    guard needsList || due.map({ $0 <= ContinuousClock.now }) == true else { return false }
    write(&screen)
    if needsList || screen.showsWelcome { list(for: &screen) }
    return true
  }

  mutating func write(_ screen: inout ClusterScreen, withCursor: Bool = false) {
    for update in screen.takePlaceUpdates(withCursor: withCursor) { files.set(update.text, ofPlace: update.id) }
    files.flush()
    screen.report(copyProblem: files.problem)
    due = nil
  }

  private func list(for screen: inout ClusterScreen) {
    let open = files.paths(ofPlaces: screen.placeIDs)
    let entries = folder.entries(withSavedFile: StateFile.savedRunPath).filter { !open.contains($0.path) }
    screen.earlierPlaces = entries.map { EarlierPlace(path: $0.path, label: $0.label, age: $0.age) }
  }

  static func isCopy(_ name: String) -> Bool { name.hasSuffix(PlaceFiles.ending) }

  /// Returns false if the screen has refused the copy, and said why.
  @discardableResult
  mutating func reopen(_ name: String, on screen: inout ClusterScreen) throws -> Bool {
    write(&screen)
    var isOpen = false
    do {
      try files.reopen(UserPath.expanded(name, environment: Self.environment)) { text in
        isOpen = screen.reopen(text, from: name)
        return isOpen ? screen.placeIDs.last : nil
      }
    } catch { throw Failure.unusable("\(name): cannot be read: \(error)") }
    return isOpen
  }
}
