import Raft

extension RenderContext {
  /// The values in the render context that can change on any key press or animation frame, even if the run itself doesn't change.
  struct Aspects: OptionSet, Sendable {
    let rawValue: Int

    /// The selected node.
    static let node = Aspects(rawValue: 1)
    /// The selected message.
    static let message = Aspects(rawValue: 2)
    /// The simulated time between two events.
    static let time = Aspects(rawValue: 4)
    /// Where the last step began.
    static let step = Aspects(rawValue: 8)
    static let all: Aspects = [.node, .message, .time, .step]
  }
}

extension RenderContext.UIState {
  /// Resets the fields that a pane doesn't read, so that changes to them can't invalidate the pane's cached drawing.
  mutating func hideAll(but aspects: RenderContext.Aspects) {
    if !aspects.contains(.node) { selectedNode = noNode }
    if !aspects.contains(.step) { changesStart = .max }
    if !aspects.contains(.message) { selectedMessage = nil }
    if !aspects.contains(.time) {
      time = nil
      playedFrom = nil
      restProgress = 1
    }
  }
}
