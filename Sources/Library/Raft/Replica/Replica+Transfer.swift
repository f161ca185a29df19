extension Replica {
  /// Returns why a leadership transfer to `successor` would be rejected, based on this node's local state.
  func transferRefusal(for successor: NodeID) -> TransferRefusal? {
    guard role == .leader else { return leader == noNode ? .noLeader : nil }
    guard let progress = tracker.progress[successor] else { return .stranger }
    if progress.isLearner { return .learner }
    if successor == id { return .alreadyLeader }
    return successor == transferee ? .underWay : nil
  }

  /// Transfers leadership to the sender once its log has caught up (Raft thesis, section 3.10).
  mutating func handleTransferRequest(_ message: Message, _ position: Int, _ leadership: inout Leadership) {
    let successor = message.from
    let successorName = successor.hexadecimalName
    if tracker.progress[at: position].isLearner && !broken.contains(.transferToLearner) {
      note(.debug, "\(name) is learner. Ignored transferring leadership")
      record(.transferRefused(to: successor, reason: .learner))
      return
    }
    let previous = leadership.transferee
    if previous != noNode {
      if previous == successor {
        note(
          .info,
          "\(name) [term \(term)] transfer leadership to \(successorName) is in progress, ignores request to same node \(successorName)")
        record(.transferRefused(to: successor, reason: .underWay))
        return
      }
      leadership.transferee = noNode
      note(.info, "\(name) [term \(term)] abort previous transferring leadership to \(previous.hexadecimalName)")
    }
    if successor == id {
      note(.debug, "\(name) is already leader. Ignored transferring leadership to self")
      record(.transferRefused(to: successor, reason: .alreadyLeader))
      return
    }
    note(.info, "\(name) [term \(term)] starts to transfer leadership to \(successorName)")
    record(.transferStarted(to: successor))
    // The transfer must complete within one election timeout.
    electionElapsed = 0
    leadership.transferee = successor
    if isTransferTargetCaughtUp(position) {
      sendTimeoutNow(to: successor, &leadership)
      note(.info, "\(name) sends MsgTimeoutNow to \(successorName) immediately as \(successorName) already has up-to-date log")
    } else {
      sendAppend(position, &leadership)
    }
  }

  /// Tells the successor to campaign at once.
  mutating func sendTimeoutNow(to successor: NodeID, _ leadership: inout Leadership) {
    revokeLease(&leadership)
    send(Message(kind: .timeoutNow, to: successor))
  }

  /// Whether the member has the leader's entire log and can therefore be told to campaign (Raft thesis, section 3.10).
  @inline(__always)
  func isTransferTargetCaughtUp(_ position: Int) -> Bool {
    tracker.progress.match(at: position) == log.lastIndex || broken.contains(.transferBeforeLogComplete)
  }
}
