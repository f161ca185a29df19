import RaftSession

extension ClusterScreen {
  private static let milestoneCountMax: (forward: Int, back: Int) = (100, 10_000)

  mutating func stepForward(_ times: Int) {
    if isReadOnly { return seek(to: cursor + times) }
    animatingStep { screen in screen.inSimulation { $0.stepForward(times: times) } }
  }

  /// Goes to a later milestone. A simulation runs on past its last event to reach it.
  mutating func goForward(milestones count: Int) {
    var remaining = min(count, Self.milestoneCountMax.forward)
    while remaining > 0, let event = source.milestone(after: cursor) {
      seek(to: event)
      remaining -= 1
    }
    guard remaining > 0 else { return }
    seek(to: eventCount)
    if isReadOnly { inform("There is no later \(source.traits.milestones).") } else { inSimulation { $0.simulate(milestones: remaining) } }
  }

  mutating func goBack(milestones count: Int) {
    for _ in 0..<min(count, Self.milestoneCountMax.back) {
      guard let event = source.milestone(before: cursor) else { return inform("There is no earlier \(source.traits.milestones).") }
      seek(to: event)
    }
  }

  /// Goes to `event`, or without one to the end.
  mutating func goToEnd(or event: Int?) {
    if event != nil || isReadOnly { seek(to: event ?? eventCount) } else { inSimulation { $0.goToEnd() } }
  }

  mutating func ask(_ letter: InputState.PendingLetter, _ question: String) {
    input.pendingLetter = letter
    inform(question)
  }

  mutating func search(forward: Bool) {
    let actions = EventSearch(source: source, text: input.searchText, isForward: forward).actions(keyMap)
    perform(actions)
  }
}
