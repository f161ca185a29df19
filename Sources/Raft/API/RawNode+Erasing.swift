/// What a search erases in a copy of a node before it takes the encoding, each with its reason. Whatever is not named here tells states apart.
///
/// Such a copy is good for its encoding only.
extension RawNode where Store == MemoryStorage {
  /// Erases what has no effect where the node has nothing left to hand out, no clock runs by itself, and clients stand outside.
  package mutating func eraseWhatNoSearchNeeds() {
    // Both are what the node has now.
    previousSoftState = SoftState(leader: nil, role: .follower)
    previousHardState = HardState()
    replica.electionElapsed = 0
    // Nothing asks for the fast frontier where the classic one is as far.
    replica.log.fast = replica.log.frontier
    // The node proposes nothing, and the search names a leader's own entries.
    replica.proposer.sequence = 0
    replica.proposer.taken = 0
    replica.proposer.contention = ContentionWatch()
    replica.lead { replica, leadership in leadership.eraseClocksAndPassedMarks(replica.log) }
    for position in replica.tracker.progress.indices {
      // No leader checks its quorum, and a window has room for more than there is.
      replica.tracker.progress[at: position].recentActive = false
      replica.tracker.progress[at: position].inflights.reset()
    }
  }

  /// Erases what only decides which messages leave, for a search that lets any part of a leader's log arrive at any time.
  package mutating func eraseFlowControl() {
    // Behind a closed gate a node has nothing to tell its leader.
    if !replica.isGateOpen { replica.leader = noNode }
    replica.lead { $1.snapshotOutgrown = 0 }
    for position in replica.tracker.progress.indices {
      let progress = replica.tracker.progress[at: position]
      // What is committed needs no more acknowledgements.
      replica.tracker.progress[at: position] = PeerProgress(
        match: max(progress.match, replica.log.committed), next: 0, inflights: progress.inflights, isLearner: progress.isLearner)
    }
  }

  /// Erases an election that nobody can win any more: its candidate is like a follower, and it does not matter who else voted.
  ///
  /// - Parameter isDurable: whether the disk always has what the memory has.
  package mutating func eraseElection(isDurable: Bool) {
    if replica.role == .candidate && isDurable { replica.state = .follower }
    guard replica.vote != replica.id else { return }
    var durable = storage.hardState
    if isDurable && durable.vote == replica.vote {
      durable.vote = nil
      storage.setHardState(durable)
    }
    replica.vote = noNode
  }
}

extension Leadership {
  fileprivate mutating func eraseClocksAndPassedMarks(_ log: RaftLog) {
    // As many ticks come at once as a decision takes.
    heartbeatElapsed = 0
    fast.undecided = UndecidedClock()
    // The uncommitted tail has no limit.
    reduceUncommittedSize(by: .max)
    if pendingConfIndex <= log.applied { pendingConfIndex = 0 }
    if fast.noop <= log.committed { fast.noop = 0 }
    if fast.barrier <= log.committed { fast.barrier = 0 }
  }
}
