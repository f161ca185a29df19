import ClusterViewBuilder
import Explanations
import Raft
import RaftRecording
import Runs
import Simulation

/// A cluster of real nodes that the screen follows. Each new event is shown as it arrives, as long as the cursor is at the end of the run.
struct LiveCluster: Sendable {
  private static let scannedEventCountMax: Int = 1000
  private static let lineCountMax: Int = 100
  /// The smallest lag that the status line reports, and the lag from which it omits the tenths of a second.
  private static let lagShownMilliseconds: Int = 300
  private static let lagRoundedMilliseconds: Int = 10_000

  /// The latest report of the connections to the nodes.
  private(set) var state = LiveState(lagMilliseconds: 0, missingInputCount: 0)
  /// The faults injected from this screen that are still active.
  var faults = ActiveFaults()
  /// Descriptions of the latest events. Ticks and heartbeats are omitted, because hundreds occur in the time it takes to read one line.
  private(set) var lines: [EventLine] = []
  /// The newest messages other than heartbeats.
  private(set) var history = MessageHistory()
  /// The last event that was scanned for ``lines``.
  private var lastScanned: Int = 0
  private var isPaused: Bool = false
  private var retention: LiveHistory
  private var hasAnnouncedDiscarding: Bool = false

  init(retention: LiveHistory) { self.retention = retention }

  /// What on the screen refers to events by number, and so would not survive discarding the old ones.
  struct References {
    var hasDialog: Bool
    var hasMarks: Bool
  }

  /// Appends new events to the run.
  mutating func follow(_ steps: [RecordedStep], _ newState: LiveState, in run: inout Run, _ references: References) -> [ScreenAction] {
    let missed = newState.missingInputCount - state.missingInputCount
    state = newState
    if !run.isAtLiveHead { isPaused = false }
    var actions = discardOldEventsIfFull(of: &run, references, wasAway: true)
    for step in steps {
      let isWatched = isFollowing(run)
      let record = retention.follow(faults.explaining(step), in: &run, staying: isPaused)
      if isWatched { actions += ScreenAction.stopping(at: record?.violations.first) }
      actions += discardOldEventsIfFull(of: &run, references, wasAway: false)
    }
    if run.isAtLiveHead { scanNewEvents(of: run) }
    if missed > 0 { actions.append(.problem("Missed \(missed) inputs (ticks, messages and requests) while disconnected.")) }
    return actions
  }

  private func isFollowing(_ run: Run) -> Bool { run.isAtLiveHead && !isPaused }

  /// Discards the oldest events once the run reaches its size limit, unless the user may be looking at them.
  private mutating func discardOldEventsIfFull(of run: inout Run, _ references: References, wasAway: Bool) -> [ScreenAction] {
    guard retention.isFull, isFollowing(run), !references.hasDialog else { return [] }
    let hadUserWork = run.branches.count > 1 || references.hasMarks
    let isNews = wasAway || hadUserWork || !hasAnnouncedDiscarding
    retention.discardOldEvents(of: &run)
    lines = []
    history = MessageHistory()
    lastScanned = 0
    hasAnnouncedDiscarding = true
    if let violation = retention.firstViolation {
      return [.forgetEvents, .problem("An earlier safety violation: \(violation.plainName). \(violation.explanation)")]
    }
    guard isNews else { return [.forgetEvents] }
    let discarded = hadUserWork ? "older events, branches and marks" : "older events"
    return [.forgetEvents, .inform("The history was full: \(discarded) were discarded.")]
  }

  private mutating func scanNewEvents(of run: Run) {
    let first = max(lastScanned, run.eventCount - Self.scannedEventCountMax) + 1
    guard first <= run.eventCount else { return }
    lines = (lines + run.notableLines(of: first...run.eventCount)).suffix(Self.lineCountMax)
    history.extend(from: first, in: run)
    history.trim(toMessageCount: 2 * Self.lineCountMax)
    lastScanned = run.eventCount
  }

  /// Returns the actions that send faults to the nodes, or nil if the request should be simulated instead.
  func request(in run: Run, _ faults: (Run) throws(CommandFailure) -> [FaultCommand]?) -> [ScreenAction]? {
    guard state.acceptsFaults, isFollowing(run) else { return nil }
    do { return try faults(run)?.map { .ask(.fault($0)) } } catch { return [.problem("\(error)")] }
  }

  /// The actions that are refused for as long as the screen follows the cluster.
  func refusedActions(in run: Run) -> [Action] {
    guard isFollowing(run) else { return [] }
    let steps: [Action] = [.forward, .nextWave, .nextMilestone, .undo, .redo]
    guard state.acceptsFaults else { return steps }
    let onMessages: [Action] = [.deliver, .drop, .duplicate, .hold, .reorder, .delay]
    return steps + onMessages + [.read, .tick, .stepNode, .fastSwitch, .campaignWith]
  }

  /// Pauses or resumes the view. The nodes keep running.
  mutating func togglePause(_ keys: KeyMap) -> [ScreenAction] {
    isPaused.toggle()
    guard isPaused else { return [.inform("Following the live cluster again.")] }
    return [.inform("View paused. Press \(keys.name(of: .end)) to follow the cluster, or \(keys.name(of: .playPause)) to play from here.")]
  }

  /// The text for the status line.
  func status(of run: Run) -> String {
    if run.branch != 0 { return "simulated" }
    if !run.isAtLiveHead || retention.isFull { return "past" }
    let words = faults.words
    if let first = words.first { return "live, \(first)" + (words.count > 1 ? " +\(words.count - 1)" : "") }
    let lag = state.lagMilliseconds
    if lag < Self.lagShownMilliseconds { return state.acceptsFaults ? "live, faults on" : "live" }
    return lag < Self.lagRoundedMilliseconds ? "live, \(Double(lag / 100) / 10) s late" : "live, \(lag / 1000) s late"
  }
}
