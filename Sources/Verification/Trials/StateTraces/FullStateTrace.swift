import Raft
import Runs
import Simulation

/// A trace of everything a cluster's nodes did, covering both tracks and storage. `FastRaftTrace.tla` validates it against the rules.
///
/// The first line describes the initial cluster, and each following line is an event.
package struct FullStateTrace: Hashable, Sendable {
  /// The prefix that identifies the text of a full trace.
  static let textStart = #"{"trace":"#
  /// The format version. It is incremented whenever the meaning of the lines changes.
  package static let version = StateTraceValue.word("fastraft.1")

  /// The header line, followed by the events.
  package var lines: [StateTraceValue]

  /// Creates a trace from parsed lines.
  package init(lines: [StateTraceValue]) { self.lines = lines }

  /// Records the trace of a cluster that is given these inputs.
  package init(settings: ClusterSettings, inputs: some Sequence<Input>) {
    let buffer = StateTraceEventBuffer(.full)
    var cluster = Cluster(settings: settings, traceLogger: buffer)
    for input in inputs { cluster.apply(input) }
    let heading = StateTraceValue([
      "trace": Self.version, "fast": .truth(settings.fastPath), "leases": .truth(settings.readMethod != .quorum),
      "voters": StateTraceValue(cluster.storedConfState.voters), "merges": settings.options[.mergeMessages] ? .truth(true) : nil,
      "sharesCommit": settings.options[.shareCommit] ? .truth(true) : nil,
      "bounded": settings.options[.boundProposals] ? .truth(true) : nil,
    ])
    lines = [heading] + buffer.take().map { $0.value }
  }

  /// Records the trace of a run up to its cursor.
  ///
  /// - Throws: ``StateTraceProblem/recorded`` or ``StateTraceProblem/given``.
  package init(of run: Run) throws(StateTraceProblem) {
    if run.settings.isRecorded { throw .recorded }
    if !run.settings.given.isEmpty { throw .given }
    self.init(settings: run.settings, inputs: (0..<run.cursor).compactMap { run.input(of: $0 + 1) })
  }

  /// The trace as newline-terminated lines of JSON.
  package var text: String { lines.map { $0.json + "\n" }.joined() }
}
