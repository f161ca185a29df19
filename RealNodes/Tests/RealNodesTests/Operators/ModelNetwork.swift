import Raft

@testable import RaftServer

/// Connects model nodes as the transport does, and replicates their logs in atomic steps.
final class ModelNetwork {
  struct Violation: Error, Equatable {
    enum Kind { case twoHistories, stopped, stalled, lostWrite, diverged, falseAlarm }

    let kind: Kind
    let detail: String
  }

  /// A follower that lacks more entries than this needs a snapshot.
  static let trailingEntryCount = 3

  let fixes: Set<IdentityFix>
  private(set) var nodes: [ModelNode] = []
  /// The history in which a node has been rolled back, so that its logs may conflict.
  var forkedHistory: Int?
  /// Two addresses that cannot reach each other.
  var cut: Set<String> = []
  private var historyCount = 0

  init(fixes: Set<IdentityFix>) { self.fixes = fixes }

  var running: [ModelNode] { nodes.filter(\.isRunning) }

  /// Who answers a call of `caller`. Every port has two spellings.
  func node(at address: String, calledBy caller: ModelNode? = nil) -> ModelNode? {
    let port = address.drop { $0 != ":" }
    let listeners = nodes.filter { ($0.isRunning || $0.owesAdmission) && $0.listening.hasSuffix(port) }
    let image = caller?.isImage == true ? listeners.first(where: \.isImage) : nil
    return image ?? listeners.first { !$0.isImage }
  }

  func newHistory() -> Int {
    historyCount += 1
    return historyCount
  }

  /// Starts a process. Without a directory, it runs `--init` first.
  func start(_ id: NodeID, at listening: String, members: [NodeID: String], directory: ModelDirectory? = nil, hasMoved: Bool = false)
    -> ModelNode
  {
    let directory = directory ?? .initialized(at: listening, members: members)
    let node = ModelNode(id, listening: listening, members: members, directory: directory, hasMoved: hasMoved, fixes: fixes)
    nodes = running + [node]
    return node
  }

  /// Runs until a round changes nothing, twice in a row. A probe takes effect only in the round after it.
  func settle() throws {
    var quietCount = 0
    while quietCount < 2 {
      let before = summary
      for node in running { dialAll(from: node) }
      for node in nodes { node.owesAdmission = false }
      for node in running { for peer in followers(of: node) { node.hearAnswer(of: peer) } }
      for node in running { node.hearsLeader = false }
      for node in running.sorted(by: { $0.isLeader && !$1.isLeader }) { try lead(node) }
      quietCount = summary == before ? quietCount + 1 : 0
    }
    for node in running where fixes.contains(.copiesGetOwnFiles) { node.directory.replaceFiles() }
  }

  private var summary: [[Int]] {
    running.map { [$0.directory.log.count, Int($0.directory.term.value), $0.callers.count, $0.hearsLeader ? 1 : 0] }
  }

  func dialAll(from caller: ModelNode) {
    caller.callers = caller.callers.filter { $0.value.node.isRunning }
    for peer in Set(caller.directory.addresses.keys).union(caller.callers.keys).sorted() where peer != caller.id {
      let addresses = [caller.directory.addresses[peer], caller.members[peer], caller.callers[peer]?.acceptedAddress]
      let targets = Set(addresses.compactMap(\.self)).sorted()
      if targets.contains(where: { node(at: $0, calledBy: caller)?.callers[caller.id]?.node === caller }) { continue }
      for address in targets where caller.isRunning { dial(peer, at: address, from: caller) }
    }
  }

  /// Exchanges the first two frames. Returns the node that answered, if each side has accepted the other's.
  private func greet(_ peer: NodeID, at address: String, from caller: ModelNode) -> ModelNode? {
    guard let callee = node(at: address, calledBy: caller), callee.id == peer, cut != [caller.listening, callee.listening] else {
      return nil
    }
    let verdict = callee.judge(caller.handshake(to: peer))
    switch verdict {
    case .accept: break
    case .refuseDirectory: _ = caller.judge(callee.handshake(to: caller.id), called: address)
    case .refuse(let reply), .stopForGood(_, let reply): caller.hear(reply, from: peer)
    }
    guard verdict == .accept, !isDuplicate(caller, at: callee) else { return nil }
    if caller.judge(callee.handshake(to: caller.id), called: address) == .accept { return callee }
    // A node calls back as soon as it is called.
    if caller.owesAdmission { dialAll(from: callee) }
    return nil
  }

  private func isDuplicate(_ caller: ModelNode, at callee: ModelNode) -> Bool {
    guard let connected = callee.callers[caller.id]?.node, connected.isRunning else { return false }
    return caller.listening != connected.listening && caller.listening != callee.directory.addresses[caller.id]
  }

  private func dial(_ peer: NodeID, at address: String, from caller: ModelNode) {
    let hello = caller.handshake(to: peer)
    guard let callee = greet(peer, at: address, from: caller) else { return }
    accept(callee.handshake(to: caller.id), at: caller)
    let check = callee.addressCheck(of: caller.id)
    if check.acceptedAddress(of: hello) == nil {
      for address in check.candidates(for: hello) where callee.isRunning { _ = greet(caller.id, at: address, from: callee) }
    }
    guard let accepted = callee.addressCheck(of: caller.id).acceptedAddress(of: hello), callee.judge(hello) == .accept else { return }
    accept(hello, at: callee)
    callee.callers[caller.id] = ModelNode.Caller(node: caller, acceptedAddress: accepted)
  }

  private func accept(_ peer: Handshake, at node: ModelNode) {
    let former = node.joinedOrigin
    node.accept(peer)
    guard node.joinedOrigin != former, fixes.contains(.adoptersReconnect) else { return }
    node.callers = [:]
    for other in running where other.callers[node.id]?.node === node { other.callers[node.id] = nil }
  }

  /// The members that `leader` is connected to in both directions.
  func followers(of leader: ModelNode) -> [ModelNode] {
    let peers = leader.directory.addresses.keys.sorted().compactMap { leader.callers[$0]?.node }
    return peers.filter { $0.isRunning && $0.callers[leader.id]?.node === leader }
  }

  private func lead(_ node: ModelNode) throws {
    let mayLead = node.directory.voters.contains(node.id) && !node.hearsLeader && node.mayCampaign
    let supporters = try followers(of: node).filter { follower in
      guard mayLead, node.directory.voters.contains(follower.id) else { return false }
      return try node.isLeader ? !follower.hearsLeader : watchingAlarms(of: follower, meeting: node) { try follower.grantsVote(to: node) }
    }
    guard mayLead, 1 + supporters.count > node.directory.voters.count / 2 else {
      node.isLeader = false
      return
    }
    if !node.isLeader { takeOffice(node) }
    try replicate(from: node)
    for learner in followers(of: node) where node.isLeader && !node.directory.voters.contains(learner.id) {
      if let address = node.directory.addresses[learner.id] { try commit(.voter(learner.id, address), at: node) }
    }
  }

  /// Throws if `body` makes `node` keep a copy for good, although one of the two logs continues the other.
  private func watchingAlarms<Value>(of node: ModelNode, meeting peer: ModelNode, _ body: () throws -> Value) throws -> Value {
    var alarmCount: Int { node.directory.setAside.copies.values.count { $0.hasConflict || $0.isUnconfirmed } }
    let (formerCount, formerEntries) = (alarmCount, node.directory.entries)
    let value = try body()
    if alarmCount > formerCount && zip(formerEntries, peer.directory.entries).allSatisfy(==) {
      throw Violation(kind: .falseAlarm, detail: "node \(node.id) reports a loss, but agrees with node \(peer.id)")
    }
    return value
  }

  private func takeOffice(_ node: ModelNode) {
    node.isLeader = true
    node.directory.term = followers(of: node).reduce(node.directory.term) { max($0, $1.directory.term) } + 1
    node.directory.append(.noOp)
    node.directory.history = node.directory.history ?? newHistory()
    if node.directory.generation == 0 { node.directory.append(.generation(UInt64(newHistory()))) }
    if node.directory.origin == nil && fixes.contains(.origins) { node.directory.append(.origin(Origin(isLate: false))) }
  }

  func commit(_ entry: ModelDirectory.Entry, at leader: ModelNode) throws {
    leader.apply(entry)
    try replicate(from: leader)
  }

  private func replicate(from leader: ModelNode) throws {
    leader.hearsLeader = true
    leader.hasTakenPart = true
    for follower in followers(of: leader) {
      let conflicts = !leader.directory.entries.starts(with: follower.directory.entries)
      let history = follower.directory.history ?? leader.directory.history
      if history != leader.directory.history || (conflicts && history != forkedHistory) {
        let detail = "node \(follower.id) at \(follower.listening) follows \(leader.listening)"
        throw Violation(kind: history == leader.directory.history ? .lostWrite : .twoHistories, detail: detail)
      }
      follower.isLeader = false
      let isBehind = follower.directory.end != leader.directory.end
      if follower.directory.term <= leader.directory.term && (conflicts || isBehind) {
        try watchingAlarms(of: follower, meeting: leader) { try follower.catchUp(with: leader) }
      }
      if follower.directory.term > leader.directory.term { leader.isLeader = false }
      guard leader.isLeader else { return }
      if conflicts && !follower.directory.entries.starts(with: leader.directory.entries) {
        throw Violation(kind: .diverged, detail: "node \(follower.id) follows node \(leader.id) with another log")
      }
      follower.directory.commit(through: leader.directory.commit)
      follower.directory.founders = leader.directory.founders
      follower.directory.history = history
      follower.directory.term = leader.directory.term
      follower.hearsLeader = true
      follower.hasTakenPart = true
      follower.observe(leader)
      leader.observe(follower)
    }
  }
}
