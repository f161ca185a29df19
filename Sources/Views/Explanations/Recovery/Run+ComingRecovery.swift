import Raft
import Runs
import Simulation

extension Run {
  /// Looking at an election replays the run up to it, so a long run is not searched to its end.
  private static let comingElectionCountMax: Int = 8

  /// The run at its next recovery, if there is nothing to recover at the cursor and the present leader recovered nothing.
  package var comingRecovery: Run? {
    guard !isAtHead, !hasOpenValue, !hasLeaderWithRecovery else { return nil }
    let wins: [Int] = at(eventCount).cluster.elections.elections.compactMap { election in
      if case .won(let event) = election.outcome, event > cursor { event } else { nil }
    }
    for event in wins.sorted().prefix(Self.comingElectionCountMax) {
      let later = at(event)
      if later.hasLeaderWithRecovery { return later }
    }
    return nil
  }

  private var hasOpenValue: Bool {
    OpenIndex.indexes(in: cluster).contains { index in cluster.nodes.contains { $0.entry(at: index)?.data.isEmpty == false } }
  }

  private var hasLeaderWithRecovery: Bool {
    guard let leader = cluster.actingLeader, let election = cluster.elections.elections.last(where: { $0.candidate == leader }) else {
      return false
    }
    return RecoveryVerdict(of: RecoveryReporter(cluster: cluster).report(of: election), in: self)?.isEventful == true
  }
}
