import Raft

/// Checks direct commits (rule E6). The state keeps what the nodes have said in each term, and whatever a ``DirectWitness`` concludes from
/// it counts as committed.
extension ClusterModel {
  /// Notes a leader's release, which may complete the evidence for a commit.
  mutating func noteRelease(by column: Int, _ state: inout SystemState) {
    let term: Int = summary(state, column).term
    let released: LogIndex = table.releases[Int(state.nodes[column])]
    state.add(Testimony(term: UInt8(term), kind: .release, node: UInt8(column + 1), index: UInt8(released)))
    commitDirectly(inTerm: term, &state)
  }

  /// Notes an acknowledgement or a vote, whether it is addressed to the leader or to a proposer.
  mutating func noteTestimony(in id: MessageID, _ state: inout SystemState) {
    let message: Envelope = table.envelope(id)
    guard !message.reject, message.kind == .appendResponse || message.kind == .fastVote else { return }
    let term = UInt8(message.term.value)
    let node = UInt8(message.from.value)
    if message.kind == .appendResponse {
      if message.to > NodeID(bounds.nodeCount) { checkAcknowledgement(message, state) }
      state.add(Testimony(term: term, kind: .acknowledgement, node: node, index: UInt8(message.index)))
    } else {
      for vote in table.message(id).entries {
        state.add(Testimony(term: term, kind: .vote, node: node, index: UInt8(vote.index), code: code(vote)))
      }
    }
    commitDirectly(inTerm: Int(term), &state)
  }

  private mutating func commitDirectly(inTerm term: Int, _ state: inout SystemState) {
    guard let witness: DirectWitness = witness(ofTerm: term, state) else { return }
    let last: Int = directCommits[witness] ?? witness.lastCommitted(members: bounds.members(withClients: true), table: table)
    directCommits[witness] = last
    guard last > Int(state.fasts[term]) else { return }
    for entry in table.log(witness.log).entries where entry.index > witness.fastCommit && entry.index <= last {
      noteCommitted(entry, by: "a proposer", inTerm: term, &state)
    }
    // The client has its answer now, before the leader hears the same evidence.
    if bounds.hasReads && summary(state, Int(state.owners[term])).role == .leader { read(at: witness.leader, state) }
  }

  /// The proposer's view of a term, or nil if nothing is released beyond what the leader has committed.
  private func witness(ofTerm term: Int, _ state: SystemState) -> DirectWitness? {
    let isOpen: (Testimony) -> Bool = { Int($0.term) == term && $0.index > state.fasts[term] }
    guard state.logs[term] > 0, state.testimonies.contains(where: { $0.kind == .release && isOpen($0) }) else { return nil }
    let log: LogID = state.logs[term] - 1
    return DirectWitness(
      term: Term(term), leader: NodeID(state.owners[term] + 1), log: log, commit: LogIndex(state.commits[term]),
      fastCommit: LogIndex(state.fasts[term]),
      compactedChangeCount: (0..<table.log(log).first).count { state.committed[$0] == Content.changeCode },
      testimonies: state.testimonies.filter(isOpen))
  }

  /// Drops the testimonies that can lead to no further commit.
  func normalizeTestimonies(_ state: inout SystemState) {
    let termMin: Int = (0..<bounds.nodeCount).reduce(Int.max) { min($0, summary(state, $1).termAfterCrash) }
    var limits = SIMD8<UInt8>()
    for testimony in state.testimonies where testimony.kind == .release { limits[Int(testimony.term)] = testimony.index }
    // A leader may still release more.
    for column in 0..<bounds.nodeCount where summary(state, column).role == .leader { limits[summary(state, column).term] = .max }
    let known: SIMD8<UInt8> = state.fasts
    state.testimonies.removeAll { testimony in
      let term = Int(testimony.term)
      let isBeyondRelease: Bool = testimony.kind == .vote && testimony.index > limits[term]
      return term < termMin || min(testimony.index, limits[term]) <= known[term] || isBeyondRelease
    }
  }
}

extension SystemState {
  /// Adds a testimony. A release or an acknowledgement covers that node's lower ones.
  fileprivate mutating func add(_ new: Testimony) {
    guard new.index > fasts[Int(new.term)], !testimonies.contains(new) else { return }
    let earlier: Int? = testimonies.firstIndex { $0.term == new.term && $0.kind == new.kind && $0.node == new.node }
    if let earlier, new.kind != .vote {
      testimonies[earlier].index = max(testimonies[earlier].index, new.index)
    } else {
      testimonies.insert(new, at: testimonies.firstIndex { $0 > new } ?? testimonies.count)
    }
  }
}
