import Foundation
import RaftRecording
import RaftServer
import Testing

@Suite("The port for observers", .serialized) struct ObservationPortTests {
  private func port(of address: String) -> Int { address.split(separator: ":").last.flatMap { Int($0) } ?? 0 }

  @Test("rejects other protocols and excess observers while the node keeps running", .hangLimit) func hostile() async throws {
    let servers = try ServerProcesses(.node)
    do {
      for node in 1...3 { try await servers.start(node) }
      _ = try await servers.retryUntilOK(1, "keys/first", put: "value")
      let port = port(of: servers.observersAddress(of: 1))
      let flood = String(repeating: "x", count: 100_000)
      for words in ["GET / HTTP/1.1\r\n\r\n", "fastraft observe 2\n", "\u{0}\u{0}\u{0}\u{13}fastraft 1", flood] {
        let peer = try #require(HostilePeer(port: port))
        peer.send(Array(words.utf8))
        #expect(peer.closingReason()?.contains("expected an observer") == true, "\(words.prefix(20))")
        peer.hangUp()
      }
      // Reach the limit of eight observers with connections that never read, and then connect a ninth.
      let greeting = Array("fastraft observe 1\n".utf8)
      let idlers = try (1...8).map { _ in try #require(HostilePeer(port: port)) }
      for idler in idlers { idler.send(greeting) }
      try await Task.sleep(for: .milliseconds(200))
      let late = try #require(HostilePeer(port: port))
      late.send(greeting)
      #expect(late.closingReason()?.contains("8 observers are already connected") == true)
      let value = String(repeating: "v", count: 100_000)
      for number in 1...20 { _ = try await servers.retryUntilOK(1, "keys/\(number)", put: value) }
      for idler in idlers { idler.hangUp() }
      late.hangUp()
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }

  @Test("requires certificates to listen on a non-loopback address") func unprotected() {
    #expect(throws: ServerError.unprotectedAddress("0.0.0.0:7201")) {
      try ObservationPort(address: "0.0.0.0:7201", recorder: FlightRecorder())
    }
  }
}
