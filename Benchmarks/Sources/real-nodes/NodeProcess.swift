import Foundation
import Raft
import RaftRecording

/// The event loop of a process that runs one node and its clients.
struct NodeProcess {
  private static let tick = Duration.milliseconds(10)
  private static let warmUp = Duration.seconds(1)

  private var node: RawNode<LogFile>
  private var links: [NodeID: Link]
  private var clients: Clients
  private let start = ContinuousClock.now

  init(_ task: NodeTask) throws {
    var config = Config(id: task.id)
    config.enableFastPath = task.isFast
    config.seed = task.id.value
    let members = ConfState(voters: ([task.id] + task.sockets.keys).sorted())
    let storage = try LogFile(at: "\(task.directory)/\(task.id).log", snapshot: Snapshot(confState: members, index: 1, term: 1))
    node = try RawNode(config: config, storage: storage)
    if task.isRecorded { node.record(to: FlightRecorder(directory: task.directory)) }
    links = task.sockets.mapValues { Link(socket: $0) }
    clients = Clients(count: task.clientCount, at: task.id, warmUpEnd: start + Self.warmUp)
  }

  /// The number of values committed by this node's clients.
  var committedCount: Int { clients.committedCount }

  /// Runs the warm-up, and then measures for `duration`.
  ///
  /// - Returns: The latency of each value committed after the warm-up, in microseconds.
  mutating func run(for duration: Duration) throws -> [UInt32] {
    let end = start + Self.warmUp + duration
    var nextTick = start + Self.tick
    // Make node 1 the leader, so that each trial knows which nodes are followers.
    if node.basicStatus.id == 1 { try node.campaign() }
    while ContinuousClock.now < end {
      try carryOut()
      wait(until: nextTick)
      let now = ContinuousClock.now
      if now >= nextTick {
        node.tick()
        clients.retry(now: now)
        nextTick = max(nextTick + Self.tick, now)
      }
      for id in links.keys.sorted() {
        for message in try links[id]?.receive() ?? [] { try? node.step(message) }
      }
      clients.propose(at: &node, now: now)
    }
    return clients.waits
  }

  /// Blocks until a message arrives, a blocked socket becomes writable, or the deadline passes.
  private func wait(until next: ContinuousClock.Instant) {
    var descriptors = links.values.map { link in
      pollfd(fd: link.socket, events: Int16(POLLIN) | (link.isBlocked ? Int16(POLLOUT) : 0), revents: 0)
    }
    let milliseconds = (next - .now) / .milliseconds(1)
    poll(&descriptors, nfds_t(descriptors.count), Int32(max(milliseconds.rounded(.up), 0)))
  }

  private mutating func carryOut() throws {
    while node.hasReady() {
      let ready = node.ready()
      if !ready.storageWrite.isEmpty { try node.storage.write(ready.storageWrite, mustSync: ready.mustSync) }
      for message in ready.messages { links[message.to]?.send(message) }
      clients.take(ready)
      node.advance()
    }
    for id in links.keys { links[id]?.flush() }
  }
}
