import Raft
import Testing

/// Builds clusters without the fast track, like those in etcd/raft's unit tests. In the cluster that `led` returns, node 1 leads term 2 and
/// its no-op is at index 2.
enum Classic {
  static func led(_ count: Int, learners: Int = 0, configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try unled(count, learners: learners, configure: configure)
    try cluster[1].campaign()
    try cluster.settle()
    try #require(cluster[1].basicStatus.softState.role == .leader)
    return cluster
  }

  static func unled(_ count: Int, learners: Int = 0, configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    try TestCluster(count, learners: learners, fast: false) { config in
      config.electionTicks = 10
      configure(&config)
    }
  }
}

extension TestCluster {
  func role(_ id: NodeID) -> Role { self[id].basicStatus.softState.role }
  func leader(_ id: NodeID) -> NodeID { self[id].basicStatus.softState.leader ?? noNode }
  func term(_ id: NodeID) -> Term { self[id].basicStatus.hardState.term }
  func commit(_ id: NodeID) -> LogIndex { self[id].basicStatus.hardState.commit }

  /// The payloads that a node has applied, excluding no-ops and configuration changes.
  func payloads(_ id: NodeID) -> [[UInt8]] {
    applied[Int(id) - 1].filter { $0.kind == .normal && !$0.data.isEmpty }.map(\.data)
  }

  /// Processes all `Ready`s and returns the in-flight messages of one kind.
  mutating func outbox(_ kind: MessageKind) throws -> [Message] {
    try drain()
    return inFlight.filter { $0.kind == kind }
  }

  /// Steps a message into a node without delivering its responses.
  mutating func receive(_ kind: MessageKind, from: NodeID, to: NodeID, term: Term, set: (inout Message) -> Void = { _ in }) throws {
    var message = Message(kind: kind, to: to, from: from, term: term)
    set(&message)
    try self[to].step(message)
  }

  /// Partitions a node from all others, or heals the partition if `id` is nil.
  mutating func isolate(_ id: NodeID?) {
    isLost = { message in id.map { (message.from == $0 || message.to == $0) && message.from != message.to } ?? false }
  }
}
