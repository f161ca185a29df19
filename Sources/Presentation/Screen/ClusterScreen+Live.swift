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
    if missing > 0 { problem("The screen fell behind and missed \(missing) ticks, messages and requests.") }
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
      notice = Notice(text: "Loaded all \(run.branches[0].eventCount) recorded events.", kind: .information)
    }
    settle()
  }

  /// What became of the cluster when somebody acted in it.
  var liveBranching: String { "   simulated only; press \(keyName(of: .end)) to return to the live cluster" }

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
    notice = Notice(text: ":\(order)   applied to the live cluster", kind: .command)
  }

  /// Refuses to put another run in the place of a cluster that runs: its events would go there, and keys meant for that run would reach its nodes.
  ///
  /// - Returns: whether there is such a cluster.
  mutating func keepsToCluster() -> Bool {
    let doing = isReadingRecordings ? "Recordings are still loading" : "A live cluster is open"
    if run.isLive { problem("\(doing). Open scenarios and lessons in another terminal.") }
    return run.isLive
  }

  /// Answers a key that would go on where only the cluster itself can.
  ///
  /// - Returns: whether the cursor is there.
  mutating func waitsForCluster() -> Bool {
    guard run.isAtLiveHead else { return false }
    playback.play.isPlaying = false
    notice = Notice(text: "This is the latest event. Waiting for the cluster.", kind: .information)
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
      ? "Following the live cluster again."
      : "View paused. Press \(keyName(of: .end)) to follow the cluster, or \(keyName(of: .playPause)) to play from here."
    notice = Notice(text: text, kind: .information)
    return true
  }

  /// Goes back to the cluster that runs, from the end of what was simulated beside it.
  ///
  /// - Returns: whether there is a way back.
  mutating func returnToCluster() -> Bool {
    guard run.isLive, run.branch != 0, run.isAtHead else { return false }
    run.checkout(0)
    notice = Notice(text: "Back to the live cluster. Press \(keyName(of: .branches)) to find the simulated branch.", kind: .information)
    return true
  }
}
