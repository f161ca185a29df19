/// The focused pane, and which panes are visible when they don't all fit.
struct Focus: Sendable {
  var pane: Pane = .logs {
    didSet {
      if Pane.lower(hasResults: hasResults).contains(pane) { lowerPane = pane }
      // The event list replaces the messages pane only while the event list has the focus.
      if lowerPane == .events && pane != .events { lowerPane = .messages }
      if hasResults && pane == .logs { lowerPane = .results }
      if pane != .messages { enlargesMessages = false }
    }
  }
  /// The pane that is shown below the logs when only one pane fits there.
  var lowerPane: Pane = .messages
  /// Whether the screen has a pane for the results. A small screen then opens on it.
  var hasResults: Bool = false {
    didSet { lowerPane = hasResults ? .results : .messages }
  }
  /// Whether the screen is too small to show the cluster beside the logs, so that it takes turns with the lower panes.
  var isCompact: Bool = false {
    didSet {
      if !isCompact && pane == .cluster { pane = .logs }
      if !isCompact && lowerPane == .cluster { lowerPane = .messages }
    }
  }
  private(set) var enlargesMessages: Bool = false
  /// Whether the welcome panel is still shown.
  var showsWelcome: Bool = false
  /// The pane that regains the focus when the user leaves the enlarged messages pane or the event list.
  private var previous: Pane = .logs

  /// Whether the welcome takes a pane's place.
  func hides(_ pane: Pane, in layout: ScreenLayout) -> Bool {
    let isAboveWelcome = pane == .logs || pane == .cluster || (pane == .votes && layout.isOverview)
    return showsWelcome && !isAboveWelcome
  }

  /// Moves through a source's panes, and then to the results, the cluster and a lesson's stage where those apply.
  mutating func move(by steps: Int, in session: Session) {
    var order = session.source.traits.panes
    if hasResults {
      order.append(.results)
    } else if isCompact {
      order.append(.cluster)
    }
    if session.isLesson { order.append(.lesson) }
    let current = order.firstIndex(of: pane) ?? 0
    pane = order[(current + steps + order.count) % order.count]
  }

  mutating func toggleEnlargedMessages() {
    if enlargesMessages {
      enlargesMessages = false
      pane = previous
    } else {
      (previous, pane) = (pane, .messages)
      enlargesMessages = true
    }
  }

  mutating func toggleEvents() {
    if pane == .events {
      pane = previous == .events ? .logs : previous
    } else {
      (previous, pane) = (pane, .events)
    }
  }
}
