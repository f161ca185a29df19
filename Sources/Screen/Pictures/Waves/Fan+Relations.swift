import ClusterView
import Raft

// How a fan stands to the other fans, and to the state of the cluster.
extension Fan {
  var isCopy: Bool { first.content.isCopy }
  var isElection: Bool { first.content.purpose == .election }
  /// Whether the fan is an append that only carries a commit index.
  var isCommitNotice: Bool { kind == .append && !first.content.hasEntries }
  var isStopped: Bool { wires.allSatisfy { $0.message.status.isStopped } }

  /// Whether the fan's arrival has made a node win, commit or answer.
  var hasOutcome: Bool { notes.contains { [.election, .commit, .answer, .violation].contains($0.kind) } }

  /// Whether the fan's sender sent it on its own, as the note says.
  func isCaused(by note: BoardNote) -> Bool {
    note.event == first.sentIn && note.node == first.from && (note.kind == .timeout || note.kind == .other)
  }

  /// Whether a node sent or received one of the messages before an event.
  func involves(_ node: NodeID?, before event: Int) -> Bool {
    contains { message in
      let wasReceived = message.to == node && message.status == .received && message.lastMove < event
      return wasReceived || (message.from == node && message.sentIn < event)
    }
  }

  /// Whether a node sent or received one of the messages after an event.
  func involves(_ node: NodeID?, after event: Int) -> Bool {
    contains { message in
      let wasReceived = message.to == node && message.status == .received && message.lastMove > event
      return wasReceived || (message.from == node && message.sentIn > event)
    }
  }

  /// Whether the two are proposals for one index, or belong to the campaigns of two candidates.
  func competes(with other: Fan) -> Bool {
    guard kind == other.kind, first.hub != other.first.hub else { return false }
    if kind == .fastProposal { return first.content.detail == other.first.content.detail }
    return isElection
  }

  /// Whether the two are supporting replies from different nodes for one count.
  func isCounted(with other: Fan) -> Bool {
    guard isReply, first.to == other.first.to, isCopy == other.isCopy else { return false }
    guard first.content.index == other.first.content.index, !first.content.isRefusal, !other.first.content.isRefusal else { return false }
    return !isBookkeeping && !contains { message in other.contains { $0.from == message.from } }
  }

  /// Whether the two are replies in flight to one node about one index, in which no sender says two different things.
  func canShareWires(with other: Fan) -> Bool {
    guard isReply, other.isReply, !isHeartbeat else { return false }
    let all = messages + other.messages
    let own = first.content
    return all.allSatisfy { message in
      let content = message.content
      let isAlike =
        content.kind == own.kind && content.index == own.index && content.isCopy == own.isCopy && content.isRefusal == own.isRefusal
      let agreesWithItself = !all.contains { $0.from == message.from && $0.content != content }
      return message.status == .inFlight && message.to == first.to && isAlike && agreesWithItself
    }
  }

  /// Whether some open tally shows one of the fan's replies as in flight.
  func isAwaited(by tallies: [VoteTally]) -> Bool {
    guard isReply, !isBookkeeping else { return false }
    return tallies.contains { tally in
      let isOfKind = tally.purpose == first.content.purpose || tally.ackingLeader == first.from
      guard tally.outcome == .open, tally.counter == first.to, isOfKind else { return false }
      if kind == .appendResponse && first.content.index ?? 0 < tally.indexes?.upperBound ?? 0 { return false }
      return tally.options.contains { option in contains { option.marks[$0.from] == .inFlight } }
    }
  }

  /// Whether the fan has reached some nodes, and their replies have arrived without waiting for the others.
  func isOvertaken(among fans: [Fan]) -> Bool { has(.received) && fans.contains { $0.has(.received) && causes($0) } }

  /// Whether the fan's votes can no longer decide their index.
  func isMoot(in view: ClusterView) -> Bool {
    let content = first.content
    guard kind == .fastVote, view.isComplete else { return false }
    // A refusal without an index asks for the value.
    if content.isRefusal { return !content.detail.isEmpty }
    guard let index = content.index else { return false }
    let tallies = view.tallies.filter { $0.covers(index) && !$0.countsReports }
    if tallies.contains(where: { $0.outcome != .open && $0.counter == first.to }) { return true }
    guard let votes = tallies.first(where: { $0.purpose == .fastTrack && $0.proposer == nil }) else { return false }
    return votes.isSpent || votes.options.contains { $0.hasLost }
  }

  /// Whether the fan proposes, or votes for, nothing but other values.
  func isAboutOtherValues(than label: String) -> Bool {
    guard first.content.purpose == .fastTrack else { return false }
    // A batch is written as `x,y` or `x…z`.
    return !contains { message in
      let value = message.content.value
      return value == label || [",", "…"].contains { value.hasPrefix(label + $0) || value.hasSuffix($0 + label) }
    }
  }

  /// Whether the two are the same messages, sent in vain twice.
  func failsLike(_ other: Fan) -> Bool { isStopped && other.isStopped && hasMessages(of: other) }

  /// Whether the two are the same messages, and the same ones of them have arrived.
  func isSame(as other: Fan) -> Bool {
    func arrivals(_ fan: Fan) -> Set<NodeLink> { Set(fan.wires.filter { $0.message.status == .received }.map { $0.message.link }) }
    return hasMessages(of: other) && arrivals(self) == arrivals(other)
  }

  private func hasMessages(of other: Fan) -> Bool {
    wires.count == other.wires.count
      && wires.allSatisfy { wire in other.contains { $0.link == wire.message.link && $0.content == wire.message.content } }
  }

  /// Replies without those that arrived after an event.
  func withoutReplies(after event: Int) -> Fan {
    let counted = wires.filter { $0.message.endedIn ?? .max <= event }
    guard isReply && !counted.isEmpty else { return self }
    var fan = self
    fan.wires = counted
    return fan
  }
}

extension MessageView.Status {
  var isStopped: Bool { self == .blocked || self == .waited || self == .lost }
}
