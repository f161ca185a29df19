import ClusterView
import ClusterViewBuilder
import Exports
import Narration
import Raft
import Runs
import TerminalUI
import TextFormats
import Transcripts

/// An etcd/raft test transcript, after one of its directives. Each directive is an event, and those whose output differs are milestones.
final class TranscriptSource: EventSource {
  private static let traits = SourceTraits(
    name: "a transcript", milestones: "directive that differs", panes: [.transcript],
    footer: [
      KeyHintSpec(.forward, label: "next"), KeyHintSpec(.back, label: "back"), KeyHintSpec(.start, .end, label: "start, end"),
      KeyHintSpec(.searchNext, .searchPrevious, label: "differences"), KeyHintSpec.rows("scroll"), KeyHintSpec(.help, label: "help"),
      KeyHintSpec(.leave, label: "quit"),
    ],
    help: [
      .forward: "Go to the next directive.", .back: "Go to the previous directive.", .playPause: "Play or pause.",
      .nextMilestone: "Jump to the next directive that differs.", .previousMilestone: "Jump to the previous directive that differs.",
      .search: "Search the directives and their output.", .searchNext: "Go to the next match or, before any search, the next difference.",
      .searchPrevious: "Go to the previous match or difference.", .rowDown: "Scroll the output down.", .rowUp: "Scroll the output up.",
      .olderIndexes: "Scroll up one page.", .newerIndexes: "Scroll down one page.", .inspect: "Inspect the nodes.", .leave: "Quit.",
    ])

  let name: String
  let steps: [TranscriptStep]
  let bookmark: Bookmark

  /// Runs the file and saves the cluster's state after each directive.
  convenience init(_ file: TranscriptFile) throws(TranscriptError) {
    var environment = InteractionEnvironment()
    var steps: [TranscriptStep] = []
    for directive in file.directives {
      let actual = TranscriptRunner.recorded(try environment.run(directive))
      steps.append(TranscriptStep(directive: directive, actual: actual, environment: environment))
    }
    self.init(name: file.name, steps: steps, event: 1)
  }

  private init(name: String, steps: [TranscriptStep], event: Int) {
    self.name = name
    self.steps = steps
    // There is nothing to show before the first directive.
    bookmark = Bookmark(branch: 0, event: min(max(event, 1), steps.count))
  }

  /// The current directive, or nil if the file has none.
  var step: TranscriptStep? { steps.isEmpty ? nil : steps[bookmark.event - 1] }
  private var nodes: [InteractionNode] { step?.environment.nodes ?? [] }
  private var differences: [Int] { steps.indices.filter { !steps[$0].passed }.map { $0 + 1 } }

  var traits: SourceTraits { Self.traits }
  var run: Run? { nil }
  var transcript: ShownTranscript? { ShownTranscript(name: name, steps: steps, event: bookmark.event, step: step) }
  var eventCount: Int { steps.count }

  func moved(to bookmark: Bookmark) -> any EventSource { TranscriptSource(name: name, steps: steps, event: bookmark.event) }
  func milestone(after event: Int) -> Int? { differences.first { $0 > event } }
  func milestone(before event: Int) -> Int? { differences.last { $0 < event } }

  func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps _: [ClosedRange<Int>]) -> [EventSearch.Match] {
    pattern.matches(in: events) { event in
      let step = steps[event - 1]
      return [step.directive.text, step.directive.expected, step.actual]
    }
  }

  var nodeIDs: [NodeID] { nodes.map { $0.id } }

  // The transcript pane draws the nodes as etcd/raft prints them, so the panes of a cluster have nothing to show.
  var lastIndex: LogIndex { 0 }
  func clusterView(indexes: ClosedRange<LogIndex>, messagesFrom first: Int?) -> ClusterView { ClusterView() }
  func rows(endingAt event: Int, count: Int) -> [EventRow] { [] }
  func rows(of events: ClosedRange<Int>) -> [EventRow] { [] }

  var headline: Headline? {
    step.map { Headline($0.passed ? .neutral : .violation, $0.directive.text, $0.passed ? "is as expected." : "differs.") }
  }

  func timeline(resolution: Int, hidesFuture: Bool) -> TimelineView {
    let marks = differences.map { TimelineView.Marker(event: $0, kind: .violation) }
    return TimelineView(eventCount: eventCount, cursor: bookmark.event, milestones: marks, resolution: resolution) { _ in "differs" }
  }

  func nodeTable(after event: Int) -> NodeTable { NodeTable() }

  func details(message: Int?, in view: ClusterView) -> [InspectorSection] {
    nodes.map { InspectorSection("Node \($0.id)", rows: [.remark("\($0.raft.status)", .neutral)]) }
  }

  var subject: EventSubject? { nil }
  var milestoneNames: [String] { step?.passed == false ? ["differs"] : [] }
  var clientHistory: ClientHistoryView? { nil }

  var recordedEvents: ClosedRange<Int> { min(1, eventCount)...eventCount }
  func export(_ format: ExportFormat, title: String?, names: MessageNames) -> ExportedText? { nil }
  func timeDiagram(from first: Int?, names: MessageNames) -> TimeDiagram? { nil }
}
