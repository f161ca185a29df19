import Raft
import RaftSimulation

/// Wording that depends on the context of an event: who was the leader, whose disk was lying and which messages were sent.
extension Explainer {
  /// A sentence saying that the node has been replaced as leader without knowing it, if that is so.
  func successor(of node: NodeID) -> String? {
    guard let leader = circumstances.successor(of: node) else { return nil }
    return "\(nodeName(leader.node)) has since been elected in term \(leader.term), but \(nodeName(node)) does not know that yet."
  }

  /// The same, for appending to the explanation of a leader's action.
  func unaware(_ node: NodeID) -> String { successor(of: node).map { " \($0)" } ?? "" }

  /// Whether the node was the leader of the term when the event began. The term defaults to that of the delivered message.
  func leads(_ node: NodeID, _ term: Term? = nil) -> Bool {
    guard let term = term ?? arrived?.term, term > 0 else { return true }
    return circumstances.standing(of: node).map { $0.role == .leader && $0.term == term } ?? false
  }

  /// `the leader`, or `the former leader of term 1`.
  func leaderTitle(_ leader: NodeID) -> String { formerTerm(of: leader).map { "the former leader of term \($0)" } ?? "the leader" }

  /// `S1 is the leader`, or `S1 was the leader of term 1 when it sent this`.
  func leading(_ leader: NodeID) -> String {
    "\(nodeName(leader)) " + (formerTerm(of: leader).map { "was the leader of term \($0) when it sent this" } ?? "is the leader")
  }

  /// The term of the delivered message, if its sender no longer leads that term.
  private func formerTerm(of leader: NodeID) -> Term? { leads(leader) ? nil : arrived?.term }

  /// The messages sent in the event, grouped by sender and kind: `S1 sends MsgHeartbeat to S2 and S3`.
  func sentMessages(where fits: (Circumstances.Sending) -> Bool = { _ in true }) -> String? {
    var groups: [(from: NodeID, kind: MessageKind, to: [NodeID])] = []
    for sending in circumstances.sent where fits(sending) {
      if let position = groups.firstIndex(where: { $0.from == sending.link.from && $0.kind == sending.kind }) {
        if !groups[position].to.contains(sending.link.to) { groups[position].to.append(sending.link.to) }
      } else {
        groups.append((sending.link.from, sending.kind, [sending.link.to]))
      }
    }
    if groups.isEmpty { return nil }
    return groups.map { "\(nodeName($0.from)) sends \($0.kind) to \(nodeNames($0.to))" }.joined(separator: ". ")
  }

  /// The effects of a completed write: dependent messages are sent, and a leader or candidate counts itself.
  func persisted(_ node: NodeID, _ write: StorageWrite, _ waiting: Int) -> String {
    let (name, what) = (nodeName(node), write.phrase)
    let isLying = circumstances.lyingDisks.contains(node)
    var sentences = [
      isLying
        ? "\(name)'s disk claims to have written \(what), but the next crash will lose it. \(name) cannot detect that."
        : "\(name) has written \(what) to disk, so it will survive a crash."
    ]
    if !holds(.durability) {
      sentences.append(guarantee("Messages that depend on a write are sent only after it completes.", by: .durability))
    } else if !circumstances.released.isEmpty {
      let released = list(circumstances.released.map { "\($0.kind) \($0.number) to \(nodeName($0.link.to))" })
      sentences.append("It can now send what was waiting for the write: \(released).")
    }
    if let own = ownCount(node, write) { sentences.append(own) }
    sentences.append(
      waiting == 0 ? "No other writes are queued." : "\(counted(waiting, "more write")) \(waiting == 1 ? "is" : "are") queued.")
    return sentences.joined(separator: " ")
  }

  private func ownCount(_ node: NodeID, _ write: StorageWrite) -> String? {
    guard let standing = circumstances.standing(of: node), standing.isVoter else { return nil }
    let name = nodeName(node)
    if standing.role == .leader, let last = write.entries.last, last.term == standing.term {
      return "As the leader, \(name) now counts itself as having the entries up to index \(last.index)."
    }
    if standing.role == .candidate, let state = write.hardState, state.vote == node, state.term == standing.term {
      return "\(name) can now count its own vote."
    }
    return nil
  }

  /// What happens to the reply that a node sends to a leader of an older term.
  func answerToOldTerm(from node: NodeID, to leader: NodeID) -> String {
    let (name, who) = (nodeName(node), nodeName(leader))
    guard let standing = circumstances.standing(of: leader) else { return "\(name) replies with its own term, but \(who) is down." }
    if circumstances.isReceiverMember == false {
      return "\(name) replies with its own term. But \(name) is not in \(who)'s configuration, so \(who) will ignore the reply."
    }
    return standing.role == .leader && standing.term == arrived?.term
      ? "The reply tells \(who) about the newer term, which will make it step down."
      : "\(name) replies with its own term, but \(who) is no longer the leader of the old term anyway."
  }
}
