import Raft

extension ClusterModel where Steps == MacroSteps {
  /// Returns a fingerprint that does not change if nodes are renamed or the two values that compete for an index are swapped. It excludes
  /// the crash and compaction counts, which ``SystemState/budgetUsed`` tracks.
  ///
  /// Nodes are identified only by their role in a term, and their fingerprints are summed so that their order does not matter. The result
  /// is the lowest fingerprint over all value swaps (``ValueSwap``). If an index has only one value, that value is always renamed to x.
  func symmetricFingerprint(of state: SystemState) -> Fingerprint {
    if table.swapCount == 1 { return fingerprint(of: state, exchange: 0) }
    let (forced, open) = values(of: state).exchanges(count: table.swapCount)
    var lowest = fingerprint(of: state, exchange: forced)
    var part = open
    while part != 0 {
      let other = fingerprint(of: state, exchange: forced | part)
      if other < lowest { lowest = other }
      part = (part - 1) & open
    }
    return lowest
  }

  /// The competing values that still occur anywhere in the state.
  private func values(of state: SystemState) -> ValueSet {
    var values = ValueSet()
    for column in 0..<bounds.nodeCount { values.formUnion(table.summaries[Int(state.nodes[column])].values) }
    for term in 1...Int(state.termLast) where state.logs[term] > 0 { values.formUnion(table.logValues[Int(state.logs[term]) - 1]) }
    for grant in state.grants { values.formUnion(table.messageValues[Int(grant.message)]) }
    for vote in state.votes { values.formUnion(table.messageValues[Int(vote)]) }
    for testimony in state.testimonies { values.note(code: testimony.code) }
    for index in 1...ExplorationBounds.numberMax { values.note(code: state.committed[index]) }
    return values
  }

  private func fingerprint(of state: SystemState, exchange: Int) -> Fingerprint {
    var columns: (Fingerprint, Fingerprint, Fingerprint, Fingerprint, Fingerprint, Fingerprint, Fingerprint) = (
      Fingerprint(), Fingerprint(), Fingerprint(), Fingerprint(), Fingerprint(), Fingerprint(), Fingerprint()
    )
    return withUnsafeMutableBytes(of: &columns) { bytes in
      let columns = bytes.bindMemory(to: Fingerprint.self)
      fill(columns, state, exchange)
      var sum = Fingerprint()
      for column in 0..<bounds.nodeCount {
        var fingerprint = Fingerprint(7)
        fingerprint.combine(columns[column])
        sum.add(fingerprint)
      }
      var fingerprint = Fingerprint()
      fingerprint.combine(sum)
      combineShared(state, exchange, into: &fingerprint)
      return fingerprint
    }
  }

  /// Computes each node's fingerprint from the node's own state, what leaders know about the node, and the election votes and fast votes
  /// that it has sent.
  private func fill(_ columns: UnsafeMutableBufferPointer<Fingerprint>, _ state: SystemState, _ exchange: Int) {
    // A debug build would copy the table at each use.
    let table = table
    let count = bounds.nodeCount
    for column in 0..<count {
      let id = Int(state.nodes[column])
      let position = id * table.swapCount + exchange
      let isElecting = state.electing >> UInt8(table.summaries[id].term) & 1 == 1
      columns[column].add(isElecting ? table.ownFingerprints[position] : table.ownFingerprintsAfterElection[position])
      let start = table.summaries[id].peerFingerprintsStart
      if start < 0 { continue }
      for peer in 0..<count { columns[peer].add(table.peerFingerprints[start + exchange * count + peer]) }
    }
    for grant in state.grants {
      var fingerprint = Fingerprint(4)
      fingerprint.combine(UInt64(grant.term))
      fingerprint.combine(table.messageFingerprints[Int(grant.message) * table.swapCount + exchange])
      columns[Int(grant.voter) - 1].add(fingerprint)
    }
    for testimony in state.testimonies {
      var fingerprint = Fingerprint(9)
      fingerprint.combine(testimony.anonymous(ValueSwap(number: exchange)))
      columns[Int(testimony.node) - 1].add(fingerprint)
    }
    if bounds.keepsRequests { addIncarnations(columns, state) }
    for vote in state.votes {
      let message = table.message(vote)
      var fingerprint = Fingerprint(6)
      fingerprint.combine(message.term.value)
      fingerprint.combine(message.to.value)
      fingerprint.combine(table.messageFingerprints[Int(vote) * table.swapCount + exchange])
      columns[Int(message.from) - 1].add(fingerprint)
    }
  }

  private func combineShared(_ state: SystemState, _ exchange: Int, into fingerprint: inout Fingerprint) {
    fingerprint.combine(UInt64(state.termLast))
    for term in 1...Int(state.termLast) where state.logs[term] > 0 || state.origins[term] > 0 {
      fingerprint.combine(UInt64(term))
      if state.logs[term] > 0 { fingerprint.combine(table.logFingerprints[(Int(state.logs[term]) - 1) * table.swapCount + exchange]) }
      fingerprint.combine(UInt64(state.commits[term]) << 16 | UInt64(state.fasts[term]) << 8 | UInt64(state.origins[term]))
    }
    let traded = ValueSwap(number: exchange)
    for index in 1...ExplorationBounds.numberMax where state.committed[index] > 0 {
      fingerprint.combine(
        UInt64(index) << 40 | UInt64(state.committedTerms[index]) << 32 | UInt64(traded.applied(toCode: state.committed[index])))
    }
  }
}
