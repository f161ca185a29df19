import Raft

/// What tells a node with a slow disk apart: what is durable, and what waits. Elsewhere what is durable is what is in memory.
extension NodeFingerprinter {
  /// The disk and the writes, whatever the nodes are called: whoever has no part in the writes than as their term's candidate or leader is
  /// named by the term.
  func combineDisk(into fingerprint: inout Fingerprint) {
    let disk = node.raft.storage
    fingerprint.combine(0x51_0D)
    combine(disk.hardState, into: &fingerprint)
    for entry in node.diskEntries { combine(entry, into: &fingerprint, term: entry.term) }
    fingerprint.combine(.max)
    for entry in disk.slots { combine(entry, into: &fingerprint, term: slotTerm(of: entry)) }
    fingerprint.combine(.max)
    fingerprint.combine(replica.log.lastStableIndex)
    if replica.role == .candidate { fingerprint.combine(replica.campaignVote(of: replica.id) == true ? 1 : 0) }
    for write in node.waitingWrites {
      combineWrite(write, into: &fingerprint)
      // In any order: requests for votes stand in that of the voters' names.
      var responses = Fingerprint()
      for response in write.responses {
        var one = Fingerprint(23)
        combine(response, into: &one)
        responses.add(one)
      }
      fingerprint.combine(responses)
    }
  }

  private func combine(_ state: HardState, into fingerprint: inout Fingerprint) {
    fingerprint.combine(state.term.value)
    fingerprint.combine(state.vote == nil ? 0 : state.vote == replica.id ? 1 : 2)
    fingerprint.combine(state.commit)
    // The name of a life counts only as the one that is durable, or not.
    fingerprint.combine(replica.proposer.incarnation &- state.incarnation)
  }

  private func combineWrite(_ write: Message, into fingerprint: inout Fingerprint) {
    let content = write.storageWrite
    if let state = content.hardState { combine(state, into: &fingerprint) }
    fingerprint.combine(content.hardState == nil ? 0 : 1)
    fingerprint.combine(content.snapshot?.index ?? 0)
    for entry in content.entries { combine(entry, into: &fingerprint, term: entry.term) }
    fingerprint.combine(.max)
    for change in content.slotWrites {
      switch change {
      case .insert(let entry): combine(entry, into: &fingerprint, term: slotTerm(of: entry))
      case .remove(let index): fingerprint.combine(~index)
      }
    }
    fingerprint.combine(.max)
  }

  private func combine(_ response: Message, into fingerprint: inout Fingerprint) {
    fingerprint.combine(UInt64(response.kind.rawValue) << 2 | (response.reject ? 2 : 0) | (response.to == replica.id ? 1 : 0))
    for number in [response.term.value, response.logTerm.value, response.index, response.commit, response.rejectHint] {
      fingerprint.combine(number)
    }
    for entry in response.entries { combine(entry, into: &fingerprint, term: slotTerm(of: entry)) }
  }

  private func slotTerm(of entry: Entry) -> Term { Self.slotTermsMatter(broken) ? entry.term : 0 }

  /// The names of nodes in the writes.
  func combineExactWrites(into fingerprint: inout Fingerprint) {
    fingerprint.combine(node.raft.storage.hardState.voteOrNoNode.value)
    for write in node.waitingWrites {
      fingerprint.combine(write.vote?.value ?? 0)
      for entry in write.entries { fingerprint.combine(entry.content.node.value << 32 | entry.content.incarnation) }
      for response in write.responses {
        fingerprint.combine(response.to.value)
        for entry in response.entries { fingerprint.combine(entry.content.node.value << 32 | entry.content.incarnation) }
      }
    }
  }

  /// What a candidate has heard from the node in a column.
  func grantFingerprint(_ column: Int) -> Fingerprint {
    let voter = NodeID(column + 1)
    guard let vote = replica.campaignVote(of: voter) else { return Fingerprint() }
    var fingerprint = Fingerprint(20)
    fingerprint.combine(replica.term.value << 1 | (vote ? 1 : 0))
    for entry in replica.candidacy?.report(of: voter)?.entries ?? [] { combine(entry, into: &fingerprint, term: slotTerm(of: entry)) }
    return fingerprint
  }

  /// Whether it is a candidate without its own vote that has heard from others.
  var isElectedByOthers: Bool {
    guard node.isDiskSlow, replica.role == .candidate, replica.campaignVote(of: replica.id) != true else { return false }
    return (1...NodeID(nodeCount)).contains { replica.campaignVote(of: $0) != nil }
  }

  /// Adds the values on the disk and in the writes to those that the node holds.
  func noteWaiting(_ values: inout ValuesHeld) {
    var entries = node.diskEntries + node.raft.storage.slots
    for write in node.waitingWrites {
      entries += write.entries + write.responses.flatMap(\.entries)
      for case .insert(let entry) in write.slotWrites { entries.append(entry) }
    }
    for entry in entries { values.note(code: Content.code(of: entry, nodeCount: nodeCount)) }
    for column in 0..<nodeCount {
      for entry in replica.candidacy?.report(of: NodeID(column + 1))?.entries ?? [] {
        values.note(code: Content.code(of: entry, nodeCount: nodeCount))
      }
    }
  }
}
