import Raft

/// Turns a given state's values into log entries. Equal values at one index are the same proposal.
private struct GivenProposals {
  private struct Key: Hashable {
    let offset: Int
    let value: EntryValue
  }

  let isFast: Bool
  private var known: [Key: Entry] = [:]
  /// The proposals, in the order in which they were first seen.
  private(set) var all: [Entry] = []

  init(isFast: Bool) { self.isFast = isFast }

  mutating func entry(_ value: EntryValue, at offset: Int, term: Term, holder: NodeID, isSelfApproved: Bool) -> Entry {
    var entry: Entry = known[Key(offset: offset, value: value)] ?? add(value, at: offset, holder: holder)
    entry.term = term
    entry.insertedBy = isSelfApproved ? InsertedBy.`self` : isFast ? .leader : .unknown
    return entry
  }

  /// No simulated client has the ID 0, and no running node has incarnation 0, so later proposals get other IDs.
  private mutating func add(_ value: EntryValue, at offset: Int, holder: NodeID) -> Entry {
    let request = RequestID(client: noNode, number: UInt64(all.count + 1))
    var entry = Entry(index: LogIndex(offset + 1))
    if isFast { entry.content = ContentID(node: holder, incarnation: 0, sequence: request.number) }
    switch value {
    case .noop: break
    case .put(let pair): entry.data = ApplicationCommand(request: request, operation: .put(key: pair.key, value: pair.value)).encoded
    case .text, .membership, .bytes: entry.data = ApplicationCommand(request: request, operation: .record(value.tag)).encoded
    }
    known[Key(offset: offset, value: value)] = entry
    all.append(entry)
    return entry
  }
}

extension Cluster {
  /// Writes the given state to the nodes' disks, and reports it to the checkers as if the nodes had written it. The nodes must be down.
  mutating func installGivenState() {
    let given: GivenState = settings.given
    let voters: [NodeID] = initialConfState.voters
    let classic: [GivenState.Item] = given.classicPrefix(voters: voters)
    var proposals = GivenProposals(isFast: settings.fastPath)
    for position in nodes.indices {
      let id: NodeID = nodes[position].id
      let log: GivenState.Log = given.log(of: id)
      var write = StorageWrite()
      for (offset, item) in log.entries.enumerated() {
        write.entries.append(proposals.entry(item.value, at: offset, term: item.term, holder: id, isSelfApproved: false))
      }
      // A race starts a classic cluster from the same state, without what only the fast track could have done.
      for (offset, value) in log.slots.enumerated() where settings.fastPath {
        guard let value else { continue }
        let slot: Entry = proposals.entry(
          value, at: log.entries.count + offset, term: max(log.lastTerm, 1), holder: id, isSelfApproved: true)
        write.slotWrites.append(.insert(slot))
      }
      let commit: Int = zip(log.entries, classic).prefix(log.committedCount).count { $0.term == $1.term }
      write.hardState = HardState(term: given.term(of: id), vote: given.vote(of: id, voters: voters), commit: LogIndex(commit))
      // A node remembers a fast commit only through its applied index (rule R15).
      var application = Application()
      for (offset, entry) in write.entries.prefix(settings.fastPath ? log.committedCount : commit).enumerated() {
        _ = application.apply(entry)
        let isFast: Bool = settings.fastPath && (offset >= classic.count || log.entries[offset].isFast)
        _ = commits.note(entry, track: isFast ? .fast : .classic, node: id, isLeader: false, isDirect: false, event: 0, cause: .input)
        check(.committed(id, entry, term: given.term(of: id)))
      }
      var storage: MemoryStorage = nodes[position].disk
      do throws(StorageError) { try storage.write(write) } catch { check(.halted(id, reason: "its disk rejected a write: \(error)")) }
      nodes[position].installDisk(SavedDisk(storage: storage, application: application, confState: nodes[position].confState))
      noteWritten(write, at: position)
    }
    noteGivenWrites(proposals.all)
  }

  /// Adds the given puts to the clients' history, so that reads may return their values. The last committed put of each key has completed,
  /// and the outcome of those at later indexes is unknown.
  private mutating func noteGivenWrites(_ proposals: [Entry]) {
    var keys: Set<String> = []
    for record in commits.records.reversed() {
      guard case .put(let pair) = record.value, let request: RequestID = record.request, keys.insert(pair.key).inserted else { continue }
      clientHistory.begin(request, key: pair.key, value: pair.value, event: 0)
      clientHistory.end(request, event: 0)
    }
    for entry in proposals where entry.index > commits.lastIndex {
      guard let command = ApplicationCommand(decoding: entry.data), case .put(let key, let value) = command.operation else { continue }
      clientHistory.begin(command.request, key: key, value: value, event: 0)
    }
  }
}
