import Raft
import RaftSimulation

extension Explainer {
  /// What the arrival of a message or a tick means, where nothing more was decided by it.
  ///
  /// - Parameter isAll: whether nothing else came of it.
  func arrivalReason(_ fact: Fact, isAll: Bool) -> Reason? {
    switch fact {
    case .delivered(let item):
      if let words = unheeded(item.message) { return Reason(words) }
      return Reason((passing(item) ?? meaning(of: item.message, isAll: isAll)) + (isAll ? " " + end(of: item.message) : ""))
    case .ticked(let node):
      let whose = node.map { "\(nodeName($0))'s clock moves" } ?? "All clocks move"
      return Reason("\(whose) on by one tick.\(sent(byTick: isAll))")
    default: return nil
    }
  }

  /// What a request means that names another node than its sender.
  private func passing(_ item: InFlightMessage) -> String? {
    let (sender, named) = (nodeName(item.sender), nodeName(item.message.from))
    if item.message.kind == .transferLeader { return "\(sender) passes on the wish that \(named) shall lead: only a leader hands over." }
    return item.passedOnBy.map { _ in "\(sender) does not lead, and passes on what the client at \(named) has asked for." }
  }

  /// What a tick has let nodes send, where no other line tells of it.
  private func sent(byTick isAll: Bool) -> String {
    if let heartbeats = sendings(where: { $0.kind == .heartbeat }) {
      let interval = settings.heartbeatTicks == 1 ? "tick" : "\(settings.heartbeatTicks) ticks"
      return " \(heartbeats). A leader does so every \(interval), so that its followers start no election."
    }
    if !isAll { return "" }
    return sendings().map { " \($0)." } ?? " Nobody starts an election by it, and no message is sent."
  }

  /// What came of a message that no other line tells of.
  private func end(of message: Message) -> String {
    if let answers = sendings() { return "\(answers)." }
    let waits = happened.contains { if case .writeWaits(message.to, _, _) = $0 { true } else { false } }
    return waits ? "What \(nodeName(message.to)) says to it waits for its disk." : "Nothing else came of it."
  }

  /// What a message was, where its receiver did not heed it: what it would have meant does not hold then.
  private func unheeded(_ message: Message) -> String? {
    let (from, to) = (nodeName(message.from), nodeName(message.to))
    for fact in happened {
      switch fact {
      case .decision(message.to, .messageIgnored(message.kind, message.from, _)):
        return "\(from) sent this \(message.kind) in term \(message.term), and \(to) does not heed it."
      case .unneeded(message.to, .acknowledgement(_, let term, let hasLed)):
        return
          "\(from) answers what \(to) sent when it led. \(to) \(hasLed ? "leads term \(term) no more" : "does not lead in term \(term)")."
      default: continue
      }
    }
    return nil
  }

  private func meaning(of message: Message, isAll: Bool) -> String {
    let (from, to) = (nodeName(message.from), nodeName(message.to))
    switch message.kind {
    case .heartbeat:
      let standing = circumstances.standing(of: message.to)
      let end =
        standing?.isVoter != false
        ? "so \(to) waits a whole election timeout again before it would start an election."
        : "and \(to) follows. \(to) is \(standing?.isLearner == true ? "a learner" : "no member as far as it knows"), and never starts an election."
      return "\(from) says that it leads term \(message.term), \(end)"
    case .heartbeatResponse: return "\(from) has answered a heartbeat of \(to), which leads and counts \(from) as active."
    case .append:
      let sends = leads(message.from) ? "leads term \(message.term) and sends" : "led term \(message.term) when it sent this:"
      return "\(from) \(sends) what follows index \(message.index). \(to) compares what it holds there."
    case .appendResponse:
      return message.reject
        ? "\(from) does not hold what \(to) expected at \(message.index), and suggests \(message.rejectHint == 0 ? "the start of the log" : "\(message.rejectHint)")."
        : message.index == 0
          ? "\(from) is in term \(message.term)\(isAll ? ", and has nothing of \(to)'s log yet" : ", and says so to \(to)")."
          : "\(from) says that it has \(to)'s log on its disk up to \(message.index)\(isAll ? ", which \(to) knew already" : "")."
    case .vote: return "\(from) asks for \(to)'s vote in term \(message.term)."
    case .preVote: return "\(from) asks whether \(to) would vote for it in term \(message.term)."
    case .voteResponse: return "\(from) answers \(to), which asked for its vote."
    case .preVoteResponse: return "\(from) answers \(to), which asked how \(from) would vote."
    case .snapshot: return "\(from) sends its state instead of entries that it has cut from its log."
    case .timeoutNow: return "\(from) hands leadership over, and tells \(to) to start an election at once."
    case .propose: return "\(from) passes on what its client proposes: only a leader appends."
    case .readIndex: return "\(from) asks at which index its client may read."
    case .readIndexResponse:
      return "\(from) has fixed the index of the read as a leader. \(to) may answer it once \(message.index) is applied."
    case .fastProposal: return "\(from) proposes straight to all nodes."
    case .fastVote: return "\(from) says what it holds."
    default: return "\(from) sent it to \(to)."
    }
  }
}
