import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TextFormats

/// Replays a run and encodes its ``PageEvents``, with a bounded amount of work per event.
package struct RunPageExport: StepwiseExport {
  package static let stepsPerPiece: Int = 32
  private static let rowCount: Int = PageWriter.rowCount
  private static let pendingRowCountMax: Int = 24
  /// When more than this many messages are in flight, some events get no view of the cluster, because each message makes a view slower to
  /// build. For such an event, the page shows the most recent view, labelled with the event at which that view was built.
  private static let busyMessageCount: Int = 256
  /// A step passes over at most this many events that the page leaves out.
  private static let eventsPerStepMax: Int = 64

  private let title: String
  private let events: PageEvents
  /// The events at which the remaining steps end, and whether the page has them.
  private var stops: ArraySlice<(event: Int, isOnPage: Bool)>
  package let stepCount: Int
  /// The event at which the page opens.
  private let start: Int
  private var run: Run
  private var writer: PageWriter
  private var logChanges = LogChanges()
  private var history = MessageHistory()
  private var diagramEvents: DiagramEvents
  /// The run at the last event of the diagram, if that is not the end of the run.
  private var diagramEnd: Run?
  private var lastAdded: Int = 0
  private var lastShown: Int = 0
  /// The sequence diagram rows of the last view, cached for reuse while the cluster is idle. Nil if that view had messages other than
  /// heartbeats in flight, or an undecided fast-track vote.
  private var restingRows: [SequenceRow]?

  package init(_ run: Run, title: String?, names: MessageNames) {
    self.title = title ?? run.settings.line
    start = run.cursor > 0 ? run.cursor : run.milestones.first { $0.kind == .election }?.event ?? run.eventCount
    events = PageEvents(of: run, openingAt: start)
    let onPage = Set(events.numbers)
    let ends = onPage.union(stride(from: Self.eventsPerStepMax, to: run.eventCount, by: Self.eventsPerStepMax))
    stops = ArraySlice(ends.sorted().map { (event: $0, isOnPage: onPage.contains($0)) })
    stepCount = stops.count
    diagramEvents = DiagramEvents(from: events.detailed.lowerBound)
    writer = PageWriter(names: names)
    self.run = run.using(names)
    self.run.seek(to: 0)
    let first = view(isRoutine: false)
    writer.addEvent(time: 0, lines: [], view: first)
  }

  package mutating func writeStep() {
    guard let stop = stops.popFirst() else { return }
    while run.cursor < stop.event {
      let record = run.stepForward()
      logChanges.add(record)
      if stop.isOnPage && record.number == stop.event { add(record, isRequired: run.isAtHead || record.number == start) }
    }
    if events.detailed.contains(run.cursor) { diagramEvents.read(run) }
    if run.cursor == events.detailed.upperBound && !run.isAtHead { diagramEnd = run }
  }

  package func finish() -> ExportedText {
    let source = DiagramSource(diagramEnd ?? run, continuing: diagramEvents)
    let axis = TimeDiagram.axis(for: [source], origin: 0)
    var members = writer.members(diagram: TimeDiagram(source, axis: axis, names: run.messageNames)) + [("start", "\(start)")]
    if !events.isComplete { members.append(("detailed", "[\(events.detailed.lowerBound),\(events.detailed.upperBound)]")) }
    return ExportedText(WebPage.run.text(title: title, data: JSONText.object(members)))
  }

  /// Brings the history up to an event. After a long gap, it begins anew shortly before that event.
  private mutating func extendHistory(to record: EventRecord) {
    let first: Int = max(lastAdded, record.number - Run.eventsShownBefore) + 1
    if first > lastAdded + 1 { history = MessageHistory() }
    lastAdded = record.number
    if record.isRoutine && first == record.number { return }
    history.extend(from: first, in: run)
    history.trim(toMessageCount: (Self.rowCount + 4) * run.nodeIDs.count, inFlight: run.messagesInFlight)
  }

  private mutating func add(_ record: EventRecord, isRequired: Bool) {
    let isRoutine: Bool = record.isRoutine
    extendHistory(to: record)
    let lines: [String] = run.lines(of: record.number).map { line in (line.node.map { nodeName($0) + " " } ?? "") + line.text }
    var members: [(String, String)] = []
    if !events.isComplete { members.append(("number", "\(record.number)")) }
    if isRoutine { members.append(("routine", "true")) }
    if let label = run.milestoneLabel(of: record.number) { members.append(("milestone", label.json)) }
    // When many messages or writes are pending, build a view only every few events. The interval grows quadratically with `load`, so
    // the average cost per event stays bounded.
    let load: Int = run.cluster.waitingCount / Self.busyMessageCount
    let distance: Int = record.number - lastShown
    let shown: (ClusterView, Headline)? = isRequired || distance > 4 * load * load ? view(isRoutine: isRoutine && distance == 1) : nil
    writer.addEvent(time: record.time, lines: lines, details: members, view: shown)
  }

  private mutating func view(isRoutine: Bool) -> (ClusterView, Headline) {
    lastShown = run.cursor
    let isIdle: Bool = run.cluster.network.messages.allSatisfy { $0.isHeartbeat }
    // Most events of a long run are heartbeats, which don't change the sequence diagram, so reuse its rows.
    let kept: [SequenceRow]? = isRoutine && isIdle ? restingRows : nil
    let last: LogIndex = max(run.indexLast, 1)
    let changed: ClosedRange<LogIndex>? = logChanges.take(from: run)
    var view: ClusterView = run.clusterView(
      indexes: changed ?? last...last, history: kept == nil ? history : history.votesOnly, tallyCount: ViewEncoder.tallyCount,
      pictures: .sequence)
    if changed != nil { writer.logs.add(view, event: writer.eventCount) }
    let headline: Headline = run.latestNews?.headline ?? Headline(.neutral, "This is the start of the run.")
    view.sequence = (kept ?? []) + view.sequence
    // Don't cache the diagram's rows while a fast-track vote is undecided, because the message history is needed to distinguish the
    // competing values.
    let hasOpenVote: Bool = view.tallies.contains { $0.purpose == .fastTrack && $0.outcome == .open }
    let isUndecided: Bool = hasOpenVote || logChanges.hasSlots
    restingRows = isIdle && !isUndecided ? view.sequence.filter { !$0.isPending }.suffix(Self.rowCount) : nil
    if restingRows != nil && kept == nil { forgetMessages(before: view.sequence) }
    view.sequence = Self.visible(SequenceRow.separatingLateArrivals(in: view.sequence))
    return (view, headline)
  }

  /// Drops the message history that is no longer visible. Keeping it would make every later view slower to build.
  private mutating func forgetMessages(before rows: [SequenceRow]) {
    let shown: ArraySlice<SequenceRow> = rows.filter { !$0.isPending }.suffix(Self.rowCount)
    guard let start: Int = shown.compactMap({ $0.note?.event ?? $0.group?.messages.compactMap { $0.endedIn }.min() }).min() else { return }
    let count: Int = rows.reduce(0) { $0 + ($1.group?.messages.count { $0.endedIn ?? 0 >= start } ?? 0) }
    // Trimming drops every note that precedes the oldest remaining message. To preserve the notes that are still visible, keep one extra
    // message that is older than the visible rows.
    history.trim(toMessageCount: max(count + 1, Self.rowCount))
  }

  /// Returns the most recent rows of the sequence diagram, plus earlier rows whose messages are still in flight.
  private static func visible(_ rows: [SequenceRow]) -> [SequenceRow] {
    let earlier: [SequenceRow] = rows.dropLast(rowCount).filter { $0.isPending }
    return Array(earlier.prefix(pendingRowCountMax - rowCount)) + Array(rows.suffix(rowCount))
  }
}
