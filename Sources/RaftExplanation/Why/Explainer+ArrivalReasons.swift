import Raft
import RaftSimulation

extension Explainer {
  /// Explains the line for a delivery or a tick.
  ///
  /// - Parameter isOnlyLine: whether it is the only line of its event.
  func arrivalReason(_ fact: Fact, isOnlyLine: Bool) -> Reason? {
    switch fact {
    case .delivered(let item):
      if let words = ignoredMessage(item.message) { return Reason(words) }
      return Reason(
        (forwarding(item) ?? meaning(of: item.message, isOnlyLine: isOnlyLine)) + (isOnlyLine ? " " + end(of: item.message) : ""))
    case .ticked(let node):
      let whose = node.map { "\(nodeName($0))'s clock advances" } ?? "All clocks advance"
      return Reason("\(whose) by one tick.\(sent(byTick: isOnlyLine))")
    default: return nil
    }
  }

  /// Explains a forwarded request.
  private func forwarding(_ item: InFlightMessage) -> String? {
    let (sender, named) = (nodeName(item.sender), nodeName(item.message.from))
    if item.message.kind == .transferLeader {
      return "\(sender) forwards the request to make \(named) the leader, because only the leader can transfer leadership."
    }
    return item.passedOnBy.map { _ in "\(sender) is not the leader, so it forwards the request from the client at \(named)." }
  }

  /// The messages that a tick caused, which no other line mentions.
  private func sent(byTick isOnlyLine: Bool) -> String {
    if let heartbeats = sentMessages(where: { $0.kind == .heartbeat }) {
      let interval = settings.heartbeatTicks == 1 ? "tick" : "\(settings.heartbeatTicks) ticks"
      return " \(heartbeats). A leader does this every \(interval) to keep its followers from starting an election."
    }
    if !isOnlyLine { return "" }
    return sentMessages().map { " \($0)." } ?? " No election starts, and no message is sent."
  }

  /// The effect of a message that has no further lines.
  private func end(of message: Message) -> String {
    if let answers = sentMessages() { return "\(answers)." }
    let waits = happened.contains { if case .writeWaits(message.to, _, _) = $0 { true } else { false } }
    return waits ? "\(nodeName(message.to))'s reply is waiting for its disk." : "Nothing else happens."
  }

  /// Explains a message that its receiver ignored, to which the usual meaning does not apply.
  private func ignoredMessage(_ message: Message) -> String? {
    let (from, to) = (nodeName(message.from), nodeName(message.to))
    for fact in happened {
      switch fact {
      case .decision(message.to, .messageIgnored(message.kind, message.from, _)):
        return "\(from) sent this \(message.kind) in term \(message.term), and \(to) ignores it."
      case .unneeded(message.to, .acknowledgement(_, let term, let hasLed)):
        return
          "\(from) is replying to a message that \(to) sent as leader, but \(to) \(hasLed ? "is no longer" : "is not") the "
          + "leader of term \(term)."
      default: continue
      }
    }
    return nil
  }

  private func meaning(of message: Message, isOnlyLine: Bool) -> String {
    let (from, to) = (nodeName(message.from), nodeName(message.to))
    switch message.kind {
    case .heartbeat:
      let standing = circumstances.standing(of: message.to)
      let end =
        standing?.isVoter != false
        ? "so \(to) resets its election timer."
        : "and \(to) follows it. \(to) is \(standing?.isLearner == true ? "a learner" : "not a member, as far as it knows"), so "
          + "it never starts an election."
      return "\(from) announces that it is the leader of term \(message.term), \(end)"
    case .heartbeatResponse: return "\(from) has answered a heartbeat, so its leader \(to) counts it as active."
    case .append:
      let sends =
        leads(message.from) ? "is the leader of term \(message.term) and sends" : "was the leader of term \(message.term) when it sent"
      return "\(from) \(sends) an append that continues from index \(message.index). \(to) checks its own entry at that index."
    case .appendResponse:
      return message.reject
        ? "\(from) does not have the entry that \(to) expected at index \(message.index), and asks it to go back to "
          + "\(message.rejectHint == 0 ? "the start of the log" : "index \(message.rejectHint)")."
        : message.index == 0
          ? "\(from) is in term \(message.term)\(isOnlyLine ? " and has none of \(to)'s entries yet" : " and tells \(to) so")."
          : "\(from) confirms that it has \(to)'s log on disk up to index "
            + "\(message.index)\(isOnlyLine ? ", which \(to) already knew" : "")."
    case .vote: return "\(from) asks for \(to)'s vote in term \(message.term)."
    case .preVote: return "\(from) asks whether \(to) would vote for it in term \(message.term)."
    case .voteResponse: return "\(from) replies to \(to)'s vote request."
    case .preVoteResponse: return "\(from) replies to \(to)'s pre-vote request."
    case .snapshot: return "\(from) sends a snapshot in place of entries that it has compacted."
    case .timeoutNow: return "\(from) is transferring leadership and tells \(to) to start an election at once."
    case .propose: return "\(from) forwards its client's proposal, because only the leader appends to the log."
    case .readIndex: return "\(from) asks for the index at which it may serve its client's read."
    case .readIndexResponse:
      return "\(from) has assigned the read index as leader. \(to) may answer the read once it has applied index \(message.index)."
    case .fastProposal:
      return "\(from) "
        + "\(message.context.isEmpty ? "sent this proposal directly to all nodes" : "sent this proposal to the leader only, because its value lost an earlier index")."
    case .fastVote: return "\(from) reports what it has stored at that index."
    default: return "\(from) sent it to \(to)."
    }
  }
}
