import Runs

/// What the screen showed before a view used a digit to go elsewhere.
struct NumberStart: Sendable {
  let place: Bookmark
  private let wasFollowingCluster: Bool
  private let playback: Playback
  private let selection: Selection
  private let panes: OpenPanes

  init(_ session: Session, _ panes: OpenPanes) {
    place = session.bookmark
    wasFollowingCluster = session.run?.isAtLiveHead == true
    playback = session.playback
    selection = session.selection
    self.panes = panes
  }

  func restore(_ session: inout Session, _ panes: inout OpenPanes) -> [ScreenAction] {
    panes = self.panes
    session.playback = playback
    session.selection = selection
    // Real nodes have gone on meanwhile, and only their newest event can be acted on.
    return wasFollowingCluster ? session.seek(to: session.source.eventCount) : session.go(to: place)
  }
}
