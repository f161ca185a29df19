import Raft

/// An application on the public API, written as the manual of release 0.11 says. Its state machine is the list of applied payloads.
final class PondMember {
  var node: RawNode<MemoryStorage>
  var lines: [String] = []
  var applied: LogIndex = 0
  var members = ConfState()
  var reads: [ReadState] = []
  var isUp = true
  /// What the application does with a committed membership change.
  var answer: (inout RawNode<MemoryStorage>, AnyConfChange) -> ConfState? = { try? $0.applyConfChange($1) }
  let log = Lines()

  init(_ config: Config, _ storage: MemoryStorage) throws {
    node = try RawNode(config: config, storage: storage, logger: log)
    if !storage.snapshot().isEmpty { restore(storage.snapshot()) }
  }

  var data: [UInt8] { Array(lines.joined(separator: " ").utf8) }
  var leads: Bool { isUp && node.basicStatus.softState.role == .leader }
  var voters: [NodeID] { node.status.config.voters.voters.ids }

  func restore(_ snapshot: Snapshot) {
    guard snapshot.index > applied else { return }
    lines = String(decoding: snapshot.data, as: UTF8.self).split(separator: " ").map(String.init)
    applied = snapshot.index
    members = snapshot.confState
  }

  func propose(_ text: String) throws { try node.propose(Array(text.utf8)) }

  func change(_ kind: ConfChangeKind, _ id: NodeID) throws { try node.proposeConfChange(.v1(ConfChange(kind: kind, node: id))) }

  func compact() throws {
    try node.storage.createSnapshot(at: applied, confState: members, data: data)
    try node.storage.compact(to: applied)
  }

  func apply(_ entries: [Entry]) throws {
    for entry in entries where entry.index > applied {
      applied = entry.index
      if let change = try entry.confChange() {
        members = answer(&node, change) ?? members
      } else if !entry.data.isEmpty {
        lines.append(String(decoding: entry.data, as: UTF8.self))
      }
    }
  }
}

/// Three such applications, with a network that never reports a snapshot.
final class Pond {
  struct Unsettled: Error {}

  let fast: Bool
  let isAsync: Bool
  let peers = (1...3).map { Peer(id: $0) }
  var queue: [Message] = []
  /// Messages for which this is true go to `held`, and not to their receiver.
  var holds: (Message) -> Bool = { _ in false }
  var held: [Message] = []
  private var byID: [NodeID: PondMember] = [:]

  subscript(id: NodeID) -> PondMember { byID[id]! }
  var all: [PondMember] { byID.keys.sorted().map { self[$0] } }
  var leader: PondMember? { all.filter(\.leads).max { $0.node.basicStatus.hardState.term < $1.node.basicStatus.hardState.term } }

  /// Founds a cluster that node 1 leads.
  init(fast: Bool, isAsync: Bool = false, elects: Bool = true) throws {
    self.fast = fast
    self.isAsync = isAsync
    for peer in peers { try start(peer.id).node.bootstrap(peers: peers) }
    guard elects else { return }
    try settle()
    try self[1].node.campaign()
    try run(3)
  }

  func config(_ id: NodeID) -> Config {
    var config = Config(id: id)
    config.enableFastPath = fast
    config.asyncStorageWrites = isAsync
    return config
  }

  @discardableResult func start(_ id: NodeID, _ storage: MemoryStorage = MemoryStorage()) throws -> PondMember {
    byID[id] = try PondMember(config(id), storage)
    return self[id]
  }

  func isolate(_ id: NodeID) { holds = { $0.to == id || $0.from == id } }

  func heal() { holds = { _ in false } }

  func run(_ ticks: Int) throws {
    try settle()
    for _ in 0..<ticks {
      for member in all where member.isUp { member.node.tick() }
      try settle()
    }
  }

  func drain(_ member: PondMember) throws {
    while member.isUp && member.node.haltReason == nil && member.node.hasReady() {
      let ready = member.node.ready()
      member.reads += ready.readStates
      try member.node.storage.write(ready.storageWrite)
      if let snapshot = ready.snapshot { member.restore(snapshot) }
      try member.apply(ready.committedEntries)
      for message in ready.messages.flatMap({ $0.to.isLocalThread ? $0.responses : [$0] }) {
        if message.to == member.node.basicStatus.id { try? member.node.step(message) } else { queue.append(message) }
      }
      if !isAsync { member.node.advance() }
    }
  }

  /// Delivers messages until there are none, and throws if that never happens.
  func settle() throws {
    for _ in 0..<100 {
      for member in all { try drain(member) }
      if queue.isEmpty { return }
      let batch = queue
      queue = []
      for message in batch {
        if holds(message) || byID[message.to]?.isUp != true { held.append(message) } else { try? self[message.to].node.step(message) }
      }
    }
    throw Unsettled()
  }
}
