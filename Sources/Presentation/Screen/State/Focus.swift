import Raft

/// The focused pane, the selected node, and which panes are visible when they don't all fit.
struct Focus: Sendable {
  var pane: Pane = .logs {
    didSet {
      if Pane.lower.contains(pane) { lowerPane = pane }
      // The event list replaces the messages pane only while the event list has the focus.
      if lowerPane == .events && pane != .events { lowerPane = .messages }
      if pane != .messages { enlargesMessages = false }
    }
  }
  /// The pane that is shown below the logs when only one pane fits there.
  var lowerPane: Pane = .messages
  var node: NodeID = 1
  private(set) var enlargesMessages: Bool = false
  /// Whether the welcome panel is still shown.
  var showsWelcome: Bool = false
  /// The pane that regains the focus when the user leaves the enlarged messages pane or the event list.
  private var previous: Pane = .logs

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
