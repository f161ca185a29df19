import ClusterView
import Raft
import RaftSession
import RaftTraces
import TextFormats

/// Exports a trace from another Raft implementation as a web page, in the same format as a simulated run.
enum ForeignRunPage {
  private static let stepCountMax: Int = 5000
  private static let indexCount: LogIndex = 1000
  private static let rowCount: Int = 12

  /// The page opens at `step`. If the run is too long, the page has only the events leading up to that step and a few after it.
  static func export(_ run: TraceRun, title: String, step: Int) -> ExportedText {
    let last: Int = min(max(step + stepCountMax / 10, stepCountMax), run.stepCount)
    let first: Int = max(last - stepCountMax, 0)
    let names: [String] = run.nodeNames
    let milestones: [Int: SequenceNote] = Dictionary(keepingFirst: run.milestones.reversed().map { ($0.event, $0) })
    let times: [UInt64]? = times(of: run, steps: first + 1..<last + 1)
    var encoder: ViewEncoder = ViewEncoder(names: .etcd)
    let top: LogIndex = max((first...last).map(run.lastIndex).max() ?? 0, 1)
    let base: LogIndex = top - min(top, indexCount)
    var logs: LogEncoder = LogEncoder(base: base)
    let events: [String] = (first...last).map { (current: Int) -> String in
      if let changed = current == first ? 1...top : run.changedIndexes(at: current), changed.overlaps(base + 1...top) {
        logs.add(run.logView(at: current, indexes: changed.clamped(to: base + 1...top)), event: current - first)
      }
      var view: ClusterView = run.view(at: current, indexes: 1...1)
      view.sequence = view.sequence.suffix(rowCount)
      let line: TraceEventLine? = current > 0 ? run.line(of: current) : nil
      let text: [String] = line.map { [($0.node.map { names[Int($0) - 1] + " " } ?? "") + $0.text] } ?? []
      var members: [(String, String)] = [
        ("time", "\(times?[max(current - first - 1, 0)] ?? 0)"), ("lines", text.jsonArray { $0.json }),
        ("view", encoder.changes(in: view, headline: run.headline(at: current))),
      ]
      if let milestone = milestones[current], milestone.kind != .commit { members.append(("milestone", milestone.text.json)) }
      return JSONText.object(members)
    }
    // The diagram numbers events from the start of the run, whereas the page numbers them from the first exported event. The numbers agree
    // only if the export begins at the start of the run, so the diagram is drawn only in that case.
    let diagram: TimeDiagram = diagram(of: run, first: 1, last: last, times: first == 0 ? times : nil)
    let members: [(String, String)] = [
      ("events", JSONText.array(events)), ("parts", JSONText.array(encoder.parts)), ("axis", diagram.axis.json), ("diagram", diagram.json),
      ("start", "\(step - first)"),
    ]
    let data: String = JSONText.object(members + logs.members)
    let range: String = last - first < run.stepCount ? " (events \(first) to \(last) of \(run.stepCount))" : ""
    return ExportedText(WebPage.run.text(title: title + range, data: data))
  }

  /// The times of the steps, relative to the first one. Nil if the trace has no timestamps or they ever decrease.
  static func times(of run: TraceRun, steps: Range<Int>) -> [UInt64]? {
    guard let origin = steps.lazy.compactMap(run.time).first else { return nil }
    var (times, latest): ([UInt64], Int64) = ([], origin)
    for step in steps {
      let time: Int64 = run.time(of: step) ?? latest
      guard time >= latest else { return nil }
      latest = time
      times.append(UInt64(time - origin))
    }
    return times
  }

  /// Builds the time diagram of a trace. The diagram is drawn to scale and needs timestamps, so it is empty if `times` is nil.
  static func diagram(of run: TraceRun, first: Int, last: Int, times: [UInt64]?) -> TimeDiagram {
    let view: ClusterView = run.view(at: last, indexes: 1...1, messagesFrom: times == nil ? last + 1 : first)
    let source: DiagramSource = DiagramSource(foreign: view, firstEvent: first, times: times ?? [])
    return TimeDiagram(source, axis: TimeDiagram.axis(for: [source], origin: 0), names: .etcd)
  }
}

extension TimeDiagram {
  /// Lays out the messages in a trace from another Raft implementation. Returns nil if the trace has no usable timestamps.
  public init?(_ run: TraceRun, from first: Int, to last: Int) {
    guard first <= last, let times = ForeignRunPage.times(of: run, steps: first..<last + 1) else { return nil }
    self = ForeignRunPage.diagram(of: run, first: first, last: last, times: times)
  }
}

extension DiagramSource {
  fileprivate init(foreign view: ClusterView, firstEvent: Int, times: [UInt64]) {
    let rows: [SequenceRow] = view.sequence.filter { (firstEvent..<firstEvent + times.count).contains($0.firstEvent) }
    (self.view, self.firstEvent, self.times, self.rows) = (view, firstEvent, times, rows.sorted { $0.firstEvent < $1.firstEvent })
  }
}
