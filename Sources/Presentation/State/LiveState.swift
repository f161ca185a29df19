import Raft
import RaftExplanation
import RaftRecording
import RaftSession
import RaftSimulation

/// The state of a live cluster, other than its events.
public struct LiveState: Sendable {
  /// The age of the latest event, in milliseconds.
  public var lagMilliseconds: Int
  /// The number of node inputs (ticks, messages and requests) that were missed while the connections to the nodes were down.
  public var missingInputCount: UInt64
  /// Whether the nodes accept fault commands from this screen.
  public var acceptsFaults: Bool
  /// Each connected server's latest report on whether it proposes on the fast or the classic track.
  package var trackReports: [NodeID: TrackReport] = [:]
  /// The faults injected from this screen that are still active.
  var faults = ActiveFaults()
  /// Whether the user has paused the view.
  var isHeld = false
  /// Descriptions of the latest events. Ticks and heartbeats are omitted, because hundreds occur in the time it takes to read one line.
  private(set) var lines: [EventLine] = []
  /// The newest messages other than heartbeats.
  private(set) var history: MessageHistory = MessageHistory()
  /// The last event that was scanned for ``lines``.
  private var lastEvent = 0
  /// The retention policy, which discards old events to limit the size of the run.
  package var retention: LiveHistory = LiveHistory()
  /// Whether the user has been notified that old events are discarded.
  var hasAnnouncedDiscarding: Bool = false

  public init(lagMilliseconds: Int, missingInputCount: UInt64, acceptsFaults: Bool = false) {
    (self.lagMilliseconds, self.missingInputCount, self.acceptsFaults) = (lagMilliseconds, missingInputCount, acceptsFaults)
  }

  /// The maximum number of events to scan per update, and the maximum number of event descriptions to keep.
  private static let (eventCountMax, lineCountMax) = (1000, 100)

  /// Copies the fields that the screen maintains, such as the event lines and the active faults, from the previous state.
  mutating func keep(_ before: LiveState?, isAtHead: Bool) {
    guard let before else { return }
    (isHeld, lines, lastEvent, faults) = (before.isHeld && isAtHead, before.lines, before.lastEvent, before.faults)
    (history, retention, hasAnnouncedDiscarding) = (before.history, before.retention, before.hasAnnouncedDiscarding)
  }

  /// Clears everything that refers to events by number. Called after old events have been discarded.
  mutating func forgetEvents() { (lines, history, lastEvent) = ([], MessageHistory(), 0) }

  /// Scans the events that were appended since the last call.
  mutating func read(_ run: Run) {
    let first = max(lastEvent, run.eventCount - Self.eventCountMax) + 1
    guard first <= run.eventCount else { return }
    lines = (lines + run.newsLines(of: first...run.eventCount)).suffix(Self.lineCountMax)
    history.extend(from: first, in: run)
    history.trim(toMessageCount: 2 * Self.lineCountMax)
    lastEvent = run.eventCount
  }

  /// Describes which track each follower uses for its proposals, and why. Followers that report the same track and reason are grouped into
  /// one sentence.
  func trackChoices(in run: Run, startingWith selected: NodeID) -> [String] {
    let followers: [NodeID] = trackReports.keys.filter { run.cluster.running($0)?.replica.role != .leader }.sorted()
    var seen: Set<TrackReport> = []
    return (followers.filter { $0 == selected } + followers).compactMap { node in
      guard let report: TrackReport = trackReports[node], seen.insert(report).inserted else { return nil }
      let names: [String] = followers.filter { trackReports[$0] == report }.map(nodeName)
      let verb: String = names.count == 1 ? "uses" : "use"
      return "\(names.joined(separator: " ")) \(verb) the \(report.isFast ? "fast" : "classic") track: \(report.reason)."
    }
  }

  /// The smallest lag that the status line reports.
  private static let lagShownMilliseconds = 300

  /// The text for the status line.
  func text(isAtHead: Bool, isSimulated: Bool) -> String {
    if isSimulated { return "simulated" }
    if !isAtHead || retention.isFull { return "past" }
    let words = faults.words
    if let first = words.first { return "live, \(first)" + (words.count > 1 ? " +\(words.count - 1)" : "") }
    if lagMilliseconds < Self.lagShownMilliseconds { return acceptsFaults ? "live, faults on" : "live" }
    return lagMilliseconds < 10_000 ? "live, \(Double(lagMilliseconds / 100) / 10) s late" : "live, \(lagMilliseconds / 1000) s late"
  }
}
