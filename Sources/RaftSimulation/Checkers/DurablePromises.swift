import Raft

/// What a message promises is on the sender's disk before it leaves (`MessageKind.promise`, rules R11 and R18), kind by kind: requests for votes
/// with the log and the slots they speak for; grants with what they report; fast votes with the entries they are for; names with the count of
/// starts in them; leadership with the leader's own vote; snapshots; and acknowledged entries, which must be those that the leader of the term
/// has (rule R15: a fast commit fixes no term, so what is committed fast may still be another entry than the leader's).
///
/// A real node takes several messages before it writes. So one write may hold a promise and what rightly overtakes it: a leader's entry that covers
/// a slot, or a later term. That is the same as a promise that left before, and is late.
struct DurablePromises: Checker {
  static let name = "durable-promises"
  static let rule = "R11, R15, R18"
  static let claim = "A message leaves only after everything that it promises is on its sender's disk."

  /// The log of a term's leader, as far as it is known.
  private struct LeaderLog: Sendable {
    let leader: NodeID
    let firstIndex: LogIndex
    var entries: PagedArray<Entry>

    func entry(at index: LogIndex) -> Entry? {
      index >= firstIndex && index < firstIndex + LogIndex(entries.count) ? entries[Int(index - firstIndex)] : nil
    }
  }

  /// The slots of a node when it asked for votes.
  private struct Campaign: Sendable {
    let term: Term
    let slots: [Entry]
  }

  private var leaderLogs: [Term: LeaderLog] = [:]
  private var campaigns: [NodeID: Campaign] = [:]

  mutating func judge(_ observation: Observation) -> String? {
    switch observation {
    case .elected(let node, let term, let firstIndex, let log):
      leaderLogs[term] = LeaderLog(leader: node, firstIndex: firstIndex, entries: PagedArray(log))
      return nil
    case .appended(let node, _, let entries):
      note(entries, of: node)
      return nil
    case .campaigned(let node, let term, let slots):
      campaigns[node] = Campaign(term: term, slots: slots)
      return nil
    case .promised(let message, let disk):
      return objection(to: message, disk).map { "\(nodeName(message.from)) \($0)" }
    default: return nil
    }
  }

  private mutating func note(_ entries: [Entry], of node: NodeID) {
    for entry in entries where leaderLogs[entry.term]?.leader == node {
      guard entry.index == leaderLogs[entry.term].map({ $0.firstIndex + LogIndex($0.entries.count) }) else { continue }
      leaderLogs[entry.term]?.entries.append(entry)
    }
  }

  private func objection(to message: Message, _ disk: MemoryStorage) -> String? {
    switch message.kind {
    case .vote: objection(toRequest: message, disk)
    case .voteResponse: objection(toGrant: message, disk)
    case .append, .heartbeat, .timeoutNow: objection(toLeadershipIn: message, disk)
    case .snapshot: objection(toSnapshot: message, disk)
    case .appendResponse: objection(toAcknowledgement: message, disk)
    case .fastProposal: objection(toName: message, disk)
    case .fastVote: objection(toVote: message, disk)
    case .hup, .beat, .propose, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum, .transferLeader, .readIndex,
      .readIndexResponse, .preVote, .preVoteResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse,
      .forgetLeader:
      nil
    }
  }
}

// MARK: - Elections

extension DurablePromises {
  /// Rule R18. Once a later term is on disk, this one is not campaigned for again, and what the request claims does no harm.
  private func objection(toRequest message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term { return nil }
    if state.term < message.term || state.vote != message.from {
      return "asks for votes in term \(message.term), but its own vote in it is not on its disk"
    }
    let isHeld = disk.lastIndex() >= message.index && (try? disk.term(at: message.index)) == message.logTerm
    // A slot that is named for the log's end is R8's concern (`slotsCountAsLog`); it is durable.
    if !isHeld && !disk.slots.contains(where: { $0.index == message.index }) {
      return "asks for votes with a log up to \(message.index) of term \(message.logTerm), which is not on its disk"
    }
    guard let campaign = campaigns[message.from], campaign.term == message.term else { return nil }
    let stored = disk.slots.filter { $0.index > disk.lastIndex() }
    guard stored != campaign.slots else { return nil }
    let indexes = Set(stored.map(\.index)).symmetricDifference(campaign.slots.map(\.index)).min()
    return "asks for votes in term \(message.term), but its disk has other slots than it has" + (indexes.map { ", at \($0)" } ?? "")
  }

  private func objection(toGrant message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term { return nil }
    if state.term < message.term || state.vote != message.to {
      return "grants \(nodeName(message.to)) its vote of term \(message.term), which is not on its disk"
    }
    guard let entry = message.entries.first(where: { !Self.holds($0, on: disk, since: message.term) }) else { return nil }
    return "reports \(EntryValue(entry).quoted) at \(entry.index), which is not on its disk"
  }

  /// A leader's own vote is on its disk, so that it never leads the term again in another life.
  private func objection(toLeadershipIn message: Message, _ disk: MemoryStorage) -> String? {
    let state = disk.hardState
    if state.term > message.term || (state.term == message.term && state.vote == message.from) { return nil }
    return "leads in term \(message.term), but its own vote in it is not on its disk"
  }
}

// MARK: - Entries

extension DurablePromises {
  private func objection(toSnapshot message: Message, _ disk: MemoryStorage) -> String? {
    if let objection = objection(toLeadershipIn: message, disk) { return objection }
    guard let snapshot = message.snapshot, snapshot.index > disk.snapshot().index else { return nil }
    return "sends a snapshot at \(snapshot.index), but its disk has one at \(disk.snapshot().index)"
  }

  private func objection(toAcknowledgement message: Message, _ disk: MemoryStorage) -> String? {
    if Self.lastTerm(on: disk) > message.term { return nil }
    if disk.lastIndex() < message.index { return "acknowledges \(message.index), but its disk ends at \(disk.lastIndex())" }
    guard let sent = leaderLogs[message.term]?.entry(at: message.index), message.index >= disk.firstIndex() else { return nil }
    guard let held = disk.entry(at: message.index) else { return nil }
    if held.term == sent.term && held.hasSameValue(as: sent) { return nil }
    let promised = "acknowledges \(message.index) of term \(message.term)"
    if held.term == sent.term && EntryValue(held) == EntryValue(sent) {
      return "\(promised), but holds \(EntryValue(held).quoted) there under another name: \(held.content) instead of \(sent.content)"
    }
    return "\(promised), which is \(EntryValue(sent).quoted), but holds \(EntryValue(held).quoted) of term \(held.term) there"
  }

  private func objection(toName message: Message, _ disk: MemoryStorage) -> String? {
    let stored = disk.hardState.incarnation
    guard let entry = message.entries.first(where: { $0.content.node == message.from && $0.content.incarnation > stored }) else {
      return nil
    }
    return "names \(EntryValue(entry).quoted) in its start number \(entry.content.incarnation), but \(stored) is on its disk"
  }

  private func objection(toVote message: Message, _ disk: MemoryStorage) -> String? {
    if disk.hardState.term < message.term { return "votes in term \(message.term), which is not on its disk" }
    guard let entry = message.entries.first(where: { !Self.holds($0, on: disk, since: message.term) }) else { return nil }
    return "votes for \(EntryValue(entry).quoted) at \(entry.index), which is not on its disk"
  }

  private static func lastTerm(on disk: MemoryStorage) -> Term { (try? disk.term(at: disk.lastIndex())) ?? 0 }

  /// Whether the disk holds an entry, or what a leader has put in its place since a term began.
  private static func holds(_ entry: Entry, on disk: MemoryStorage, since term: Term) -> Bool {
    if entry.index <= disk.lastIndex() && lastTerm(on: disk) >= term { return true }
    if disk.slots.contains(where: { $0.index == entry.index && $0.hasSameValue(as: entry) }) { return true }
    guard entry.index >= disk.firstIndex(), entry.index <= disk.lastIndex() else { return entry.index < disk.firstIndex() }
    let stored = disk.entry(at: entry.index)
    return stored?.hasSameValue(as: entry) ?? false
  }
}
