import Runs
import Simulation
import TextFormats

// What a front end needs in order to keep a copy of every place that has changed.
extension ClusterScreen {
  private static let titleLengthMax: Int = 32

  /// Whether the place on the screen differs from what it was opened with, or last saved as.
  package var isChanged: Bool { session.isChanged }
  /// The IDs of the open places, with that of the one on the screen last.
  package var placeIDs: [Int] { places.behind.map { $0.screen.keeper.id } + [keeper.id] }
  /// The copies of the places under the current one, from the bottom up. Only a hosted screen has them.
  package var textsBehind: [String] { places.behind.compactMap { $0.text } }

  /// Whether some copy is out of date.
  package var hasPlaceUpdates: Bool { !places.updates.isEmpty || wantedVersion != keeper.kept }

  /// - Parameter withCursor: Whether to update a copy in which only the cursor or the page may be out of date.
  package mutating func takePlaceUpdates(withCursor: Bool = false) -> [PlaceUpdate] {
    takeUpdatesOfLeftPlaces() + (takeUpdate(withCursor: withCursor).map { [$0] } ?? [])
  }

  package mutating func takeUpdatesOfLeftPlaces() -> [PlaceUpdate] {
    defer { places.updates = [] }
    return places.updates
  }

  mutating func takeUpdate(withCursor: Bool) -> PlaceUpdate? {
    let version = wantedVersion
    guard version != keeper.kept || (withCursor && version != nil) else { return nil }
    keeper.kept = version
    return PlaceUpdate(id: keeper.id, text: version == nil ? nil : copyText())
  }

  /// Nil if the place needs no copy.
  var wantedVersion: PlaceKeeper.Version? { isChanged ? session.run.map { PlaceKeeper.Version($0) } : nil }

  /// Nil for a read-only source.
  mutating func copyText() -> String? {
    guard let run = session.run else { return nil }
    var copy = PlaceCopy()
    copy.label = label(of: run)
    copy.title = session.title
    copy.origin = session.origin
    copy.lessonSource = session.lessonSource
    if let script = session.script, !script.cues.isEmpty { copy.scenarioSource = script.source }
    copy.position = run.bookmark
    copy.page = rules.page.map { (position: $0.position, branch: $0.branch) }
    copy.captions = run.captions
    copy.isChanged = isChanged
    copy.work = keeper.work(of: run)
    return copy.text
  }

  private func label(of run: Run) -> String {
    let sorted = run.captions.sorted { ($0.key.event, $0.key.branch) < ($1.key.event, $1.key.branch) }
    let captions = sorted.map { $0.value.text }.filter { !$0.isEmpty }
    let name = CaptionLine(.caption, session.title ?? captions.first ?? "a cluster of \(run.settings.nodeCount)").text
    let shortName = name.count > Self.titleLengthMax ? name.prefix(Self.titleLengthMax - 1) + "…" : name
    let size = captions.isEmpty ? counted(run.eventCount, "event") : counted(captions.count, "caption")
    return "\(shortName) (\(size))"
  }

  /// The work that the first screen and the contents offer, the newest first.
  package var earlierPlaces: [EarlierPlace] {
    get { session.preferences.earlierPlaces }
    set { session.preferences.earlierPlaces = newValue }
  }

  /// Says why the copies are not up to date, or with nil that they are.
  package mutating func report(copyProblem problem: String?) {
    let warning = problem.map { Notice(text: "Autosave failed: \($0). Use :save FILE to keep your work.", kind: .problem) }
    guard warning?.text != session.copyWarning?.text else { return }
    if session.notice?.text == session.copyWarning?.text || warning != nil { session.notice = warning }
    session.copyWarning = warning
  }

  package mutating func askToQuit(despite problem: String) {
    interrupt()
    open(ConfirmationOverlay(quittingDespite: problem))
  }
}
