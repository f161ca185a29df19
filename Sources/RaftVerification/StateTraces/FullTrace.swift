import Raft
import RaftSession
import RaftSimulation

/// What the nodes of a cluster did, on both tracks and on their disks. `FastRaftTrace.tla` says whether the rules allow it.
///
/// The first line says how the cluster began, and each other line is an event.
public struct FullTrace: Hashable, Sendable {
  /// How the text of one begins.
  static let textStart = #"{"trace":"#
  /// The form of the lines. It rises when they mean something else.
  public static let version = TraceValue.word("fastraft.1")

  /// The lines.
  public var lines: [TraceValue]

  /// A trace that was read.
  public init(lines: [TraceValue]) { self.lines = lines }

  /// The trace of a cluster that takes these inputs.
  public init(settings: ClusterSettings, inputs: some Sequence<Input>) {
    let buffer = TraceEventBuffer(.full)
    var cluster = Cluster(settings: settings, traceLogger: buffer)
    for input in inputs { cluster.apply(input) }
    let heading = TraceValue([
      "trace": Self.version, "fast": .truth(settings.fastPath), "leases": .truth(settings.readsByLease),
      "voters": TraceValue(cluster.storedConfState.voters),
    ])
    lines = [heading] + buffer.take().map(\.value)
  }

  /// The trace of a run up to its cursor.
  ///
  /// - Throws: ``StateTraceProblem/recorded``.
  public init(of run: Run) throws(StateTraceProblem) {
    if run.settings.isRecorded { throw .recorded }
    self.init(settings: run.settings, inputs: (0..<run.cursor).compactMap { run.input(of: $0 + 1) })
  }

  /// The lines in JSON, each ended by a line feed.
  public var text: String { lines.map { $0.json + "\n" }.joined() }
}
