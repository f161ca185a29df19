import RaftRecording
import RaftSession
import RaftSimulation

/// Support for live clusters, whose events come from real nodes rather than from the simulation. The screen shows each new event as it
/// arrives, as long as the cursor is at the end of the run.
extension ClusterScreen {
  /// Appends new events from a live cluster.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  public mutating func follow(_ steps: [RecordedStep], _ state: LiveState) -> Bool {
    let textBefore: String? = liveText
    let missing: UInt64 = state.missingInputCount - (live?.missingInputCount ?? 0)
    var state: LiveState = state
    state.keep(live, isAtHead: run.isAtLiveHead)
    // Release the old state first. It shares its message history with the new state, so every step would otherwise copy that history.
    live = nil
    let hasReturned: Bool = discardOldEventsIfFull(&state, wasAway: true)
    for step in steps {
      let isWatched: Bool = run.isAtLiveHead && !state.isHeld
      let record: EventRecord? = state.retention.follow(step, in: &run, staying: state.isHeld)
      if isWatched, let record, !record.violations.isEmpty { stopForViolation(record) }
      discardOldEventsIfFull(&state, wasAway: false)
    }
    if run.isAtLiveHead { state.read(run) }
    if missing > 0 { problem("Missed \(missing) inputs (ticks, messages and requests) while disconnected.") }
    live = state
    if hasReturned || !steps.isEmpty { revalidateSelection() }
    return hasReturned || !steps.isEmpty || liveText != textBefore
  }

  /// Discards the oldest events once the run reaches its size limit, unless the user is viewing earlier events or has a dialog open that
  /// may refer to them.
  ///
  /// - Returns: Whether any events were discarded.
  @discardableResult
  private mutating func discardOldEventsIfFull(_ state: inout LiveState, wasAway: Bool) -> Bool {
    guard state.retention.isFull, run.isAtLiveHead, !state.isHeld, stack.allSatisfy({ $0.unwrapped(as: PromptOverlay.self) != nil }) else {
      return false
    }
    let hadUserWork: Bool = run.branches.count > 1 || !bookmarks.marks.isEmpty
    state.retention.discardOldEvents(of: &run)
    state.forgetEvents()
    (bookmarks, cache, playback.motion, autosave.unsavedCount) = (Bookmarks(), FrameCache(), nil, 0)
    panes.events.showNewest()
    if let violation: Violation = state.retention.firstViolation {
      problem("\(violation.checker) was violated earlier: \(violation.explanation)")
    } else if wasAway || hadUserWork || !state.hasAnnouncedDiscarding {
      let discarded: String = hadUserWork ? "older events, branches and marks" : "older events"
      notice = Notice(text: "The history was full: \(discarded) were discarded.", kind: .information)
    }
    state.hasAnnouncedDiscarding = true
    return true
  }

  /// The status line's text for a live cluster, or nil for a simulation.
  var liveText: String? {
    if isReadOnly { return isLive ? "live" : nil }
    return isReadingRecordings ? "reading" : live?.text(isAtHead: run.isAtLiveHead, isSimulated: run.branch != 0)
  }

  /// Whether more events may arrive from outside.
  var isLive: Bool { isReadOnly ? trace?.isLive == true : run.isLive }

  private var isReadingRecordings: Bool { run.isLive && live == nil }

  /// Appends the next batch of events while long recordings are being loaded. The user can browse the events loaded so far.
  public mutating func readMore(_ steps: [RecordedStep], isAtEnd: Bool) {
    for step in steps { run.follow(step) }
    if isAtEnd {
      run.stopFollowing()
      notice = Notice(text: "Loaded all \(run.branches[0].eventCount) recorded events.", kind: .information)
    }
    revalidateSelection()
  }

  /// The text appended to a notice when the user's action forks a simulated branch from a live cluster.
  var liveBranching: String { "   simulated only; press \(keyName(of: .end)) to return to the live cluster" }

  /// Sends fault commands to a live cluster, if the cluster accepts fault injection and the screen is showing its latest state.
  ///
  /// - Returns: Whether the request was handled here. If so, the caller must not simulate it.
  mutating func sendFaults(_ meant: (Run) throws(CommandFailure) -> [FaultCommand]?) -> Bool {
    guard run.isAtLiveHead, let live, live.acceptsFaults, !live.isHeld else { return false }
    do {
      guard let faults = try meant(run) else { return false }
      effects += faults.map(ScreenEffect.fault)
    } catch { problem("\(error)") }
    return true
  }

  /// Records that the real nodes have accepted a command.
  public mutating func faultApplied(_ fault: FaultCommand) {
    live?.faults.note(fault)
    guard let live else { return }
    _ = follow([RecordedStep(node: fault.nodes.first ?? focus.node, time: 0, event: fault.event)], live)
    notice = Notice(text: ":\(fault.shownText)   applied to the live cluster", kind: .command)
  }

  /// Shows an error if the current run is live. A live run can't be replaced: the cluster's events would go to the new run, and keys meant
  /// for the new run would act on real nodes.
  ///
  /// - Returns: Whether the run is live.
  mutating func refuseIfLive() -> Bool {
    guard isLive else { return false }
    let doing = isReadOnly ? "The trace is still growing" : isReadingRecordings ? "Recordings are still loading" : "A live cluster is open"
    problem("\(doing). Open scenarios and lessons in another terminal.")
    return true
  }

  /// Shows a notice if the user tries to step past the latest event of a live cluster.
  ///
  /// - Returns: Whether the cursor is at the live cluster's latest event.
  mutating func stopAtLiveHead() -> Bool {
    guard run.isAtLiveHead else { return false }
    playback.play.isPlaying = false
    notice = Notice(text: "This is the latest event. Waiting for the cluster.", kind: .information)
    return true
  }

  /// Pauses or resumes the view of a live cluster.
  ///
  /// - Returns: False if nothing was toggled, because the cursor is not at the latest event of a live cluster.
  mutating func toggleLivePause() -> Bool {
    guard let isHeld = live?.isHeld, run.isAtLiveHead else { return false }
    live?.isHeld = !isHeld
    let text =
      isHeld
      ? "Following the live cluster again."
      : "View paused. Press \(keyName(of: .end)) to follow the cluster, or \(keyName(of: .playPause)) to play from here."
    notice = Notice(text: text, kind: .information)
    return true
  }

  /// Returns to the live cluster from the end of a simulated branch.
  ///
  /// - Returns: Whether it switched branches.
  mutating func returnToCluster() -> Bool {
    guard !isReadOnly, run.isLive, run.branch != 0, run.isAtHead else { return false }
    run.checkout(0)
    notice = Notice(text: "Returned to the live cluster. Press \(keyName(of: .branches)) to list simulated branches.", kind: .information)
    return true
  }
}
