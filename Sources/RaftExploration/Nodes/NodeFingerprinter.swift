import Raft
import RaftSimulation

/// Tells the states of a node apart, by everything that can influence what it does next.
///
/// Left out are flow control and clocks, since a search by macro steps decides itself which messages arrive, and in what order.
///
/// This is written by hand and does not come from ``StateEncodable``: nodes that differ in their names only are alike here, and so are
/// competing values. A test changes the fields of a node and asks whether the exact fingerprint notices. Another searches with the whole
/// encoding instead, and demands that this leads to no state which the search with these fingerprints misses.
struct NodeFingerprinter {
  let node: NodeState
  let nodeCount: Int
  let change: PlannedChange?
  let broken: BrokenRules
  let grain: Grain
  /// Where the competing values trade their names.
  var exchange = ValueExchange.none

  /// Whether the term in which a slot was filled matters: only to mutants, the rules never look at it.
  static func slotTermsMatter(_ broken: BrokenRules) -> Bool { !broken.isDisjoint(with: [.slotsCountAsLog, .recoveredKeepOldTerm]) }

  var replica: Replica { node.raft.replica }

  /// The leader-approved log.
  var logRecord: LogRecord {
    let index = replica.log.firstIndex - 1
    let previous = EntryPosition(term: replica.log.termOrZero(at: index), index: index)
    return LogRecord(previous: previous, entries: LogRecord.alike(replica.log.allEntries))
  }

  /// The state with all names of nodes in it.
  func exactFingerprint() -> Fingerprint {
    var fingerprint = ownFingerprint(isElecting: true)
    fingerprint.combine(replica.id.value)
    fingerprint.combine(replica.vote.value)
    fingerprint.combine(replica.isGateOpen ? replica.leader.value : 0)
    fingerprint.combine(replica.proposer.incarnation)
    fingerprint.combine(replica.votedForSlotsOf.value)
    for content in (replica.log.allEntries + replica.slots.entries).map(\.content) {
      fingerprint.combine(content.node.value << 32 | content.incarnation)
    }
    for column in 0..<nodeCount { fingerprint.combine(peerFingerprint(column, isExact: true)) }
    if grain == .singleMessages { combineMessaging(into: &fingerprint) }
    if node.isDiskSlow { combineExactWrites(into: &fingerprint) }
    return fingerprint
  }

  /// The state whatever the nodes are called. Within a term there is one candidate, so "the leader" and "whom it voted for" are no names.
  ///
  /// - Parameter isElecting: whether the term's candidate may still win. Once it may not, it is like a follower without a leader, and it does
  ///   not matter who else voted.
  func ownFingerprint(isElecting: Bool) -> Fingerprint {
    var fingerprint = Fingerprint(1)
    let log = replica.log
    fingerprint.combine(replica.term.value)
    let isFollower = replica.role == .follower || (replica.role == .candidate && !isElecting)
    fingerprint.combine(isFollower ? 0 : UInt64(replica.role.rawValue) + 1)
    fingerprint.combine(replica.vote == replica.id ? 1 : replica.vote == noNode || !isElecting ? 0 : 2)
    // Behind a closed gate a node has nothing to tell its leader.
    fingerprint.combine(replica.leader == noNode || !replica.isGateOpen ? 0 : 1)
    fingerprint.combine(replica.votedForSlotsOf == noNode ? 0 : 1)
    fingerprint.combine(log.committed)
    // Nothing asks for the fast frontier where the classic one is as far.
    fingerprint.combine(log.frontier)
    fingerprint.combine(log.applied)
    fingerprint.combine(log.firstIndex)
    fingerprint.combine(log.termOrZero(at: log.firstIndex - 1).value)
    fingerprint.combine((try? log.storage.snapshot())?.index ?? 0)
    for entry in log.allEntries { combine(entry, into: &fingerprint, term: entry.term) }
    fingerprint.combine(.max)
    let termsMatter = Self.slotTermsMatter(broken)
    for entry in replica.slots.entries { combine(entry, into: &fingerprint, term: termsMatter ? entry.term : 0) }
    for entry in replica.slots.formerEntries { combine(entry, into: &fingerprint, term: entry.term) }
    fingerprint.combine(.max)
    fingerprint.combine(replica.haltReason == nil ? 0 : 1)
    if let change {
      // Who comes or goes is no node like the others, and it matters who knows of it.
      fingerprint.combine(change.parts(nodeCount: nodeCount).first { $0.node == replica.id }.map { $0.kind == .add ? 1 : 2 } ?? 0)
      fingerprint.combine(UInt64(change.stage(of: replica, nodeCount: nodeCount).rawValue))
    }
    if let leadership = replica.leadership {
      fingerprint.combine(leadership.fast.noop > log.committed ? leadership.fast.noop : 0)
      fingerprint.combine(leadership.fast.barrier > log.committed ? leadership.fast.barrier : 0)
      fingerprint.combine(leadership.pendingConfIndex > log.applied ? 1 : 0)
      for tally in leadership.fast.possibleEntries.tallies { fingerprint.combine(tally.index) }
    }
    if node.isDiskSlow { combineDisk(into: &fingerprint) }
    if node.isApplicationSlow {
      fingerprint.combine(0xA991)
      fingerprint.combine(log.applying)
    }
    return fingerprint
  }

  func combine(_ entry: Entry, into fingerprint: inout Fingerprint, term: Term) {
    fingerprint.combine(term.value << 48 | entry.index << 40 | UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)))
  }

  /// What the node knows of the node in a column, if it leads; the term names the leader. A candidate whose own vote is not durable yet may
  /// have heard from others.
  func peerFingerprint(_ column: Int, isExact: Bool) -> Fingerprint {
    guard let leadership = replica.leadership else { return grantFingerprint(column) }
    let peer = NodeID(column + 1)
    var fingerprint = Fingerprint(2)
    fingerprint.combine(replica.term.value)
    // What is committed needs no more acknowledgements.
    fingerprint.combine(max(replica.tracker.progress[peer]?.match ?? 0, replica.log.committed))
    for tally in leadership.fast.possibleEntries.tallies {
      guard let content = tally.vote(of: peer) else { continue }
      fingerprint.combine(tally.index)
      fingerprint.combine(UInt64(Content.code(content, nodeCount: nodeCount, exchange: exchange)))
      if isExact { fingerprint.combine(content.node.value << 32 | content.incarnation) }
    }
    return fingerprint
  }

  /// The competing values that the node holds, or knows others to hold.
  private var values: ValuesHeld {
    var values = ValuesHeld()
    for entry in replica.log.allEntries + replica.slots.entries { values.note(code: Content.code(of: entry, nodeCount: nodeCount)) }
    if node.isDiskSlow { noteWaiting(&values) }
    for tally in replica.leadership?.fast.possibleEntries.tallies ?? [] {
      for column in 0..<nodeCount {
        if let content = tally.vote(of: NodeID(column + 1)) { values.note(code: Content.code(content, nodeCount: nodeCount)) }
      }
    }
    return values
  }

  private func bits(of half: MajorityConfig) -> UInt8 { half.voters.ids.reduce(0) { $0 | 1 << $1.value } }

  /// The state with what a search asks of it.
  func summary(log: LogID, durableLog: LogID) -> NodeSummary {
    let replica = replica
    let disk = node.raft.storage.hardState
    return NodeSummary(
      log: log, durableLog: durableLog, term: Int(replica.term.value), role: replica.role, isGateOpen: replica.isGateOpen,
      isHalted: replica.haltReason != nil, isDiskSlow: node.isDiskSlow, isWriting: !node.waitingWrites.isEmpty,
      isApplying: !node.waitingApplies.isEmpty, hasOwnVote: replica.campaignVote(of: replica.id) == true,
      hasDurableVote: disk.vote != nil, vote: replica.vote, firstIndex: Int(replica.log.firstIndex),
      lastIndex: Int(replica.log.lastIndex), commit: Int(replica.log.committed), fast: Int(replica.log.fast),
      slotBits: replica.slots.entries.reduce(0) { $0 | 1 << UInt32($1.index) }, values: values,
      snapshotIndex: Int((try? replica.log.storage.snapshot())?.index ?? 0), compactionIndexMax: Int(node.compactionIndexMax),
      incomingBits: bits(of: replica.tracker.config.voters.incoming), outgoingBits: bits(of: replica.tracker.config.voters.outgoing),
      stage: change?.stage(of: replica, nodeCount: nodeCount) ?? .after,
      durableTerm: Int32(disk.term.value))
  }
}
