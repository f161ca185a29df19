import Raft
import Simulation

extension SimulatedNode {
  /// Whether the node is running with direct commits.
  var commitsDirectly: Bool { raft?.replica.config.rules.commitsDirectly == true }
}

extension Cluster {
  func replica(of id: NodeID) -> Replica? { running(id)?.replica }

  func progress(of id: NodeID, at leader: NodeID) -> PeerProgress? { running(leader)?.replica.tracker.progress[id] }

  /// Reads only the kind of the other messages, because copying thousands of them is slow.
  package func messagesInFlight(_ kind: MessageKind) -> [Message] {
    let items = network.messages
    return items.indices.filter { items[$0].message.kind == kind }.map { items[$0].message }
  }

  func tally(at index: LogIndex, of leader: NodeID) -> FastTally? { running(leader)?.fastStatus.tallies.first { $0.index == index } }

  /// The leader, or nil if it can no longer form a quorum because too many voters are in a higher term. The leader may not have learned of
  /// the higher term yet, for example if its successor is down.
  package var actingLeader: NodeID? { leader.flatMap { votersInHigherTerm(of: $0).isEmpty ? $0 : nil } }

  /// Returns the voters that are in a higher term than the leader, or an empty array if the remaining voters still form a quorum.
  func votersInHigherTerm(of leader: NodeID) -> [NodeID] {
    guard let replica = replica(of: leader) else { return [] }
    let count: QuorumCount = replica.count { voter in (node(voter)?.currentHardState.term ?? 0) > replica.term ? false : nil }
    return count.isOutOfReach ? count.opposing : []
  }

  /// The node whose configuration is used to answer "why not" questions. This is the leader or, if there is no leader, the running node
  /// with the most up-to-date log.
  var referenceNode: NodeID? {
    actingLeader ?? nodes.filter { $0.isAlive }.max { !$0.lastLogPosition.isUpToDate(with: $1.lastLogPosition) }?.id
  }

  func isVoter(_ id: NodeID, at viewer: NodeID) -> Bool { replica(of: viewer)?.tracker.config.voters.contains(id) == true }

  /// The first index at which the logs of two nodes both have an entry, but from different terms.
  func firstConflict(of id: NodeID, with leader: NodeID) -> LogIndex? {
    guard let node = node(id), let other = self.node(leader) else { return nil }
    return node.logEntries(from: node.currentHardState.commit + 1).first { entry in
      other.logEntry(at: entry.index).map { $0.term != entry.term } ?? false
    }?.index
  }

  /// The node's entries that conflict with the leader's log or with committed entries. On the fast track a value may be stored under
  /// different terms, so only the payloads are compared.
  func conflictingEntries(of node: SimulatedNode, with leader: NodeID?) -> [Entry] {
    let entries: [Entry] = node.logEntries(from: node.currentHardState.commit + 1)
    let leading: SimulatedNode? = leader.flatMap(self.node)
    func rival(of entry: Entry) -> Entry? { leading?.logEntry(at: entry.index) ?? commits[entry.index]?.entry }
    if settings.fastPath { return entries.filter { entry in rival(of: entry).map { $0.data != entry.data } ?? false } }
    return Array(entries.drop { entry in rival(of: entry).map { $0.term == entry.term } ?? true })
  }

  /// Returns the index that a quorum must acknowledge for `index` to commit. The result may be higher than `index`, because a leader counts
  /// replicas only for entries of its own term (Raft paper, section 5.4.2).
  package func countedIndex(for index: LogIndex, at leader: NodeID) -> LogIndex {
    guard !settings.mutants.broken.contains(.olderTermsCommittedByCount), let replica = replica(of: leader) else { return index }
    return stride(from: index, through: replica.log.lastIndex, by: 1).first { replica.log.termOrZero(at: $0) == replica.term } ?? index
  }

  /// Whether so many nodes have voted for different values that none can reach a fast quorum. The leader counts as a possible vote for
  /// every value, because it votes for whichever one it chooses.
  func isFastVoteSplit(at index: LogIndex, of leader: NodeID) -> Bool {
    isFastVoteSplit(among: tally(at: index, of: leader)?.candidates ?? [], at: index, of: leader)
  }

  package func isFastVoteSplit(among candidates: [FastTally.Candidate], at index: LogIndex, of leader: NodeID) -> Bool {
    guard let replica = replica(of: leader) else { return true }
    let voted: [NodeID] = candidates.flatMap { $0.voters }
    return Quorum.counts(of: candidates, at: index, by: replica, in: self).allSatisfy { count in
      count.voters.count { $0 == leader || count.counted.contains($0) || !voted.contains($0) } < count.needed
    }
  }

  /// Whether enough voters for a fast commit are up, able to write, and able to get a vote to the leader.
  package func hasFastQuorum(at leader: NodeID) -> Bool {
    guard let replica = replica(of: leader) else { return false }
    let voters: [NodeID] = replica.tracker.voterNodes
    let able: Int = voters.count { voter in
      let link = Link(from: voter, to: leader)
      return !(faults(of: voter) + faults(on: link, [.fastVote])).contains {
        [.down(voter), .stalledDisk(voter), .cut(link), .blocked(link, .fastVote), .lossy(link, percent: 100)].contains($0)
      }
    }
    return able >= replica.fastCommitQuorum(voters: voters.count)
  }

  /// The first membership change in the node's log that it has not applied, with the configuration that the core derives from it.
  func pendingChange(at id: NodeID) -> (entry: Entry, config: TrackerConfig)? {
    guard var raft = running(id)?.raw,
      let entry = node(id)?.logEntries(from: raft.replica.log.applied + 1).first(where: { $0.kind.isConfChange }),
      let change = try? entry.confChange(), (try? raft.applyConfChange(change)) != nil
    else { return nil }
    return (entry, raft.replica.tracker.config)
  }

  /// Whether an unapplied membership change, in a log or in a message, mentions the node.
  func isNamedInChange(_ id: NodeID) -> Bool {
    let stored: [Entry] = nodes.flatMap { $0.logEntries(from: ($0.raft?.replica.log.applied ?? 0) + 1) }
    return (stored + network.messages.flatMap { $0.message.entries }).contains { $0.changesMembership(of: id) }
  }

  func isRemoved(_ id: NodeID) -> Bool { referenceNode.map { progress(of: id, at: $0) == nil } == true && !isNamedInChange(id) }

  /// The running nodes that have been removed, but count themselves as voters and so go on campaigning.
  package var unawareRemovedNodes: [NodeID] { nodes.map { $0.id }.filter { isVoter($0, at: $0) && isRemoved($0) } }

  /// The disk faults that have left a committed entry on no node. Empty if a node has it.
  func faults(erasingCommit index: LogIndex) -> [DiskFault] {
    guard let committed = commits[index]?.entry else { return [] }
    let isStored = nodes.contains { node in index < node.firstLogIndex || node.entry(at: index)?.data == committed.data }
    return isStored ? [] : diskFaults.filter { $0.erased(index) }
  }

  func pendingRead(_ number: Int) -> ReadRequest? { nodes.lazy.flatMap { $0.reads }.first { $0.number == number } }

  /// The heartbeat round that has to confirm a read at this leader.
  func round(confirming read: ReadRequest, at leader: NodeID) -> UInt64? {
    replica(of: leader)?.leadership?.readOnly.pending.first { $0.request.carries(read) }?.number
  }

  /// The released index for whose commit the leader holds a read (rule E6.4).
  func index(holding read: ReadRequest, at leader: NodeID) -> LogIndex? {
    replica(of: leader)?.leadership?.direct.heldReads.first { $0.request.carries(read) }?.index
  }

  func isPostponed(_ read: ReadRequest, at leader: NodeID) -> Bool {
    replica(of: leader).map { $0.role == .leader && $0.postponedReads.contains { $0.carries(read) } } ?? false
  }

  /// The leader that has queued the read. That node may be a deposed leader that has not stepped down yet.
  func leader(queuing read: ReadRequest) -> NodeID? {
    nodes.map { $0.id }.first { isPostponed(read, at: $0) || round(confirming: read, at: $0) != nil || index(holding: read, at: $0) != nil }
  }

  /// Whether writes are queued for the node's disk, stalled or not.
  func hasWaitingWrites(_ id: NodeID) -> Bool { settings.hasSlowDisks && node(id)?.waitingWrites.isEmpty == false }

  /// Whether a value proposed at the node now would get anywhere: the node is up, and neither it nor its leader would drop the value.
  package func acceptsProposal(at id: NodeID) -> Bool {
    guard let node = running(id) else { return false }
    if let leader = replica(of: node.replica.leader), leader.transferee != noNode { return false }
    if settings.isRecorded { return true }
    var trial = node.raw
    let command = ApplicationCommand(request: RequestID(client: id, number: 0), operation: .record("new"))
    return (try? trial.propose(command.encoded)) != nil
  }

  func applying(_ inputs: [Input]) -> Cluster { inputs.reduce(into: self) { state, input in _ = state.apply(input) } }

  /// The number of fast votes that a leader waits for before it chooses a value. It waits for none if it is eager (rule E1), or if the
  /// proposer asks for a direct commit (rule E6).
  package func votesToChoose(at index: LogIndex, of leader: Replica) -> Int {
    func asks(_ node: SimulatedNode) -> Bool {
      guard node.id != leader.id, node.commitsDirectly, node.raft?.replica.direct.isSuspended == false else { return false }
      return node.proposedEntries.contains { $0.index == index }
    }
    let isEager = leader.config.rules.appendsEagerly || leader.config.rules.commitsDirectly && nodes.contains(where: asks)
    return isEager ? 0 : leader.decisionQuorum(voters: leader.tracker.voterNodes.count)
  }
}

extension Entry {
  func changesMembership(of id: NodeID) -> Bool { (try? confChange())?.asV2.changes.contains { $0.node == id } == true }
}

extension Message {
  func carries(_ read: ReadRequest) -> Bool { (kind == .readIndex || kind == .readIndexResponse) && entries.first?.data == read.context }

  func carries(index: LogIndex) -> Bool { entries.contains { $0.index == index } || (snapshot?.index ?? 0) >= index }
}

extension MessageKind {
  var asksForVote: Bool { self == .vote || self == .preVote }

  static let replication: [MessageKind] = [.append, .appendResponse, .snapshot]
}
