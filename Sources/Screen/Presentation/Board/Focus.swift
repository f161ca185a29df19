/// The focused pane, which also decides what is below the board when not all panes fit.
struct Focus: Sendable {
  var pane: Pane = .cluster {
    didSet {
      if pane != .messages {
        enlargesMessages = false
        needsMessageList = false
      }
      isOnViews = list == nil && pane != .results
    }
  }
  /// Whether an open view gets the keys before the pane does.
  var isOnViews: Bool = true
  /// Whether the source has results.
  var hasResults: Bool = false
  /// The panes that a mode adds to those of the source.
  var modePanes: [Pane] = []
  private(set) var enlargesMessages: Bool = false
  /// Whether the user has asked for the list where the board alone would show the selected message.
  var needsMessageList: Bool = false
  /// Whether the welcome panel is still shown.
  var showsWelcome: Bool = false
  /// The pane that regains the focus when the user leaves the enlarged messages pane or the event list.
  private var previous: Pane = .cluster

  /// The focused pane, if it is a list that appears only for the focus.
  var list: Pane? { [.messages, .votes, .events].contains(pane) ? pane : nil }

  /// The panes that Tab visits, in order.
  func order(in session: Session) -> [Pane] {
    let panes = session.source.traits.panes.filter { $0 != .results || hasResults }
    return panes + modePanes
  }

  mutating func move(by steps: Int, in session: Session) {
    let order = order(in: session)
    let current = order.firstIndex(of: pane) ?? 0
    pane = order[(current + steps + order.count) % order.count]
  }

  mutating func toggleEnlargedMessages() {
    if enlargesMessages {
      enlargesMessages = false
      pane = previous
    } else {
      previous = pane
      pane = .messages
      enlargesMessages = true
    }
  }

  mutating func toggleEvents() {
    if pane == .events {
      pane = previous == .events ? .cluster : previous
    } else {
      previous = pane
      pane = .events
    }
  }
}
