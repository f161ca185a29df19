import ClusterView
import ClusterViewBuilder
import Exports
import Narration
import Pictures
import Raft
import Runs
import TerminalUI
import Traces

/// The runs in another program's trace, at one event of one of them.
final class TraceSource: EventSource {
  private static let recordedEventCount: Int = 1000
  private static let diagramEventCount: Int = 200
  private static let help: [Action: HelpText] = [
    .forward: "Step forward one event.", .nextMilestone: "Jump to the next election, commit, crash or violation.",
    .previousMilestone: "Jump to the previous election, commit, crash or violation.",
    .end: "Go to the end of the run, and follow new events as they arrive.", .playPause: "Play or pause.",
    .branches: "List the runs in the file.", .deliver: "Go to the event that sent the selected message.",
    .cause: "Go to the event that sent the selected message.", .search: "Search the events and their source lines in the trace file.",
    .inspect: "Inspect the nodes, the event and the selected message, with all their fields.",
    .why: "Show the report of rule violations and of checks that could not run.", .whyNot: "Show the report.",
    .leave: "Close the current view, or quit.", .quit: "Quit.",
  ]

  /// Never empty.
  let runs: [TraceRun]
  let file: String
  /// Whether the traced program is still writing output.
  let isLive: Bool
  /// Whether the position moves on when more events arrive.
  let isFollowing: Bool
  let bookmark: Bookmark

  /// - Parameter bookmark: If nil, the source opens at the event that most needs attention.
  init(_ runs: [TraceRun], file: String, isLive: Bool, at bookmark: Bookmark? = nil) {
    self.runs = runs
    self.file = file
    self.isLive = isLive
    let failed = TraceRun.firstTroubled(in: runs)
    let number = min(max(bookmark?.branch ?? failed ?? .max, 0), runs.count - 1)
    let event = min(max(bookmark?.event ?? runs[number].openingStep, 0), runs[number].stepCount)
    self.bookmark = Bookmark(branch: number, event: event)
    isFollowing = bookmark == nil || (failed == nil && number == runs.count - 1 && event == runs[number].stepCount)
  }

  var trace: TraceRun { runs[bookmark.branch] }
  private var step: Int { bookmark.event }

  var traits: SourceTraits {
    var footer = [
      KeyHintSpec(.back, .forward, label: "step"), KeyHintSpec(.previousMilestone, .nextMilestone, label: "milestone"),
      KeyHintSpec(.why, label: "report"), KeyHintSpec(.inspect, label: "inspect"), KeyHintSpec(.search, label: "search"),
      KeyHintSpec(.nextPane, label: "pane"), KeyHintSpec(.clientHistory, label: "clients"), KeyHintSpec(.export, label: "export"),
      KeyHintSpec(.leave, label: "quit"),
    ]
    if runs.count > 1 { footer.insert(KeyHintSpec(.branches, label: "runs"), at: 3) }
    return SourceTraits(name: "a trace", milestones: "election, commit, crash or violation", footer: footer, help: Self.help)
  }

  var run: Run? { nil }
  var eventCount: Int { trace.stepCount }

  func moved(to bookmark: Bookmark) -> any EventSource { TraceSource(runs, file: file, isLive: isLive, at: bookmark) }
  func milestone(after event: Int) -> Int? { trace.milestones.first { $0.event > event }?.event }
  func milestone(before event: Int) -> Int? { trace.milestones.last { $0.event < event }?.event }

  func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps: [ClosedRange<Int>]) -> [EventSearch.Match] {
    pattern.matches(in: events, texts: trace.searchableTexts)
  }

  var nodeIDs: [NodeID] { (0..<trace.nodeCount).map { NodeID($0 + 1) } }
  var lastIndex: LogIndex { trace.lastIndex(at: step) }

  func clusterView(indexes: ClosedRange<LogIndex>, messagesFrom first: Int?) -> ClusterView {
    trace.view(at: step, indexes: indexes, messagesFrom: first)
  }

  var headline: Headline? { trace.headline(at: step) }
  func timeline(resolution: Int, hidesFuture: Bool) -> TimelineView { trace.timeline(at: step, resolution: resolution) }

  func nodeTable(after event: Int) -> NodeTable { trace.nodeTable(after: event) }

  func details(message: Int?, in view: ClusterView) -> [InspectorSection] {
    trace.inspectorSections(at: step, message: message)
  }

  func rows(endingAt event: Int, count: Int) -> [EventRow] {
    event > 0 && count > 0 ? rows(of: max(event - count + 1, 1)...event) : []
  }

  func rows(of events: ClosedRange<Int>) -> [EventRow] {
    let names = trace.nodeNames
    let nameWidth = max((names.map { $0.columns }.max() ?? 0) + 1, 4)
    return events.map { step in
      let line = trace.line(of: step)
      var text = StyledText("\(step) ".padded(toColumns: max(7, "\(events.upperBound) ".count)), .dim)
      text.append((line.node.map { names[Int($0) - 1] } ?? "").padded(toColumns: nameWidth), .text, .bold)
      text.append(line.text, line.tone.role)
      return EventRow(event: step, node: line.node, text: text)
    }
  }

  var subject: EventSubject? {
    EventSubject(
      node: step > 0 ? trace.line(of: step).node : nil, message: trace.currentMessage(at: step),
      index: trace.findings.first { $0.step == step }?.index.map { LogIndex($0) })
  }

  var milestoneNames: [String] { trace.milestones.filter { $0.event == step }.map { $0.text } }
  var clientHistory: ClientHistoryView? { trace.clientHistory }

  var recordedEvents: ClosedRange<Int> { max(step - Self.recordedEventCount, 0)...step }

  func export(_ format: ExportFormat, title: String?, names: MessageNames) -> ExportedText? {
    format.export(trace, title: title ?? file, to: step)
  }

  func timeDiagram(from first: Int?, names: MessageNames) -> TimeDiagram? {
    TimeDiagram(trace, from: first ?? max(step - Self.diagramEventCount, 1), to: step)
  }
}

extension TraceSource {
  /// The name of the test or the file, for the status line.
  var origin: String {
    let name = trace.title ?? file.split(separator: "/").last.map(String.init) ?? file
    return (runs.count > 1 ? "run \(bookmark.branch + 1)/\(runs.count) " : "") + name.cut(toColumns: 28, ellipsis: "…")
  }

  /// The line of the file that the current event came from.
  var sourceLine: String? { step == 0 ? nil : "\(trace.location(of: step).line): \(trace.sourceText(of: step))" }

  /// Whether the headline must be shown whole, even if it takes rows from the panes.
  var hasVerdict: Bool { trace.hasVerdict(at: step) }

  var report: String { TraceReport.lines(of: trace, leadingWith: step).joined(separator: "\n") }

  /// The first event at or after a line of the current file.
  func event(atLine number: Int) -> Int {
    let file = trace.location(of: max(step, 1)).file
    return (1...eventCount).first { trace.location(of: $0).file == file && trace.location(of: $0).line >= number } ?? eventCount
  }

  /// Says why the source opens where it does.
  func openingNotice(_ keys: KeyMap) -> String? {
    if trace.nodeCount == 0 || trace.firstViolation?.rule == .linearizable {
      return "Press \(keys.name(of: .clientHistory)) to see the clients' operations."
    }
    return trace.openingNotice.map { "\($0) Press \(keys.name(of: .why)) for details." }
  }
}
