import Raft

/// Checks that the state that a message depends on is on the sender's disk before the message is sent (`MessageKind.promise`, rules R11
/// and R18). The required state for each kind of message is:
///
/// - Vote requests: the candidate's own vote, log and self-approved entries.
/// - Vote grants: the vote and the reported entries.
/// - Fast votes: the entries voted for.
/// - Fast proposals: the incarnation in their content IDs.
/// - Messages from a leader: its own vote, and any snapshot that it sends.
/// - Append acknowledgements: the term and the entries, which must match those of the term's leader. A fast commit does not determine an
///   entry's term, so a fast-committed entry may still have a different term than the leader's entry (rule R15).
///
/// A real node processes several messages before it writes to disk, so the required state may already be superseded when it is written.
/// For example, a leader's entry may have replaced a self-approved entry, or the term may have increased. The checker allows this, because
/// the effect is the same as if the message had been sent earlier and then delayed.
struct DurablePromises: Checker {
  static let name = "durable-promises"
  static let rule = "R11, R15, R18"
  static let property = "A message is sent only after the state that it depends on is on disk."

  /// The part of a leader's log that this checker has observed.
  private struct LeaderLog: Sendable {
    let leader: NodeID
    let firstIndex: LogIndex
    var entries: PagedArray<Entry>

    func entry(at index: LogIndex) -> Entry? {
      index >= firstIndex && index < firstIndex + LogIndex(entries.count) ? entries[Int(index - firstIndex)] : nil
    }
  }

  /// The self-approved entries that a candidate held when it started its campaign.
  private struct Campaign: Sendable {
    let term: Term
    let slots: [Entry]
  }

  private var leaderLogs = PagedDictionary<Term, LeaderLog>()
  private var campaigns: [NodeID: Campaign] = [:]

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .elected(let node, let term, let firstIndex, let log):
      leaderLogs[term] = LeaderLog(leader: node, firstIndex: firstIndex, entries: log)
      return nil
    case .appended(let node, _, let entries):
      note(entries, of: node)
      return nil
    case .campaigned(let node, let term, let slots):
      campaigns[node] = Campaign(term: term, slots: slots)
      return nil
    case .promised(let message, let disk):
      return violation(to: message, disk).map { "\(nodeName(message.from)) \($0)" }
    default: return nil
    }
  }

  private mutating func note(_ entries: [Entry], of node: NodeID) {
    for entry in entries where leaderLogs[entry.term]?.leader == node {
      guard entry.index == leaderLogs[entry.term].map({ $0.firstIndex + LogIndex($0.entries.count) }) else { continue }
      leaderLogs[entry.term]?.entries.append(entry)
    }
  }

  private func violation(to message: Message, _ disk: MemoryStorage) -> String? {
    switch message.kind {
    case .vote: violation(toRequest: message, disk)
    case .voteResponse: violation(toGrant: message, disk)
    case .append, .heartbeat, .timeoutNow: violation(toLeadershipIn: message, disk)
    case .snapshot: violation(toSnapshot: message, disk)
    case .appendResponse: violation(toAcknowledgement: message, disk)
    case .fastProposal: violation(toName: message, disk)
    case .fastVote: violation(toVote: message, disk)
    case .hup, .beat, .propose, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum, .transferLeader, .readIndex,
      .readIndexResponse, .preVote, .preVoteResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse,
      .forgetLeader:
      nil
    }
  }
}

// MARK: - Elections

extension DurablePromises {
  /// Checks that the state that a vote request depends on is on disk (rule R18). If a later term is on disk, the request is harmless,
  /// because the node can never campaign in the request's term again.
  private func violation(toRequest message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term { return nil }
    if state.term < message.term || state.vote != message.from {
      return "asks for votes in term \(message.term) before its own vote for that term is on disk"
    }
    let isHeld = disk.lastIndex() >= message.index && (try? disk.term(at: message.index)) == message.logTerm
    // Allow the vote request's last log index to refer to a self-approved entry on disk. Such a request breaks rule R8 (the
    // `slotsCountAsLog` mutant), but it is not a durability violation.
    if !isHeld && !disk.slots.contains(where: { $0.index == message.index }) {
      return "asks for votes with a log that ends at index \(message.index) (term \(message.logTerm)), but that entry is not on its disk"
    }
    guard let campaign = campaigns[message.from], campaign.term == message.term else { return nil }
    let stored = disk.slots.filter { $0.index > disk.lastIndex() }
    guard stored != campaign.slots else { return nil }
    let indexes = Set(stored.map { $0.index }).symmetricDifference(campaign.slots.map { $0.index }).min()
    return "asks for votes in term \(message.term), but the slots on its disk differ from those in memory"
      + (indexes.map { " at index \($0)" } ?? "")
  }

  private func violation(toGrant message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term { return nil }
    if state.term < message.term || state.vote != message.to {
      return "grants \(nodeName(message.to)) its vote for term \(message.term), but that vote is not on its disk"
    }
    guard let entry = message.entries.first(where: { !Self.holds($0, on: disk, since: message.term) }) else { return nil }
    return "reports \(EntryValue(entry).quoted) at index \(entry.index), but that entry is not on its disk"
  }

  /// Checks that a leader's vote for itself is on disk. Otherwise the node could win the same term again after a restart.
  private func violation(toLeadershipIn message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term || (state.term == message.term && state.vote == message.from) { return nil }
    return "acts as leader of term \(message.term) before its own vote for that term is on disk"
  }
}

// MARK: - Entries

extension DurablePromises {
  private func violation(toSnapshot message: Message, _ disk: MemoryStorage) -> String? {
    if let violation = violation(toLeadershipIn: message, disk) { return violation }
    guard let snapshot = message.snapshot, snapshot.index > disk.snapshot().index else { return nil }
    return "sends a snapshot at index \(snapshot.index), but the one on its disk is at index \(disk.snapshot().index)"
  }

  private func violation(toAcknowledgement message: Message, _ disk: MemoryStorage) -> String? {
    if Self.lastTerm(on: disk) > message.term { return nil }
    if disk.lastIndex() < message.index {
      return
        "acknowledges index \(message.index), but its log on disk \(disk.lastIndex() == 0 ? "is empty" : "ends at index \(disk.lastIndex())")"
    }
    if disk.hardState.term < message.term { return "acknowledges an append of term \(message.term) before that term is on its disk" }
    guard let sent = leaderLogs[message.term]?.entry(at: message.index), message.index >= disk.firstIndex() else { return nil }
    guard let held = disk.entry(at: message.index) else { return nil }
    if held.term == sent.term && held.hasSameValue(as: sent) { return nil }
    let promised = "acknowledges index \(message.index) to the leader of term \(message.term)"
    if held.term == sent.term && EntryValue(held) == EntryValue(sent) {
      return
        "\(promised), but holds \(EntryValue(held).quoted) there with a different content ID: \(held.content) instead of \(sent.content)"
    }
    return "\(promised), but has \(EntryValue(held).quoted) (term \(held.term)) there "
      + "instead of the leader's \(EntryValue(sent).quoted) (term \(sent.term))"
  }

  private func violation(toName message: Message, _ disk: MemoryStorage) -> String? {
    let stored = disk.hardState.incarnation
    guard let entry = message.entries.first(where: { $0.content.node == message.from && $0.content.incarnation > stored }) else {
      return nil
    }
    return "proposes \(EntryValue(entry).quoted) in incarnation \(entry.content.incarnation), but its disk has incarnation \(stored)"
  }

  private func violation(toVote message: Message, _ disk: MemoryStorage) -> String? {
    if disk.hardState.term < message.term { return "votes in term \(message.term) before that term is on its disk" }
    guard let entry = message.entries.first(where: { !Self.holds($0, on: disk, since: message.term) }) else { return nil }
    return "votes for \(EntryValue(entry).quoted) at index \(entry.index), but that entry is not on its disk"
  }

  private static func lastTerm(on disk: MemoryStorage) -> Term { (try? disk.term(at: disk.lastIndex())) ?? 0 }

  /// Returns whether the disk holds the entry, or holds another entry at that index from a leader of `term` or a later term.
  private static func holds(_ entry: Entry, on disk: MemoryStorage, since term: Term) -> Bool {
    if entry.index <= disk.lastIndex() && lastTerm(on: disk) >= term { return true }
    if disk.slots.contains(where: { $0.index == entry.index && $0.hasSameValue(as: entry) }) { return true }
    guard entry.index >= disk.firstIndex(), entry.index <= disk.lastIndex() else { return entry.index < disk.firstIndex() }
    let stored = disk.entry(at: entry.index)
    return stored?.hasSameValue(as: entry) ?? false
  }
}
