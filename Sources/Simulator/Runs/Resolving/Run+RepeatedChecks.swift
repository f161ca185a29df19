import Raft
import Simulation

// Checks one state after each event, without reading the run's whole history each time.
extension Run {
  /// - Parameter skippedCommitCount: How many commits are known not to be the one that `committed any` asks for. It starts at 0, and
  ///   stays valid while the run moves forward.
  func holds(_ condition: Expectation, skippedCommitCount: inout Int) -> Bool {
    (try? isTrue(condition, skippedCommitCount: &skippedCommitCount)) == true
  }

  private func isTrue(_ condition: Expectation, skippedCommitCount: inout Int) throws(CommandFailure) -> Bool {
    switch condition {
    case .not(let inner): return try !isTrue(inner, skippedCommitCount: &skippedCommitCount)
    case .log(let selector, let text): return PrintedForms.log(text, is: try node(selector), in: cluster)
    case .committed(var commit) where commit.index == nil:
      commit.index = firstIndex(of: commit, skipping: &skippedCommitCount)
      return try evaluate(.committed(commit)).isHeld
    default: return try evaluate(condition).isHeld
    }
  }

  /// Nodes learn of commits in order, so only the value's first commit matters. Without one, this is an index that is not committed.
  private func firstIndex(of wanted: CommitExpectation, skipping count: inout Int) -> LogIndex {
    let commits = cluster.commits
    while count < commits.records.count {
      let record = commits.records[count]
      let isOnTrack = wanted.track == nil || record.track == wanted.track
      if isOnTrack && PrintedForms.value(wanted.tag, is: record.tag) { return record.index }
      count += 1
    }
    return commits.lastIndex + 1
  }
}

extension ExpectationOutcome {
  fileprivate var isHeld: Bool { if case .holds = self { true } else { false } }
}
