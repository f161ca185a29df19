import Raft

/// Follows each client request from the event that made it to its answer.
package struct RequestHistory: Sendable {
  /// The fields of an unanswered request by which events refer to it.
  private struct Unanswered: Sendable {
    let position: Int
    let subject: RequestRecord.Subject
    let node: NodeID
    var content: ContentID = .none
    var committedIndex: LogIndex?
  }

  /// The requests, oldest first.
  package private(set) var records = PagedArray<RequestRecord>()
  private var unanswered: [Unanswered] = []
  private var chains = CausalChains()
  private var votes = CountedVotes()

  var isIdle: Bool { unanswered.isEmpty }

  package func record(of request: RequestID) -> RequestRecord? { records.last { $0.subject == .write(request) } }

  /// What the client of an unanswered request has waited for so far.
  package func pathSoFar(of request: RequestRecord) -> DelayPath { chains.longestPath(since: request.event) }

  /// - Parameter record: Gets the requests that the event committed and answered.
  mutating func note(_ record: inout EventRecord, in cluster: Cluster) {
    chains.note(record)
    for fact in record.facts { note(fact, of: &record, in: cluster) }
    if record.milestones.contains(.commitFast) || record.milestones.contains(.commitClassic) { noteCommits(of: &record, in: cluster) }
    if !record.isRoutine { noteAnswers(of: &record, in: cluster) }
    guard isIdle else { return }
    chains = CausalChains()
    votes = CountedVotes()
  }
}

// MARK: On the way

extension RequestHistory {
  private mutating func note(_ fact: Fact, of record: inout EventRecord, in cluster: Cluster) {
    switch fact {
    case .requested(let request, let value): begin(.write(request), value, at: request.client, record)
    case .readAsked(let read): begin(.read(number: read.number), .text(read.key), at: read.node, record)
    case .readAnswered(let answer):
      guard let place = place(of: .read(number: answer.request.number)) else { return }
      records[unanswered[place].position].readValue = answer.value
      self.answer(place, in: &record)
    case .readsLost(_, let reads):
      for read in reads {
        guard let place = place(of: .read(number: read.number)) else { continue }
        records[unanswered.remove(at: place).position].mishap = .crash
      }
    case .crashed(let node, _):
      for request in unanswered where request.node == node && records[request.position].mishap == nil {
        if case .write = request.subject { records[request.position].mishap = .crash }
      }
    case .denied(let node, let reason): for position in submitted(in: record) { records[position].mishap = .rejected(by: node, reason) }
    case .refused(let node, _): for position in submitted(in: record) { records[position].mishap = .rejected(by: node, nil) }
    case .dropped(let item), .lost(let item, _):
      for position in forwarded(in: item.message) { records[position].mishap = .messageLost(to: item.message.to) }
    case .handedOver(_, let handover):
      guard let position = position(of: handover.content) else { return }
      records[position].isFastProposal = false
      add(.lostIndex(handover.lostIndex, winner: cluster.commits[handover.lostIndex]?.value), to: position, record)
    case .decision(let node, let decision): note(decision, at: node, record, in: cluster)
    default: break
    }
  }

  private mutating func note(_ decision: Decision, at node: NodeID, _ record: EventRecord, in cluster: Cluster) {
    switch decision {
    case .fastProposed(let index, let content, let attempt):
      if attempt == 1, let position = newWrite(in: record), unanswered.last?.position == position, unanswered.last?.content.isNone == true {
        unanswered[unanswered.count - 1].content = content
      }
      guard let position = position(of: content) else { return }
      records[position].index = index
      records[position].isFastProposal = true
    case .classicProposed(_, let reason):
      if cluster.settings.fastPath, let position = newWrite(in: record) { add(.notOpenToProposer(reason), to: position, record) }
    case .appended(let index, _, _, .proposal):
      guard let position = position(ofEntryAt: index, of: node, in: cluster) else { return }
      records[position].index = index
      if cluster.settings.fastPath && position == newWrite(in: record) { add(.leaderProposed, to: position, record) }
    case .roleChanged(.leader, _, _): noteNewLeader(node, in: cluster)
    case .fastVoteCounted(let index, let voter, let content, _, _, _): votes.add(voter, for: content, at: index)
    case .proposalSettled(.reproposed(let content, let from, _)):
      if let position = position(of: content) { add(.lostIndex(from, winner: cluster.commits[from]?.value), to: position, record) }
    // A value that the leader chooses at once can still commit on the fast track.
    case .decided(_, _, _, _, _, _, .quorum), .decided(_, _, _, _, _, _, .overdue(ticks: 0)): break
    case .decided(_, let content, _, _, _, _, let cause):
      if let position = position(of: content) { add(.decidedAlone(cause), to: position, record) }
    case .recovered(let index, _, _, _, _):
      guard let position = position(ofEntryAt: index, of: node, in: cluster) else { return }
      add(.recovered(by: node), to: position, record)
    default: break
    }
  }

  /// A new leader commits whatever is in its log: the entries that it had, and those that it has just recovered.
  private mutating func noteNewLeader(_ leader: NodeID, in cluster: Cluster) {
    votes = CountedVotes()
    guard let log = cluster.running(leader)?.replica.log else { return }
    for request in unanswered {
      guard request.committedIndex == nil else {
        records[request.position].isAnswerAfterElection = true
        continue
      }
      let index = records[request.position].index
      let isKept = log.entry(at: index).flatMap { ApplicationCommand.request(in: $0.data) }.map { .write($0) == request.subject }
      records[request.position].keptBy = isKept == true ? leader : nil
    }
  }

  private mutating func begin(_ subject: RequestRecord.Subject, _ value: EntryValue, at node: NodeID, _ record: EventRecord) {
    unanswered.append(Unanswered(position: records.count, subject: subject, node: node))
    records.append(RequestRecord(subject: subject, value: value, node: node, event: record.number, time: record.time))
  }

  private mutating func add(_ cause: FallBack.Cause, to position: Int, _ record: EventRecord) {
    guard records[position].commit == nil, records[position].fallBacks.last?.cause != cause else { return }
    records[position].fallBacks.append(FallBack(cause: cause, event: record.number))
  }
}

// MARK: Commits and answers

extension RequestHistory {
  private mutating func noteCommits(of record: inout EventRecord, in cluster: Cluster) {
    let event = record.number
    for commit in cluster.commits.records.reversed().prefix(while: { $0.event == event }).reversed() {
      guard let place = commit.request.flatMap({ place(of: .write($0)) }), unanswered[place].committedIndex == nil else { continue }
      let position = unanswered[place].position
      if commit.track == .classic && records[position].isFastProposal && records[position].keptBy == nil {
        add(votes.shortfall(of: commit, in: cluster), to: position, record)
      }
      let path = chains.path(to: commit.committedBy, in: record, since: records[position].event)
      records[position].commit = RequestRecord.Stage(path: path, event: event, time: record.time)
      records[position].index = commit.index
      unanswered[place].committedIndex = commit.index
      record.committedRequests.append(position)
    }
    votes.forget(through: cluster.commits.lastIndex)
  }

  /// A node answers a write as soon as it knows that the write's index is committed.
  private mutating func noteAnswers(of record: inout EventRecord, in cluster: Cluster) {
    var place = 0
    while place < unanswered.count {
      guard let index = unanswered[place].committedIndex, cluster.knowsCommit(of: index, at: unanswered[place].node) else {
        place += 1
        continue
      }
      for case .direct(unanswered[place].node, let fact) in record.facts {
        guard let commit = fact.step.commit, commit.indexes.contains(index) else { continue }
        records[unanswered[place].position].directTrack = commit.track
      }
      answer(place, in: &record)
    }
  }

  private mutating func answer(_ place: Int, in record: inout EventRecord) {
    let position = unanswered.remove(at: place).position
    var request = records[position]
    var path = chains.path(to: request.node, in: record, since: request.event)
    if let commit = request.commit, path.count < commit.path.count {
      if request.directTrack == nil {
        // The news came by a chain that bypasses the commit, such as a late vote and then a heartbeat.
        path.steps = commit.path.steps + chains.path(to: request.node, in: record, since: commit.event).steps
      } else {
        request.commit?.path = path
      }
    }
    if request.directTrack == .fast { request.fallBacks.removeAll { $0.isAboutVotes } }
    request.answer = RequestRecord.Stage(path: path, event: record.number, time: record.time)
    records[position] = request
    record.answeredRequests.append(position)
  }
}

// MARK: Finding a request

extension RequestHistory {
  private func place(of subject: RequestRecord.Subject) -> Int? { unanswered.firstIndex { $0.subject == subject } }

  private func position(of content: ContentID) -> Int? { content.isNone ? nil : unanswered.last { $0.content == content }?.position }

  private func position(of entry: Entry) -> Int? {
    ApplicationCommand.request(in: entry.data).flatMap { place(of: .write($0)) }.map { unanswered[$0].position }
  }

  private func position(ofEntryAt index: LogIndex, of node: NodeID, in cluster: Cluster) -> Int? {
    cluster.running(node)?.replica.log.entry(at: index).flatMap { position(of: $0) }
  }

  private func newWrite(in record: EventRecord) -> Int? {
    guard let last = records.last, last.event == record.number, !last.isRead else { return nil }
    return records.count - 1
  }

  private func forwarded(in message: Message) -> [Int] { message.kind == .propose ? message.entries.compactMap { position(of: $0) } : [] }

  /// The writes that the event gave to a node: from its client, or in a forwarded proposal.
  private func submitted(in record: EventRecord) -> [Int] {
    if case .delivered(let item)? = record.facts.first { return forwarded(in: item.message) }
    return newWrite(in: record).map { [$0] } ?? []
  }
}

extension Cluster {
  fileprivate func knowsCommit(of index: LogIndex, at id: NodeID) -> Bool {
    guard let position = position(of: id) else { return false }
    return nodes[position].observed.knownCommit >= index && nodes[position].isAlive
  }

  mutating func noteRequests(in record: inout EventRecord) {
    guard settings.recordsDecisions, !requestHistory.isIdle || record.input.isClientRequest else { return }
    var history = exchange(&requestHistory, with: RequestHistory())
    history.note(&record, in: self)
    requestHistory = history
  }
}

extension Input {
  fileprivate var isClientRequest: Bool {
    switch self {
    case .propose, .put, .read: true
    default: false
    }
  }
}
