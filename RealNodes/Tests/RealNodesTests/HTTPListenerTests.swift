import RaftServer
import Testing

@Suite("The door for clients", .timeLimit(.minutes(2))) struct HTTPListenerTests {
  @Test("closes while clients arrive whom nobody has served yet") func closing() async throws {
    let first = PortBlock.take()
    for port in first + 1...first + 100 {
      let door = Task { try await HTTPListener(address: "127.0.0.1:\(port)") { _ in .init(text: "") }.run() }
      var clients: [HostilePeer] = []
      while clients.count < 20 {
        if let client = HostilePeer(port: port) { clients.append(client) } else { try await Task.sleep(for: .milliseconds(1)) }
      }
      door.cancel()
      try await door.value
      for client in clients { client.hangUp() }
    }
  }
}
