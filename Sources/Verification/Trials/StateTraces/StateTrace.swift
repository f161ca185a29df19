import Raft
import Runs
import Simulation

/// Exports a run in etcd/raft's state trace format.
///
/// etcd/raft's specification assumes that the initial members were added by ``RawNode/bootstrap(peers:)``. Other runs are therefore
/// replayed on a bootstrapped cluster. The nodes behave the same, but every index is shifted by the number of initial members.
package enum StateTrace {
  /// Returns the trace of a run up to its cursor, as newline-terminated lines. Timestamps are in simulated time.
  ///
  /// - Throws: ``StateTraceProblem``.
  package static func text(of run: Run) throws(StateTraceProblem) -> String {
    if let obstacle = obstacle(in: run.settings) { throw obstacle }
    return try StateTraceReplay(of: run).text()
  }

  /// Runs a scenario's commands on a bootstrapped cluster and returns the trace. Skips all expectations, and any command that cannot run.
  /// Use this for scenarios that behave differently on a bootstrapped cluster (``StateTraceProblem/diverged(event:command:)``).
  ///
  /// - Throws: ``StateTraceProblem``.
  package static func text(ofCommandsIn scenario: Scenario) throws(StateTraceProblem) -> String {
    var settings = scenario.settings
    settings.bootstrap = true
    var run = Run(settings: settings)
    for step in scenario.steps {
      if step.command.expectation != nil { continue }
      _ = try? run.perform(step.command)
    }
    return try text(of: run)
  }

  /// Whether `text` starts like a trace in either format.
  package static func isTrace(_ text: String) -> Bool {
    text.hasPrefix(StateTraceWriter.lineStart) || text.hasPrefix(FullStateTrace.textStart)
  }

  /// Returns the reason why etcd/raft's format cannot represent this cluster, or nil if it can.
  package static func obstacle(in settings: ClusterSettings) -> StateTraceProblem? {
    if settings.isRecorded { return .recorded }
    if !settings.given.isEmpty { return .given }
    return settings.fastPath ? .fastTrack : settings.learnerCount > 0 ? .learners : settings.hasSlowDisks ? .slowDisks : nil
  }

  /// Lists the features in a run that etcd/raft's specification does not model. The specification may reject a trace that uses these
  /// features, even a trace produced by etcd/raft itself.
  package static func unmodeledFeatures(in run: Run) -> [String] {
    var found = (run.settings.preVote ? ["prevote"] : []) + (run.settings.checkQuorum ? ["checkquorum"] : [])
    var cluster = Cluster(settings: run.settings)
    for input in (0..<run.cursor).compactMap({ run.input(of: $0 + 1) }) {
      let before = cluster
      for fact in cluster.apply(input).facts {
        if let words = unmodeledFeatures(fact, before), !found.contains(words) { found.append(words) }
      }
    }
    return found
  }

  private static func unmodeledFeatures(_ fact: Fact, _ before: Cluster) -> String? {
    switch fact {
    case .restarted: "restarts"
    case .duplicated: "duplicated messages"
    case .decision(_, .snapshotRestored): "snapshot responses"
    case .jointAsked: "joint changes"
    case .decision(let node, .confChangeApplied(let members)) where node == before.leader && before.node(node)?.confState == members:
      "configuration changes that leave the membership unchanged"
    default: nil
    }
  }
}

/// Replays a run's inputs on a bootstrapped cluster with tracing enabled.
private struct StateTraceReplay {
  private let buffer = StateTraceEventBuffer()
  private var writer = StateTraceWriter()
  private var lines = ""
  private var run: Run
  private let eventCount: Int
  private var traced: Cluster
  /// The offset from a log index in `run` to the same entry's index in `traced`, whose log starts with extra bootstrap entries.
  private let indexesAhead: LogIndex

  init(of run: Run) {
    self.run = run
    eventCount = run.cursor
    self.run.seek(to: 0)
    var settings = run.settings
    settings.bootstrap = true
    traced = Cluster(settings: settings, traceLogger: buffer)
    indexesAhead = run.settings.bootstrap ? 0 : LogIndex(settings.nodeCount)
    write(buffer.take())
  }

  consuming func text() throws(StateTraceProblem) -> String {
    while run.cursor < eventCount { try replayNext() }
    return lines
  }

  private mutating func replayNext() throws(StateTraceProblem) {
    let record = run.stepForward()
    let twin = traced.apply(shifted(record.input))
    guard outline(record, run.cluster) == outline(twin, traced) else {
      throw .diverged(event: record.number, command: "\(Command(for: record.input))")
    }
    write(removingLostReadies(buffer.take(), twin))
  }

  private mutating func write(_ events: [TraceEvent]) {
    for event in events { lines += writer.line(event, timeMicroseconds: traced.time) }
  }

  private func shifted(_ input: Input) -> Input {
    guard case .compact(let node, let index?) = input else { return input }
    return .compact(node, index + indexesAhead)
  }

  /// Removes the last `Ready` event of a node that crashed before writing. Otherwise the trace would show that `Ready` as persisted and
  /// sent.
  private func removingLostReadies(_ events: [TraceEvent], _ record: EventRecord) -> [TraceEvent] {
    var events = events
    for case .crashed(let node, .beforeWrite) in record.facts {
      if let last = events.lastIndex(where: { $0.node == node && $0.name == .ready }) { events.remove(at: last) }
    }
    return events
  }

  /// Summarizes the parts of an event that must be the same when the run is replayed on a bootstrapped cluster: the affected messages and
  /// each node's resulting soft state.
  private func outline(_ record: EventRecord, _ cluster: Cluster) -> [String] {
    let moves = record.facts.compactMap { fact in
      switch fact {
      case .delivered(let item), .dropped(let item), .duplicated(let item), .lost(let item, _):
        "\(item.message.kind) \(item.message.from) \(item.message.to) \(item.message.reject)"
      case .impossible(let reason, _): reason
      default: nil
      }
    }
    return moves
      + cluster.nodes.map { node in
        let status = node.raft?.basicStatus
        return "\(node.id) \(status.map { "\($0.softState)" } ?? "down")"
      }
  }
}
