import ClusterView
import ClusterViewBuilder
import Explanations
import Exports
import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats
import Traces

/// A simulation or a recording of real nodes, at its cursor.
///
/// Don't keep one while the run changes: its reference to the run would force a copy at every step.
final class SimulationSource: EventSource {
  private static let traits = SourceTraits(name: "a simulation", milestones: "milestone", isSimulated: true)
  /// How many events before the cursor a time diagram covers by default.
  private static let diagramEventCount: Int = 100

  private let simulation: Run
  /// The recent messages, if the screen already has them.
  private let history: MessageHistory?

  init(_ run: Run, history: MessageHistory? = nil) {
    simulation = run
    self.history = history
  }

  var traits: SourceTraits { Self.traits }
  var run: Run? { simulation }

  var bookmark: Bookmark { simulation.bookmark }
  var eventCount: Int { simulation.eventCount }

  func moved(to bookmark: Bookmark) -> any EventSource {
    var run = simulation
    run.go(to: bookmark)
    return SimulationSource(run)
  }

  func milestone(after event: Int) -> Int? { simulation.nextMilestone(after: event) }
  func milestone(before event: Int) -> Int? { simulation.previousMilestone(before: event) }

  func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps: [ClosedRange<Int>]) -> [EventSearch.Match] {
    simulation.matches(of: pattern, in: events, steps: steps)
  }

  var nodeIDs: [NodeID] { simulation.nodeIDs }
  var lastIndex: LogIndex { simulation.indexLast }

  func clusterView(indexes: ClosedRange<LogIndex>, messagesFrom first: Int?) -> ClusterView {
    simulation.clusterView(indexes: indexes, history: first.map(simulation.messageHistory) ?? history)
  }

  var headline: Headline? { simulation.latestNews?.headline }
  func add(_ part: ClusterView.Part, to view: inout ClusterView) { simulation.add(part, to: &view) }
  func rule(behind event: Int) -> Rule? { simulation.rule(behind: event) }
  func message(deliveredIn event: Int) -> Int? { simulation.record(of: event)?.delivered?.number }
  func obstacle(toMessage number: Int) -> String? { simulation.details(ofMessage: number)?.obstacleText }

  func nextMove(at node: NodeID, in view: ClusterView, after news: News?, offersForecast: Bool, isPlaying: Bool) -> NextMove? {
    simulation.nextMove(at: node, in: view, after: news, offersForecast: offersForecast, isPlaying: isPlaying)
  }

  func timeline(resolution: Int, hidesFuture: Bool) -> TimelineView {
    simulation.timeline(resolution: resolution, hidesFuture: hidesFuture)
  }

  func nodeTable(after event: Int) -> NodeTable { simulation.nodeTable(after: event) }

  func details(message: Int?, in view: ClusterView) -> [InspectorSection] {
    simulation.inspectorDetails(message: message, in: view)
  }

  func rows(endingAt event: Int, count: Int) -> [EventRow] { simulation.lines(endingAt: event, countMax: count).map(EventRow.init) }
  func rows(of events: ClosedRange<Int>) -> [EventRow] { simulation.lines(of: events).map(EventRow.init) }

  var subject: EventSubject? { nil }
  var milestoneNames: [String] { simulation.record(of: simulation.cursor)?.milestones.map { $0.name } ?? [] }

  var clientHistory: ClientHistoryView? {
    var run: Run = simulation
    run.seek(to: 0)
    var calls = SimulatedCalls(start: run.cluster)
    while run.cursor < simulation.cursor { calls.add(run.stepForward(), run.cluster) }
    return calls.view
  }

  var recordedEvents: ClosedRange<Int> { 0...eventCount }

  func export(_ format: ExportFormat, title: String?, names: MessageNames) -> ExportedText? {
    format.export(simulation, title: title, names: names)
  }

  func timeDiagram(from first: Int?, names: MessageNames) -> TimeDiagram? {
    TimeDiagram(simulation, from: first ?? simulation.cursor - Self.diagramEventCount + 1, names: names)
  }
}

extension EventRow {
  /// Formats a line of a simulation's event log, prefixed with its event number and node.
  init(_ line: EventLine) {
    event = line.event
    node = line.node
    text = StyledText((line.label + " ").padded(toColumns: max(7, line.label.count + 1)), .dim)
    text.append((line.node.map(nodeName) ?? "").padded(toColumns: 4), .text, line.part == 0 ? .bold : [])
    text.append(line.text, line.kind.role, line.kind.isCommit ? .bold : [])
  }
}

extension LineKind {
  fileprivate var role: StyleRole {
    switch self {
    case .neutral, .heal: .text
    case .selfApproved: .selfApproved
    case .leaderApproved, .decision: .leaderApproved
    case .fastCommit: .committedFast
    case .classicCommit: .committedClassic
    case .election: .candidate
    case .recovery, .membership: .milestone
    case .refused: .dim
    case .fault: .fault
    case .read: .match
    case .violation: .error
    }
  }
}
