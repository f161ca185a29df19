extension RawNode {
  /// The node's fast-track status.
  public var fastStatus: FastStatus {
    var status = FastStatus(
      closedReason: replica.fastTrackClosedReason, fast: replica.log.fast, slots: replica.slots.entries, tallies: replica.fastTallies,
      pending: replica.proposer.pending.map {
        FastStatus.Pending(content: $0.entry.content, index: $0.entry.index, attempt: $0.attempt)
      },
      noop: 0, barrier: 0, incarnation: replica.proposer.incarnation)
    if let leadership = replica.leadership { (status.noop, status.barrier) = (leadership.fast.noop, leadership.fast.barrier) }
    return status
  }
}

extension Replica {
  /// The leader's vote tallies for uncommitted indexes, in index order.
  package var fastTallies: [FastTally] {
    guard let leadership else { return [] }
    let voters = tracker.config.voters.incoming.voters.count
    return leadership.fast.possibleEntries.tallies.map { tally in
      let decided = tally.index <= log.lastIndex ? log.entry(at: tally.index) : nil
      return FastTally(
        index: tally.index, candidates: candidates(of: tally, decided: decided, leadership.fast.possibleEntries), decided: decided?.content,
        voterCount: voters)
    }
  }

  /// Lists the values that compete for an index with their voters, most votes first. `decided` is the leader's entry there, if it has one.
  private func candidates(
    of tally: PossibleEntries.Tally, decided: Entry?, _ possibleEntries: PossibleEntries
  ) -> [FastTally.Candidate] {
    let held: Entry? = decided ?? slots.entry(at: tally.index)
    var values: [Entry] = tally.values.map { value in value.lacksPayload && held?.content == value.content ? held ?? value : value }
    if let decided, !values.contains(where: { $0.content == decided.content }) { values.append(decided) }
    let candidates = values.map { value in
      let voters =
        value.content == decided?.content
        ? holders(of: value.content, at: tally.index, possibleEntries)
        : tally.votes.filter { $0.content == value.content }.map { $0.voter }.sorted()
      return FastTally.Candidate(content: value.content, entry: value, voters: voters)
    }
    return candidates.sorted {
      $0.voters.count != $1.voters.count ? $0.voters.count > $1.voters.count : $0.content < $1.content
    }
  }
}
