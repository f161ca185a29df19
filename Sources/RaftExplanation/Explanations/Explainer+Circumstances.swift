import Raft
import RaftSimulation

/// What an event means by what was so around it: who led, whose disk lied, which messages left.
extension Explainer {
  /// `S2 has been elected in term 2 since, and S1 has not heard of that yet.`; nil where nobody has.
  func successor(of node: NodeID) -> String? {
    guard let leader = circumstances.successor(of: node) else { return nil }
    return "\(nodeName(leader.node)) has been elected in term \(leader.term) since, and \(nodeName(node)) has not heard of that yet."
  }

  /// The same behind a reason that tells of what only a leader does.
  func unaware(_ node: NodeID) -> String { successor(of: node).map { " \($0)" } ?? "" }

  /// Whether a node led a term when the event began; without a term, that of the message that arrived.
  func leads(_ node: NodeID, _ term: Term? = nil) -> Bool {
    guard let term = term ?? arrived?.term, term > 0 else { return true }
    return circumstances.standing(of: node).map { $0.role == .leader && $0.term == term } ?? false
  }

  /// `which leads`, or `which led term 1` of a leader that is down or leads no more.
  func whichLeads(_ leader: NodeID) -> String { formerTerm(of: leader).map { "which led term \($0)" } ?? "which leads" }

  /// `S1 leads`, or `S1 led term 1 when it sent this`.
  func leading(_ leader: NodeID) -> String {
    "\(nodeName(leader)) " + (formerTerm(of: leader).map { "led term \($0) when it sent this" } ?? "leads")
  }

  /// The term of the message that arrived, if its leader leads it no more.
  private func formerTerm(of leader: NodeID) -> Term? { leads(leader) ? nil : arrived?.term }

  /// What left in the event, sender by sender and kind by kind: `S1 sends MsgHeartbeat to S2 and S3`.
  func sendings(where fits: (Circumstances.Sending) -> Bool = { _ in true }) -> String? {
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

  /// What a write that has reached a disk leads to: messages that waited for it leave, and a leader or a candidate counts itself.
  func persisted(_ node: NodeID, _ write: StorageWrite, _ waiting: Int) -> String {
    let (name, what) = (nodeName(node), write.phrase)
    let isLying = circumstances.lyingDisks.contains(node)
    var sentences = [
      isLying
        ? "\(name)'s disk says that it has written \(what), but the next crash takes that back. \(name) cannot know it."
        : "\(what.asSentence) is on \(name)'s disk now, and outlives a crash."
    ]
    if !holds(.durability) {
      sentences.append(claim("Messages that promise it leave only after that.", by: .durability))
    } else if !circumstances.released.isEmpty {
      let released = list(circumstances.released.map { "\($0.kind) \($0.number) to \(nodeName($0.link.to))" })
      sentences.append("So what waited for it leaves: \(released).")
    }
    if let own = ownCount(node, write) { sentences.append(own) }
    sentences.append(waiting == 0 ? "Nothing else waits." : "\(counted(waiting, "more write")) \(waiting == 1 ? "waits" : "wait").")
    return sentences.joined(separator: " ")
  }

  /// What a node counts itself when a write of it has reached its disk. Followers count nothing.
  private func ownCount(_ node: NodeID, _ write: StorageWrite) -> String? {
    guard let standing = circumstances.standing(of: node), standing.isVoter else { return nil }
    let name = nodeName(node)
    if standing.role == .leader, let last = write.entries.last, last.term == standing.term {
      return "\(name) leads, and counts itself among those that have all up to \(last.index)."
    }
    if standing.role == .candidate, let state = write.hardState, state.vote == node, state.term == standing.term {
      return "\(name) counts its own vote now."
    }
    return nil
  }

  /// What becomes of the answer to a leader whose term is over.
  func answerToOldTerm(from node: NodeID, to leader: NodeID) -> String {
    let (name, who) = (nodeName(node), nodeName(leader))
    guard let standing = circumstances.standing(of: leader) else { return "\(name) answers with its own term, but \(who) is down." }
    if circumstances.isReceiverMember == false {
      return "\(name) answers with its own term. But \(name) is no member for \(who), which takes no answer from it and carries on."
    }
    return standing.role == .leader && standing.term == arrived?.term
      ? "The answer tells \(who) of the newer term, so that it stops leading."
      : "\(name) answers with its own term, but \(who) does not lead that old term any more."
  }
}
