import ClusterView
import ClusterViewBuilder
import Explanations
import Exports
import Narration
import Raft
import Runs
import TerminalUI

/// A read-only sequence of events, seen from one of them: a simulation, another program's trace or an etcd/raft transcript.
///
/// Sources are immutable classes, because Embedded Swift has existentials only for those.
protocol EventSource: AnyObject, Sendable {
  var traits: SourceTraits { get }
  /// The simulation behind the events. Nil if the user cannot act on the cluster.
  var run: Run? { get }
  /// Nil unless the source is a transcript.
  var transcript: ShownTranscript? { get }

  /// The branch of a simulation, or the run of a trace, and the current event in it.
  var bookmark: Bookmark { get }
  var eventCount: Int { get }
  /// The same source at another event, which is clamped to those that exist.
  func moved(to bookmark: Bookmark) -> any EventSource
  func milestone(after event: Int) -> Int?
  func milestone(before event: Int) -> Int?
  /// - Parameter steps: The steps of several events whose headlines the user has seen.
  func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps: [ClosedRange<Int>]) -> [EventSearch.Match]

  var nodeIDs: [NodeID] { get }
  var lastIndex: LogIndex { get }
  /// - Parameter first: The first event whose messages are included. If nil, the most recent messages are.
  func clusterView(indexes: ClosedRange<LogIndex>, messagesFrom first: Int?) -> ClusterView
  /// What happened in the current event alone.
  var headline: Headline? { get }
  func add(_ part: ClusterView.Part, to view: inout ClusterView)
  /// The rule that explains an event.
  func rule(behind event: Int) -> Rule?
  /// The message whose delivery an event was.
  func message(deliveredIn event: Int) -> Int?
  /// Why a message in flight could not be delivered now.
  func obstacle(toMessage number: Int) -> String?
  /// - Parameter offersForecast: False in an exercise, which the forecast would solve.
  func nextMove(at node: NodeID, in view: ClusterView, after news: News?, offersForecast: Bool, isPlaying: Bool) -> NextMove?
  func timeline(resolution: Int, hidesFuture: Bool) -> TimelineView
  /// The nodes' states, for the inspector.
  func nodeTable(after event: Int) -> NodeTable
  /// What else the inspector shows.
  func details(message: Int?, in view: ClusterView) -> [InspectorSection]
  /// Up to `count` lines of the event list, ending with those of `event`.
  func rows(endingAt event: Int, count: Int) -> [EventRow]
  func rows(of events: ClosedRange<Int>) -> [EventRow]
  /// What the current event is about, if the selection should follow it.
  var subject: EventSubject? { get }
  /// The names of the milestones at the current event.
  var milestoneNames: [String] { get }
  var clientHistory: ClientHistoryView? { get }

  /// The events that a screen recording covers by default.
  var recordedEvents: ClosedRange<Int> { get }
  /// Exports the events. Returns nil if the source has nothing to write in that format.
  func export(_ format: ExportFormat, title: String?, names: MessageNames) -> ExportedText?
  /// The messages up to the current event, to scale in time. Nil if the events have no times.
  func timeDiagram(from first: Int?, names: MessageNames) -> TimeDiagram?
}

extension EventSource {
  var transcript: ShownTranscript? { nil }

  // Only a simulation knows these.
  func add(_ part: ClusterView.Part, to view: inout ClusterView) {}
  func rule(behind event: Int) -> Rule? { nil }
  func message(deliveredIn event: Int) -> Int? { nil }
  func obstacle(toMessage number: Int) -> String? { nil }
  func nextMove(at node: NodeID, in view: ClusterView, after news: News?, offersForecast: Bool, isPlaying: Bool) -> NextMove? { nil }
}

/// How a kind of source presents itself.
struct SourceTraits: Sendable {
  /// The kind of source, such as `a trace`.
  var name: String
  /// What counts as a milestone, such as `election, commit, crash or violation`.
  var milestones: String
  /// The panes that show the source, in the order in which Tab visits them.
  var panes: [Pane] = Pane.focusable
  /// The footer's keys. If nil, they depend on the state of the cluster.
  var footer: [KeyHintSpec]?
  /// Whether the user can deliver messages, rather than only go to them.
  var isSimulated: Bool = false
  /// The help for keys that do something else than in a simulation.
  var help: [Action: HelpText] = [:]

  /// The reason why an action is not available in a read-only source, or nil if it is.
  func refusal(of binding: KeyBinding) -> String? {
    let action = binding.action
    if let pane = action.pane, !panes.contains(pane) { return "That key does nothing in \(name)." }
    guard binding.needsSimulation else { return nil }
    return switch action {
    case .names: "The messages in \(name) keep the names that its program gave them."
    case .share: "Only a simulation can be shared. Send the file instead, or export it."
    case .undo, .redo: "Nothing can be changed in \(name), so there is nothing to undo."
    case .recovery, .race, .nextWave, .previousWave: "That key works only in a simulation, not in \(name)."
    case .actions: CommandFailure.needsSimulation.message
    default: cannotAct
    }
  }

  var cannotAct: String { "This is \(name). Its nodes do not run here, so you cannot act on them." }
}

/// One line of the event list.
struct EventRow: Sendable {
  var event: Int
  /// Nil if the line is about the whole cluster.
  var node: NodeID?
  var text: StyledText
}

/// The parts of the cluster that an event concerns.
struct EventSubject: Sendable {
  var node: NodeID?
  var message: Int?
  var index: LogIndex?
}
