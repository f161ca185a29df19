/// What a leader knows when a read arrives.
struct ReadBasis {
  /// The highest index that is committed on either track.
  var commit: LogIndex
  /// Whether no other node can have been elected, because the leader is the only voter or has a lease.
  var isCertainToLead: Bool
}

extension Replica {
  /// Handles a read index request from the local application or a follower.
  mutating func handleReadRequest(_ message: Message, _ leadership: inout Leadership) {
    guard isReadable(leadership.fast) else {
      // A new leader doesn't know the latest commit index until it commits an entry in its own term (Raft thesis, section 6.4).
      postponedReads.append(message)
      record(.readPostponed(noop: leadership.fast.noop, commit: log.committed))
      return
    }
    serve(message, &leadership)
  }

  /// Whether reads may be served, which requires a committed entry from the leader's term. On the fast track, that entry must be the
  /// leader's no-op, because entries recovered from earlier terms are also stamped with the leader's term (rule R16).
  private mutating func isReadable(_ fast: FastLeadership) -> Bool {
    if let falsified: Bool = mutantIsReadable { return falsified }
    return fastPath ? fast.isNoopCommitted(log.committed) : hasCommittedInTerm
  }

  var hasCommittedInTerm: Bool {
    // Even the leader of a single-voter cluster must first commit an entry in its term. After a crash, its commit index may be lower than
    // an index at which it has already served a read.
    return (tracker.isSingleton && trustsLoneVoter) || log.termOrZero(at: log.committed) == term
  }

  /// Whether this leader is the only voter, so that no other node can have been elected. A single-voter configuration alone is not enough:
  /// a removed leader may still act as leader while the remaining voter elects itself.
  private var isOnlyVoter: Bool { tracker.isSingleton && (tracker.config.voters.contains(id) || trustsLoneVoter) }

  /// Whether the leader of a single voter answers reads without any check, as etcd/raft does. That is unsafe, and only for replays and
  /// tests.
  private var trustsLoneVoter: Bool {
    (config.rules.legacy.etcd.answersReadsOfLoneVoterAtOnce && !fastPath) || broken.contains(.loneVoterReadsAtOnce)
  }

  /// Fixes a read's index. Unless the leader is certain that it still leads, it asks a quorum before it answers.
  private mutating func serve(_ message: Message, _ leadership: inout Leadership) {
    let hasLease: Bool = config.rules.usesTimedLeases ? holdsLease(leadership.lease) : config.readOnlyOption == .leaseBased
    let basis: ReadBasis = mutated(ReadBasis(commit: log.knownCommit, isCertainToLead: isOnlyVoter || hasLease))
    let index: LogIndex = readIndex(atLeast: basis.commit, &leadership)
    trace(.read, in: .full, .index(index))
    if basis.isCertainToLead {
      respondOnceCommitted(to: message, index: index, &leadership)
      return
    }
    leadership.readOnly.add(message, index: index)
    broadcastHeartbeat(leadership)
  }

  /// Serves the reads that were postponed until the leader's first commit in its term. The read index is chosen now, after the requests
  /// arrived, so it cannot be stale.
  mutating func releasePostponedReads(_ leadership: inout Leadership) {
    if postponedReads.isEmpty || !isReadable(leadership.fast) { return }
    let reads = postponedReads
    postponedReads = []
    for read in reads { serve(read, &leadership) }
  }

  /// Counts a heartbeat response toward the pending reads, and answers those that a quorum has confirmed.
  mutating func confirmReads(_ message: Message, _ leadership: inout Leadership) {
    guard config.readOnlyOption == .safe || config.rules.usesTimedLeases else { return }
    guard let number = ReadOnlyRequests.number(in: message.context) else { return }
    leadership.readOnly.acknowledge(message.from, number: broken.mutated(readRound: number, among: leadership.readOnly))
    let readOnly = leadership.readOnly
    if readOnly.pending.isEmpty { return }
    // Find the highest sequence number acknowledged by a quorum. The leader counts as having acknowledged every sequence number.
    let own = id
    var confirmed = tracker.config.voters.committedIndex { $0 == own ? .max : readOnly.acknowledged(by: $0) }
    if broken.contains(.oneAnswerConfirmsReads) { confirmed = max(confirmed, readOnly.acknowledged(by: message.from)) }
    for read in leadership.readOnly.release(through: confirmed) { respondOnceCommitted(to: read.request, index: read.index, &leadership) }
  }

  /// Answers the pending reads if this leader is the only voter, since no response need ever come. Reads are pending at such a leader if
  /// its configuration is joint, or if the other voters were removed after the reads arrived.
  mutating func confirmReadsAlone(_ leadership: inout Leadership) {
    guard tracker.voterNodes == [id], !trustsLoneVoter, let last: UInt64 = leadership.readOnly.pending.last?.number else { return }
    for read in leadership.readOnly.release(through: last) { respondOnceCommitted(to: read.request, index: read.index, &leadership) }
  }

  /// Gives a read its index: in the next `Ready` if the request is local, and otherwise in a message to the follower that forwarded it.
  mutating func respond(to request: Message, index: LogIndex) {
    trace(.answerRead, in: .full, .index(index))
    record(.readIndexed(index: index, from: request.from == noNode ? id : request.from))
    if request.from == noNode || request.from == id {
      finishRead(request.entries.first ?? Entry(), at: index)
    } else {
      send(Message(kind: .readIndexResponse, to: request.from, index: index, entries: request.entries))
    }
  }

  /// Handles the leader's response to a forwarded read index request.
  mutating func takeReadIndex(_ message: Message) {
    guard message.entries.count == 1 else {
      note(
        .error,
        "\(name) invalid format of MsgReadIndexResp from \(message.from.hexadecimalName), entries count: \(message.entries.count)")
      return
    }
    finishRead(message.entries[0], at: message.index)
  }

  /// Creates the request for one of this node's own reads.
  mutating func readRequest(context: [UInt8]) -> Message {
    if config.rules.legacy.keepsNoBooks { return Message(kind: .readIndex, entries: [Entry(data: context)]) }
    // The application would take an answer that is waiting for the next `Ready` for this read's.
    readStates.removeAll { $0.requestContext == context }
    return Message(kind: .readIndex, entries: [reads.begin(context: context)])
  }

  /// Gives the application the index for its read, unless a later read has taken over the context (rule D9).
  private mutating func finishRead(_ read: Entry, at index: LogIndex) {
    let isNumbered: Bool = read.index > 0
    guard !isNumbered || reads.finish(read) || broken.contains(.lateReadAnswerTaken) else { return }
    readStates.append(ReadState(index: index, requestContext: read.data))
  }
}
