import Raft
import Synchronization

/// An error after which `LocalCluster` restarts the server.
struct SimulatedCrash: Error {}

/// Runs servers in one process. It stands in for the machines, their timers and the network.
final class LocalCluster: Sendable {
  private struct Host {
    let server: Server
    let inbox: AsyncStream<[UInt8]>.Continuation
  }

  private let options: ServerOptions
  private let tickInterval: Duration = .milliseconds(10)
  private let hosts = Mutex<[NodeID: Host]>([:])
  private let tasks = Mutex<[NodeID: Task<Void, Never>]>([:])
  private let failure = Mutex<(any Error)?>(nil)

  init(options: ServerOptions) { self.options = options }

  func start(_ id: NodeID) {
    let task = Task {
      while !Task.isCancelled {
        do { try await run(id) } catch is SimulatedCrash { continue } catch { return failure.withLock { $0 = error } }
      }
    }
    tasks.withLock { $0[id] = task }
  }

  func stop(_ id: NodeID) async {
    let task = tasks.withLock { $0.removeValue(forKey: id) }
    task?.cancel()
    await task?.value
  }

  /// Makes a request at one server. Repeats it if the server is restarting or the leader cannot accept it yet.
  func at<Answer: Sendable>(_ id: NodeID, _ request: @Sendable (Server) async throws -> Answer) async throws -> Answer {
    while true {
      if let error = failure.withLock({ $0 }) { throw error }
      if let server = hosts.withLock({ $0[id]?.server }) {
        do { return try await request(server) } catch RaftError.stopped, RaftError.proposalDropped {}
      }
      try await Task.sleep(for: tickInterval)
    }
  }

  private func run(_ id: NodeID) async throws {
    let server = try Server(id: id, options: options) { bytes, peer in self.send(bytes, to: peer) }
    let (messages, inbox) = AsyncStream<[UInt8]>.makeStream()
    hosts.withLock { $0[id] = Host(server: server, inbox: inbox) }
    defer { hosts.withLock { $0[id] = nil } }
    try await serve(server, messages: messages)
  }

  /// A server needs three tasks: for its clock, for incoming messages and for its `Ready` loop.
  private func serve(_ server: Server, messages: AsyncStream<[UInt8]>) async throws {
    try await withThrowingTaskGroup { group in
      group.addTask {
        for await bytes in messages { await server.receive(bytes) }
      }
      group.addTask { [tickInterval] in
        while true {
          try await Task.sleep(for: tickInterval)
          await server.node.tick()
        }
      }
      defer { group.cancelAll() }
      try await server.run()
    }
  }

  private func send(_ bytes: [UInt8], to peer: NodeID) -> Bool {
    guard let inbox = hosts.withLock({ $0[peer]?.inbox }) else { return false }
    if !options.loses() { inbox.yield(bytes) }
    return true
  }
}
