import RaftSession

extension Run {
  /// The elections up to the cursor, in the order in which they started.
  public var recoveries: [RecoveryReport] {
    let reporter = RecoveryReporter(cluster)
    return cluster.elections.elections.map(reporter.report)
  }

  /// The latest election that started at or before an event, as it was right after that event. The default is the cursor.
  public func recovery(at event: Int? = nil) -> RecoveryReport? {
    var state = self
    if let event { state.seek(to: event) }
    return state.cluster.elections.elections.last.map(RecoveryReporter(state.cluster).report)
  }
}
