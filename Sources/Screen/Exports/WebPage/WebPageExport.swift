import ClusterView
import Raft
import Runs
import Simulation
import TextFormats
import Traces

/// Writes a run as a self-contained web page that steps through the events and shows the same panes as the terminal.
package enum WebPageExport {
  private static let traceEventCountMax: Int = 5000
  private static let traceIndexCountMax: LogIndex = 1000

  /// Exports a run. The page opens at the run's cursor, or at the first election if the cursor is at the start.
  ///
  /// - Parameter title: Defaults to the cluster's settings.
  /// - Complexity: Linear in the number of events.
  package static func text(of run: Run, title: String? = nil, names: MessageNames = .etcd) -> String {
    RunPageExport(run, title: title, names: names).writeAll().text
  }

  /// Exports another program's trace. The page opens at `step`. If the run is too long, the page has only the events leading up to that
  /// step and a few after it.
  static func text(of run: TraceRun, title: String, at step: Int) -> String {
    let last: Int = min(max(step + traceEventCountMax / 10, traceEventCountMax), run.stepCount)
    let first: Int = max(last - traceEventCountMax, 0)
    let names: [String] = run.nodeNames
    let milestones: [Int: SequenceNote] = Dictionary(keepingFirst: run.milestones.reversed().map { ($0.event, $0) })
    let times: [UInt64]? = run.elapsedTimes(of: first + 1..<last + 1)
    let top: LogIndex = max((first...last).map(run.lastIndex).max() ?? 0, 1)
    let base: LogIndex = top - min(top, traceIndexCountMax)
    var writer = PageWriter(names: .etcd, base: base)
    for current in first...last {
      if let changed = current == first ? 1...top : run.changedIndexes(at: current), changed.overlaps(base + 1...top) {
        writer.logs.add(run.logView(at: current, indexes: changed.clamped(to: base + 1...top)), event: current - first)
      }
      var view: ClusterView = run.view(at: current, indexes: 1...1)
      view.sequence = view.sequence.suffix(PageWriter.rowCount)
      let line: TraceEventLine? = current > 0 ? run.line(of: current) : nil
      writer.addEvent(
        time: times?[max(current - first - 1, 0)] ?? 0,
        lines: line.map { [($0.node.map { names[Int($0) - 1] + " " } ?? "") + $0.text] } ?? [],
        details: milestones[current].flatMap { $0.kind == .commit ? nil : [("milestone", $0.text.json)] } ?? [],
        view: (view, run.headline(at: current)))
    }
    // The diagram numbers events from the start of the run, whereas the page numbers them from the first exported event. The numbers agree
    // only if the export begins at the start of the run, so the diagram is drawn only in that case.
    let diagram = TimeDiagram(run, from: 1, to: last, times: first == 0 ? times : nil)
    let range: String = last - first < run.stepCount ? " (events \(first) to \(last) of \(run.stepCount))" : ""
    return WebPage.run.text(title: title + range, data: JSONText.object(writer.members(diagram: diagram) + [("start", "\(step - first)")]))
  }
}
