import RaftSession
import TerminalUI

extension ClusterScreen {
  private static let milestoneCountMax: (forward: Int, back: Int) = (100, 10_000)

  private static let waveCountMax: Int = 100

  mutating func stepForward(_ times: Int) {
    if isReadOnly { return seek(to: cursor + times) }
    animatingStep { screen in screen.inSimulation { $0.stepForward(times: times) } }
  }

  mutating func playWaves(_ count: Int) {
    animatingStep(isWave: true) { screen in
      for _ in 0..<min(count, Self.waveCountMax) {
        let start = screen.bookmark
        screen.inSimulation { $0.playWave() }
        if screen.bookmark == start || screen.notice?.kind == .problem { break }
      }
    }
  }

  mutating func goBack(waves count: Int) {
    for _ in 0..<min(count, Self.waveCountMax) where cursor > 0 { inSimulation { $0.goBackOneWave() } }
    guard let run = simulatedRun, !playback.news.isCurrent(at: bookmark) else { return }
    playback.news.tell(since: Waves(around: run, looksAhead: false).end(before: cursor), in: run)
  }

  /// A clicker sends Page Down and Page Up. In presenter mode they stand for the wave keys, unless the user has rebound them.
  func clickerKey(for key: KeyEvent) -> KeyEvent? {
    let isOnMainScreen = stack.isEmpty && !isOnStage
    guard presenter.isOn, !isReadOnly, isOnMainScreen || stack.last?.isFullScreen == true else { return nil }
    switch (key, keyMap.action(for: key, in: .logs)) {
    case (.pageDown, .newerIndexes): return keyMap.keys(of: .nextWave).first
    case (.pageUp, .olderIndexes): return keyMap.keys(of: .previousWave).first
    default: return nil
    }
  }

  /// Makes the headline tell the step from `start` to the cursor, unless the step has brought its own news.
  ///
  /// - Parameter branchCount: The number of branches before the step.
  mutating func tellStep(from start: Bookmark, branchCount: Int) {
    guard !playback.news.isCurrent(at: bookmark), let run = simulatedRun else { return }
    var first = run.branch == start.branch ? start.event : run.cursor
    if run.branch >= branchCount { first = run.branches[run.branch].forkEvent }
    playback.news.tell(since: run.bookmark == start ? run.cursor : first, in: run)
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

  /// Goes to an event that the user has picked. The news is that event's, not that of all the events on the way.
  mutating func visit(_ event: Int) {
    seek(to: event)
    if let run = simulatedRun { playback.news.tell(since: run.cursor, in: run) }
  }

  /// Goes to `event`, or without one to the end.
  mutating func goToEnd(or event: Int?) {
    if event != nil || isReadOnly { visit(event ?? eventCount) } else { inSimulation { $0.goToEnd() } }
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
