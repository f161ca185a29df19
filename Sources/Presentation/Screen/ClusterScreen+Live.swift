import RaftRecording
import RaftSession
import RaftSimulation

/// A cluster that runs: its events come by themselves. The screen goes with them while the cursor is at the end.
extension ClusterScreen {
  /// Shows what has happened in a cluster that runs.
  ///
  /// - Returns: whether the picture changes.
  public mutating func follow(_ steps: [RecordedStep], _ state: LiveState) -> Bool {
    let hasChanged = liveText != state.text(isAtHead: run.isAtLiveHead, isSimulated: run.branch != 0) || !steps.isEmpty
    var state = state
    state.keep(live, isAtHead: run.isAtLiveHead)
    for step in steps {
      let isWatched = run.isAtLiveHead && !state.isHeld
      let record = run.follow(step, staying: state.isHeld)
      if isWatched, !record.violations.isEmpty { stopForViolation(record) }
    }
    if run.isAtLiveHead { state.read(run) }
    let missing = state.missingInputCount - (live?.missingInputCount ?? 0)
    if missing > 0 { problem("This screen was too slow: \(missing) ticks, messages and requests of nodes are unknown.") }
    live = state
    if !steps.isEmpty { settle() }
    return hasChanged
  }

  /// What the status line says of a cluster that runs; nil for a simulated one.
  var liveText: String? { isReadingRecordings ? "reading" : live?.text(isAtHead: run.isAtLiveHead, isSimulated: run.branch != 0) }

  private var isReadingRecordings: Bool { run.isLive && live == nil }

  /// Adds the next events of long recordings. Meanwhile a person may look at those before.
  public mutating func readOn(_ steps: [RecordedStep], isAtEnd: Bool) {
    for step in steps { run.follow(step) }
    if isAtEnd {
      run.stopFollowing()
      notice = Notice(text: "All \(run.branches[0].eventCount) events of the recordings are read.", kind: .information)
    }
    settle()
  }

  /// What became of the cluster when somebody acted in it.
  var liveBranching: String { "   only in the simulation; \(keyName(of: .end)) returns to the cluster" }

  /// Asks real nodes to do something, if they take orders and the screen goes with them.
  ///
  /// - Returns: whether it was for them.
  mutating func order(_ meant: (Run) throws -> [ClusterOrder]?) -> Bool {
    guard run.isAtLiveHead, let live, live.takesOrders, !live.isHeld else { return false }
    do {
      guard let orders = try meant(run) else { return false }
      effects += orders.map(ScreenEffect.order)
    } catch { problem("\(error)") }
    return true
  }

  /// Hears that real nodes have taken an order.
  public mutating func obeyed(_ order: ClusterOrder) {
    live?.orders.note(order)
    guard let live else { return }
    _ = follow([RecordedStep(node: order.nodes.first ?? focus.node, time: 0, event: order.event)], live)
    notice = Notice(text: ":\(order)   at the real nodes", kind: .command)
  }

  /// Refuses to put another run in the place of a cluster that runs: its events would go there, and keys meant for that run would reach its nodes.
  ///
  /// - Returns: whether there is such a cluster.
  mutating func keepsToCluster() -> Bool {
    let doing = isReadingRecordings ? "still reads recordings" : "watches real nodes"
    if run.isLive { problem("This screen \(doing). Open scenarios and lessons in another terminal.") }
    return run.isLive
  }

  /// Answers a key that would go on where only the cluster itself can.
  ///
  /// - Returns: whether the cursor is there.
  mutating func waitsForCluster() -> Bool {
    guard run.isAtLiveHead else { return false }
    playback.play.isPlaying = false
    notice = Notice(text: "This is the newest event. The next one comes by itself.", kind: .information)
    return true
  }

  /// Stops the picture of a cluster that runs, or lets it go on.
  ///
  /// - Returns: whether there is one.
  mutating func holdLive() -> Bool {
    guard run.isAtLiveHead, let isHeld = live?.isHeld else { return false }
    live?.isHeld = !isHeld
    let text =
      isHeld
      ? "goes with the cluster again"
      : "stands still while the cluster runs; \(keyName(of: .end)) goes with it again, \(keyName(of: .playPause)) plays on from here"
    notice = Notice(text: text, kind: .information)
    return true
  }

  /// Goes back to the cluster that runs, from the end of what was simulated beside it.
  ///
  /// - Returns: whether there is a way back.
  mutating func returnToCluster() -> Bool {
    guard run.isLive, run.branch != 0, run.isAtHead else { return false }
    run.checkout(0)
    notice = Notice(text: "back at the cluster; what was simulated is a branch (\(keyName(of: .branches)))", kind: .information)
    return true
  }
}
