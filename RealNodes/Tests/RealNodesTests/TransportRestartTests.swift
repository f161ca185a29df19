import Dispatch
import Raft
import RaftServer
import Testing

/// Makes a task wait for its turn as on a busy machine, for long enough that a peer reconnects meanwhile.
private final class BusyExecutor: TaskExecutor {
  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(500)) { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}

@Suite("Restarting a transport", .hangLimit) struct TransportRestartTests {
  @Test("A peer that reconnects during a slow stop reaches the next transport at that address") func reconnectionDuringStop() async throws {
    let port = PortBlock.take()
    defer { PortBlock.release(port) }
    let address = "127.0.0.1:\(port + 2)"
    let sender = try TCPTransport(node: 1, address: "127.0.0.1:\(port + 1)", logger: LogLines().logger)
    try await sender.start { _ in }

    for run in 1...2 {
      let receiver = try TCPTransport(node: 2, address: address, logger: LogLines().logger)
      let deliveries = Counter()
      try await receiver.start { event in
        if case .messages = event { deliveries.add() }
      }
      sender.setAddress(address, of: 2)
      try await eventually("transport \(run) gets a message") {
        sender.send([Message(kind: .heartbeat, to: 2, from: 1, term: 1)])
        return deliveries.value > 0
      }
      await withTaskExecutorPreference(BusyExecutor()) { await receiver.stop() }
      try await PortBlock.waitUntilClosed(port + 2)
    }
    await sender.stop()
  }
}
