extension Replica {
  /// Takes a request for a read index, of this node's application or of a follower's.
  mutating func handleReadRequest(_ message: Message, _ leadership: inout Leadership) {
    guard isReadable(leadership.fast) else {
      // The leader does not know yet where the commit index of earlier terms stands (Raft thesis, section 6.4).
      postponedReads.append(message)
      record(.readPostponed(noop: leadership.fast.noop, commit: log.committed))
      return
    }
    serve(message, &leadership)
  }

  /// Whether reads may be served: an entry of the leader's term is committed; on the fast track its own no-op, since recovered entries
  /// carry its term too (rule R16).
  private mutating func isReadable(_ fast: FastLeadership) -> Bool {
    if broken.contains(.readsBeforeFirstCommit) { return true }
    if fastPath && !broken.contains(.readsBeforeNoop) { return fast.isNoopCommitted(log.committed) }
    // A lone voter waits too: the commit index on its disk may be behind what it has answered before a crash.
    return (tracker.isSingleton && trustsLoneVoter) || log.termOrZero(at: log.committed) == term
  }

  /// Whether nobody else can have been elected. A leader that was removed may lead on while the one voter that is left elects itself.
  private var isOnlyVoter: Bool { tracker.isSingleton && (tracker.config.voters.contains(id) || trustsLoneVoter) }

  private var trustsLoneVoter: Bool { (config.answersReadsOfLoneVoterAtOnce && !fastPath) || broken.contains(.loneVoterReadsAtOnce) }

  private mutating func serve(_ message: Message, _ leadership: inout Leadership) {
    let index = broken.contains(.readsAtClassicCommit) ? log.committed : log.frontier
    trace(.read, in: .full, .index(index))
    if isOnlyVoter || config.readOnlyOption == .leaseBased || broken.contains(.readsUnconfirmed) {
      respond(to: message, index: index)
      return
    }
    leadership.readOnly.add(message, index: index)
    broadcastHeartbeat(leadership.readOnly.context)
  }

  /// Serves the reads that waited for the term's first commit, be it this leadership's or an earlier one's. The index is read now, so that it
  /// is no older than any of them.
  mutating func releasePostponedReads(_ leadership: inout Leadership) {
    if postponedReads.isEmpty || !isReadable(leadership.fast) { return }
    let reads = postponedReads
    postponedReads = []
    for read in reads { serve(read, &leadership) }
  }

  /// Counts a heartbeat's answer towards the reads that wait for it.
  mutating func confirmReads(_ message: Message, _ leadership: inout Leadership) {
    guard config.readOnlyOption == .safe, !message.context.isEmpty, var number = ReadOnlyRequests.number(in: message.context) else {
      return
    }
    if broken.contains(.olderRoundsConfirmReads) { number = leadership.readOnly.pending.last?.number ?? number }
    leadership.readOnly.acknowledge(message.from, number: number)
    let readOnly = leadership.readOnly
    if readOnly.pending.isEmpty { return }
    // The leader vouches for itself; a quorum's lowest acknowledged number is what everybody has confirmed.
    let own = id
    var confirmed = tracker.config.voters.committedIndex { $0 == own ? .max : readOnly.acknowledged(by: $0) }
    if broken.contains(.oneAnswerConfirmsReads) { confirmed = max(confirmed, readOnly.acknowledged(by: message.from)) }
    for read in leadership.readOnly.release(through: confirmed) { respond(to: read.request, index: read.index) }
  }

  private mutating func respond(to request: Message, index: LogIndex) {
    trace(.answerRead, in: .full, .index(index))
    record(.readIndexed(index: index, from: request.from == noNode ? id : request.from))
    if request.from == noNode || request.from == id {
      readStates.append(ReadState(index: index, requestContext: request.entries.first?.data ?? []))
    } else {
      send(Message(kind: .readIndexResponse, to: request.from, index: index, entries: request.entries))
    }
  }

  /// Takes the leader's answer to a forwarded request.
  mutating func takeReadIndex(_ message: Message) {
    guard message.entries.count == 1 else {
      note(
        .error,
        "\(name) invalid format of MsgReadIndexResp from \(message.from.hexadecimalName), entries count: \(message.entries.count)")
      return
    }
    readStates.append(ReadState(index: message.index, requestContext: message.entries[0].data))
  }
}
