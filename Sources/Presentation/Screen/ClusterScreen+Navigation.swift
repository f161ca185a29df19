import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  mutating func goForward(milestones count: Int) {
    // Stop after the first search that finds no milestone. Repeating that search would take just as long and fail again.
    for _ in 0..<min(count, 100) where !goToNextMilestone() { break }
  }

  mutating func goBack(milestones count: Int) {
    for _ in 0..<min(count, 10_000) { goToPreviousMilestone() }
  }

  /// Goes to `event`, or to the end of the run if `event` is nil. If `event` is nil and the cursor is already at the end of a branch forked
  /// from a live cluster, switches back to the live cluster instead.
  mutating func goToEnd(or event: Int?) {
    if event != nil || !returnToCluster() { seek(to: event ?? eventCount) }
  }

  mutating func ask(_ letter: InputState.PendingLetter, _ question: String) {
    input.pendingLetter = letter
    notice = Notice(text: question, kind: .information)
  }

  mutating func stepForward(_ times: Int) {
    if isReadOnly { return seek(to: cursor + times) }
    for _ in 0..<min(times, 10_000) {
      if stopAtLiveHead() { return }
      let isNew = run.isAtHead
      let record = times == 1 ? showing { $0.stepForward() } : run.stepForward()
      if isNew { notice = Notice(text: ":\(Command(for: record.input))", kind: .command) }
      if !record.violations.isEmpty {
        stopForViolation(record)
        return
      }
    }
  }

  /// The maximum number of events to simulate while looking for the next milestone, such as an election or a commit. The limit spans many
  /// election timeouts, but is low enough that the search feels instant.
  private static let eventCountToMilestoneMax = 500

  /// Goes to the branch's next milestone. If there is none, steps the simulation until one occurs.
  ///
  /// - Returns: Whether a milestone was reached.
  private mutating func goToNextMilestone() -> Bool {
    if let event = source.milestone(after: cursor) {
      seek(to: event)
      return true
    }
    seek(to: eventCount)
    if isReadOnly {
      notice = Notice(text: "There is no later \(source.traits.milestones).", kind: .information)
      return false
    }
    if stopAtLiveHead() { return false }
    let start = run.cursor
    guard let record = run.stepToMilestone(eventCountMax: Self.eventCountToMilestoneMax) else {
      // The messages that follow a commit lead to no milestone, but the cluster is not idle until they have arrived.
      while run.cursor - start < Self.eventCountToMilestoneMax && run.nextStepInput() != .tick(nil) { run.stepForward() }
      notice =
        run.cursor > start ? Notice(text: ":step \(run.cursor - start)", kind: .command) : Notice(text: standstillText, kind: .information)
      return false
    }
    notice = Notice(text: ":step \(run.cursor - start)", kind: .command)
    if !record.violations.isEmpty { stopForViolation(record) }
    return record.violations.isEmpty
  }

  /// Says why no milestone lies ahead.
  private var standstillText: String {
    if run.cluster.isSettled && run.waitingRequests(countMax: 0).omittedCount == 0 {
      return "The cluster is idle. Press \(keyName(of: .propose)) to propose a value."
    }
    let state: String =
      run.cluster.isQuorumAlive ? "Nothing commits in the next \(Self.eventCountToMilestoneMax) events" : "There is no quorum"
    return "\(state). Press \(keyName(of: .whyNot)) to see what is missing."
  }

  private mutating func goToPreviousMilestone() {
    guard let event = source.milestone(before: cursor) else {
      notice = Notice(text: "There is no earlier \(source.traits.milestones).", kind: .information)
      return
    }
    seek(to: event)
  }

  /// Goes back to just before the user's last action.
  mutating func undo() {
    var event = run.cursor
    while event > 0, run.input(of: event)?.isIntervention != true { event -= 1 }
    guard event > 0, let input = run.input(of: event) else {
      if run.settings.isRecorded { return problem("Events from real nodes cannot be undone. Press \(keyName(of: .back)) to step back.") }
      problem("Nothing to undo.")
      return
    }
    bookmarks.undone.append(Bookmark(branch: run.branch, event: event))
    let command = Command(for: input)
    run.seek(to: event - 1)
    notice = Notice(text: "Undid :\(command). Press \(keyName(of: .redo)) to redo.", kind: .information)
  }

  mutating func redo() {
    guard let mark = bookmarks.undone.popLast() else {
      problem("Nothing to redo.")
      return
    }
    go(to: mark)
  }

  mutating func playOrPause() {
    if playback.autoplay.isOn { return toggleAutoplayPause() }
    if !playback.play.isPlaying && toggleLivePause() { return }
    playback.play.isPlaying.toggle()
    showPlaybackStatus()
  }

  mutating func changeSpeed(by steps: Int) {
    playback.play.changeSpeed(by: steps)
    showPlaybackStatus()
  }

  private mutating func showPlaybackStatus() {
    notice = Notice(
      text: playback.play.isPlaying ? "Playing at \(playback.play.text)." : "Paused. Speed: \(playback.play.text).", kind: .information)
  }

  /// Searches the events from the cursor in either direction, wrapping around at the ends.
  mutating func search(forward: Bool) {
    guard !input.searchText.isEmpty else {
      // A transcript starts out as a search for differences.
      if source.transcript != nil { return goToDifference(forward: forward) }
      problem("No search yet. Press \(keyName(of: .search)) to search.")
      return
    }
    let (earlier, later) = (1..<max(cursor, 1), cursor + 1..<eventCount + 1)
    if let event = eventMatching(in: forward ? later : earlier, forward: forward) {
      goToMatch(event, more: "")
    } else if let event = eventMatching(in: forward ? earlier : later, forward: forward) {
      goToMatch(event, more: forward ? ", wrapped to the start" : ", wrapped to the end")
    } else {
      let isHere = eventMatching(in: earlier.upperBound..<cursor + 1, forward: true) != nil
      problem("No \(isHere ? "other " : "")event matches \"\(input.searchText)\".")
    }
  }

  private mutating func goToDifference(forward: Bool) {
    if let event = forward ? source.milestone(after: cursor) : source.milestone(before: cursor) { return seek(to: event) }
    let text = source.milestone(after: 0) == nil ? "All directives match." : "No \(forward ? "later" : "earlier") directive differs."
    notice = Notice(text: text, kind: .information)
  }

  private mutating func goToMatch(_ event: Int, more: String) {
    seek(to: event)
    notice = Notice(text: "/\(input.searchText)   event \(event)\(more)", kind: .information)
  }

  private func eventMatching(in events: Range<Int>, forward: Bool) -> Int? {
    source.event(matching: input.searchText, in: events, isFirst: forward)
  }
}
