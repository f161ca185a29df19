import Raft

@testable import RaftServer

/// The fixes that a test can switch off, to show that it would notice their absence.
enum IdentityFix: CaseIterable {
  case strangersStopNobody, onlyVotersStop, directoriesStay, callersAnswer, origins, joinersCommit, adoptersReconnect, adoptersWait
  case foundersWait, foundersMayRepeatInit, dataIsSetAside, copiesAwaitEveryVoter, admissionsKeepCopies, stoppedNodesAnswer
  case everyLeaderGetsCopy, copiesGetOwnFiles, conflictsAreNoticed, snapshotsAreCompared
}

/// A node's directory. Every entry of its log has been committed, although the node may not know that of its last writes.
struct ModelDirectory {
  enum Entry: Hashable {
    case noOp
    case founder(NodeID, String)
    case learner(NodeID, String)
    case voter(NodeID, String)
    case removal(NodeID)
    case origin(Origin)
    case generation(UInt64)
    case write(Int)
  }

  var identity = StorageIdentity()
  var founders = ""
  /// Which founding, restore or copy the log descends from. Only the test knows this.
  var history: Int?
  var term: Term = 1
  /// The whole log, including the part that the node has compacted.
  private(set) var log: [Entry] = []
  /// The same as Raft sees it.
  private(set) var entries: [Raft.Entry] = []
  private(set) var commit: LogIndex = 0
  private(set) var setAside = SetAsideLedger()
  /// The logs that were set aside, by their numbers in the ledger.
  private(set) var copies: [Int: [Entry]] = [:]
  /// The copies that have hard links to the log.
  private var sharingCopies: Set<Int> = []
  private(set) var addresses: [NodeID: String] = [:]
  private(set) var voters: Set<NodeID> = []
  private(set) var origin: Origin?
  private(set) var generation: UInt64?

  /// The directory that `--init` makes.
  static func initialized(at address: String, members: [NodeID: String]) -> ModelDirectory {
    var directory = ModelDirectory()
    directory.identity.remember(address: address)
    if !members.isEmpty { directory.founders = ClusterInfo.founders(members) }
    for (member, address) in members.sorted(by: { $0.key < $1.key }) { directory.append(.founder(member, address)) }
    return directory
  }

  /// The directory that `--restore` makes.
  static func restored(from backup: ModelDirectory, members: [NodeID: String]) -> ModelDirectory {
    var directory = ModelDirectory()
    directory.founders = ClusterInfo.founders(members, salt: Array("\(backup.log.count)".utf8))
    for (id, address) in members.sorted(by: { $0.key < $1.key }) { directory.append(.founder(id, address)) }
    directory.append(.generation(0))
    return directory
  }

  var end: EntryPosition { position(at: LogIndex(entries.count)) }
  var watermark: Watermark { Watermark(term: term.value, index: end.index) }
  var compactedIndex: LogIndex { min(LogIndex(max(entries.count - ModelNetwork.trailingEntryCount, 0)), commit) }

  func position(at index: LogIndex) -> EntryPosition { index == 0 ? EntryPosition(term: 0, index: 0) : entries[Int(index) - 1].position }

  /// What the node has left of its log after compaction.
  var storage: MemoryStorage {
    get throws {
      let snapshot = Snapshot(index: compactedIndex, term: position(at: compactedIndex).term)
      var storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: term, commit: commit))
      try storage.append(Array(entries[Int(compactedIndex)...]))
      return storage
    }
  }

  var terms: TermHistory { entries.prefix(Int(commit)).reduce(into: TermHistory()) { $0.add($1) } }

  var storageID: UInt64 { identity.credentials(for: 1).sender.storageID }

  func holds(_ entry: Entry) -> Bool { log.contains(entry) || copies.values.contains { $0.contains(entry) } }

  mutating func record(_ event: SetAsideLedger.Event) {
    setAside.handle(event, end: end) { "\($0)" }
    sharingCopies = Set(setAside.copies.keys.filter { copies[$0] == nil || sharingCopies.contains($0) })
    copies = Dictionary(uniqueKeysWithValues: setAside.copies.keys.map { ($0, copies[$0] ?? log) })
  }

  /// A snapshot replaces the node's files.
  mutating func replaceFiles() { sharingCopies = [] }

  /// Empties the log's file under a running node, which writes a new one from memory.
  mutating func damageLog() {
    for number in sharingCopies { copies[number] = [] }
    replaceFiles()
  }

  /// A process knows only what was saved.
  mutating func reload() {
    identity = (try? StorageIdentity(decoding: identity.encoded)) ?? StorageIdentity()
    setAside.copies = setAside.copies.mapValues { SetAsideCopy(path: $0.path, note: $0.note) }
  }

  /// A follower learns of a commit after the client does, and does not sync its commit index.
  mutating func forgetLastCommit() { if case .write? = log.last { commit = end.index - 1 } }

  mutating func commit(through index: LogIndex) { commit = max(commit, min(index, end.index)) }

  mutating func truncate(to index: LogIndex) {
    let kept = zip(log, entries).prefix(Int(index))
    (log, entries, addresses, voters, commit) = ([], [], [:], [], 0)
    for (entry, stored) in kept { append(entry, term: stored.term) }
  }

  /// Appends and commits an entry, by default in the node's own term.
  mutating func append(_ entry: Entry, term: Term? = nil) {
    log.append(entry)
    commit = LogIndex(log.count)
    let data = entry == .noOp ? [] : RequestID(session: UInt64(truncatingIfNeeded: entry.hashValue), number: 0).bytes
    entries.append(Raft.Entry(term: term ?? self.term, index: commit, data: data))
    switch entry {
    case .founder(let id, let address), .voter(let id, let address):
      addresses[id] = address
      voters.insert(id)
    case .learner(let id, let address): addresses[id] = address
    case .removal(let id):
      addresses[id] = nil
      voters.remove(id)
    case .origin(let chosen): origin = chosen
    case .generation(let chosen): generation = chosen
    case .write, .noOp: break
    }
  }
}

/// A process that makes its handshakes with the real identity code, without sockets.
final class ModelNode {
  struct Caller {
    let node: ModelNode
    let acceptedAddress: String
  }

  let id: NodeID
  let listening: String
  let members: [NodeID: String]
  /// Whether the process runs from a disk image on another machine. It can call out, but only other images find it at its address.
  var isImage = false
  var directory: ModelDirectory
  var callers: [NodeID: Caller] = [:]
  var isLeader = false
  var hearsLeader = false
  var isRunning = true
  /// Whether the process has voted or acknowledged anything.
  var hasTakenPart = false
  /// Whether the process has stopped for lost state, but still answers calls.
  var owesAdmission = false
  var answeredFounders: Set<NodeID> = []
  private(set) var stopVerdict: IdentityCheck.Verdict?
  let fixes: Set<IdentityFix>
  private var joinedCluster = ClusterID(name: "test", founders: "")
  private(set) var joinedOrigin: Origin?
  private var evidence: [NodeID: AddressEvidence] = [:]
  private var hasMetPeer = false

  init(_ id: NodeID, listening: String, members: [NodeID: String], directory: ModelDirectory, hasMoved: Bool, fixes: Set<IdentityFix>) {
    self.id = id
    self.listening = listening
    self.members = members
    self.directory = directory
    self.fixes = fixes
    let check = StartAddressCheck(id: id, identity: directory.identity, loggedAddress: directory.addresses[id], foundingAddress: nil)
    isRunning = hasMoved || check.allows(listening) || !fixes.contains(.directoriesStay)
    guard isRunning else { return }
    self.directory.reload()
    self.directory.identity.remember(address: listening)
    self.directory.identity.beginRun(at: directory.watermark, stateMachineVersion: 0)
  }

  var mayCampaign: Bool {
    if directory.history != nil { return true }
    if joinedOrigin != nil && fixes.contains(.adoptersWait) { return false }
    return directory.voters.subtracting([id]).isSubset(of: answeredFounders) || !fixes.contains(.foundersWait)
  }

  private var cluster: ClusterID {
    var info = ClusterInfo(founders: directory.founders)
    info.generation = directory.generation
    var cluster = joinedCluster
    cluster.learn(founders: info.id)
    return cluster
  }

  private var isFounding: Bool { directory.history == nil && !directory.log.isEmpty }

  private var identityCheck: IdentityCheck {
    let stoppers = fixes.contains(.onlyVotersStop) ? directory.voters : Set(directory.addresses.keys)
    return IdentityCheck(
      id: id, identity: directory.identity, generation: directory.generation, origin: directory.origin ?? joinedOrigin,
      otherVoters: stoppers.subtracting([id]), isUnused: directory.term <= 1, isProvisional: !hasTakenPart,
      isFounding: isFounding,
      hasForgottenCluster: directory.log.isEmpty && !directory.identity.peers.isEmpty && !hasMetPeer)
  }

  func addressCheck(of peer: NodeID) -> AddressCheck {
    AddressCheck(
      given: [directory.addresses[peer], members[peer]].compactMap(\.self), evidence: evidence[peer] ?? AddressEvidence(),
      appliedIndex: LogIndex(directory.log.count), isCatchingUp: directory.log.isEmpty, hearsLeader: hearsLeader,
      remembersPeer: directory.identity.peers[peer] != nil)
  }

  func handshake(to peer: NodeID) -> Handshake {
    var credentials = directory.identity.credentials(for: peer)
    if directory.generation ?? 0 > 0 { credentials.flags.insert(.hasGeneration) }
    if directory.log.last == .removal(id) { credentials.flags.insert(.removed) }
    if directory.log.isEmpty { credentials.flags.insert(.joining) }
    if isFounding && fixes.contains(.foundersMayRepeatInit) { credentials.flags.insert(.founding) }
    credentials.origin = directory.origin ?? joinedOrigin
    if let stored = directory.addresses[id] {
      credentials.addAddress(stored: stored, listening: listening, appliedIndex: LogIndex(directory.log.count))
    }
    return Handshake(cluster: cluster.text, from: id, to: peer, address: listening, credentials: credentials.text)
  }

  /// Judges a call, or the reply to a call to `called`, and stops if the verdict says so.
  func judge(_ peer: Handshake, called: String? = nil) -> IdentityCheck.Verdict {
    guard let credentials = peer.nodeCredentials else { return .refuse("malformed") }
    if cluster.mismatch(with: ClusterID(peer.cluster)) != nil { return .refuse("foreign") }
    let candidates = addressCheck(of: peer.from).candidates(for: peer)
    let answered = called ?? (fixes.contains(.callersAnswer) ? nil : peer.address)
    if let answered, candidates.contains(answered) {
      evidence[peer.from, default: AddressEvidence()].respondents[answered] = peer.runID
    }
    let isNamed = addressCheck(of: peer.from).names(peer) || !fixes.contains(.strangersStopNobody)
    let verdict = identityCheck.verdict(on: peer.from, credentials, isNamed: isNamed)
    if case .stopForGood(_, let reply) = verdict {
      stopVerdict = verdict
      isRunning = false
      if Admission.isMade(in: reply, by: id, to: peer.from) { owesAdmission = fixes.contains(.stoppedNodesAnswer) }
    }
    return verdict == .accept && !isRunning ? .refuse("stopped") : verdict
  }

  /// Hears why `peer` has refused this node's call.
  func hear(_ reply: String, from peer: NodeID) {
    guard Admission.isMade(in: reply, by: peer, to: id), directory.voters.contains(peer), directory.history != nil else { return }
    let isRecorded = fixes.isSuperset(of: [.dataIsSetAside, .admissionsKeepCopies])
    if isRecorded { directory.record(.admission(peer)) }
  }

  func hearAnswer(of peer: ModelNode) {
    answeredFounders.insert(peer.id)
    if directory.setAside.awaitedVoters.contains(peer.id) { directory.record(.answer(peer.id, copies: Array(directory.copies.keys))) }
  }

  /// Remembers how far the log of `peer` has got, as its messages show.
  func observe(_ peer: ModelNode) {
    let watermark = peer.directory.watermark
    let response = Message(kind: .appendResponse, to: id, from: peer.id, term: Term(watermark.term), index: watermark.index)
    _ = directory.identity.observe(response)
  }

  func apply(_ entry: ModelDirectory.Entry, term: Term? = nil) {
    directory.append(entry, term: term)
    if case .learner(let member, _) = entry { callers[member] = nil }
  }

  func accept(_ peer: Handshake) {
    guard let credentials = peer.nodeCredentials else { return }
    if directory.identity.objection(to: credentials.sender, of: peer.from) != nil {
      directory.identity.forget(peer.from)
      answeredFounders = []
    }
    directory.identity.remember(credentials.sender, of: peer.from, members: ConfState())
    hasMetPeer = true
    guard fixes.contains(.joinersCommit) else { return }
    joinedCluster.join(ClusterID(peer.cluster))
    if directory.history == nil && joinedOrigin == nil { joinedOrigin = credentials.origin }
  }
}
