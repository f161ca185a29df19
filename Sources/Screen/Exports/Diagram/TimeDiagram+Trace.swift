import ClusterView
import Runs
import Traces

extension TimeDiagram {
  /// Lays out the messages in a trace from another Raft implementation. Returns nil if the trace has no usable timestamps.
  package init?(_ run: TraceRun, from first: Int, to last: Int) {
    guard first <= last, let times = run.elapsedTimes(of: first..<last + 1) else { return nil }
    self.init(run, from: first, to: last, times: times)
  }

  /// The diagram is drawn to scale and needs timestamps, so it is empty if `times` is nil.
  init(_ run: TraceRun, from first: Int, to last: Int, times: [UInt64]?) {
    let view: ClusterView = run.view(at: last, indexes: 1...1, messagesFrom: times == nil ? last + 1 : first)
    let events: Range<Int> = first..<first + (times?.count ?? 0)
    let rows: [SequenceRow] = view.sequence.filter { events.contains($0.firstEvent) }.sorted { $0.firstEvent < $1.firstEvent }
    let source = DiagramSource(view: view, rows: rows, firstEvent: first, times: times ?? [])
    self.init(source, axis: TimeDiagram.axis(for: [source], origin: 0), names: .etcd)
  }
}

extension TraceRun {
  /// The times of the steps, relative to the first one. Nil if the trace has no timestamps or they ever decrease.
  func elapsedTimes(of steps: Range<Int>) -> [UInt64]? {
    guard let origin = steps.lazy.compactMap(time).first else { return nil }
    var times: [UInt64] = []
    var latest: Int64 = origin
    for step in steps {
      let now: Int64 = time(of: step) ?? latest
      guard now >= latest else { return nil }
      latest = now
      times.append(UInt64(now - origin))
    }
    return times
  }
}
