import Platform
import RaftServer

/// Relays a node's recording to the parent process, so that `fastraft attach` needs no TLS library.
struct ObserverRelay {
  var address: String
  var security: (any ConnectionSecurity)?

  /// Copies the recording to standard output until the node or the parent process disconnects. If the connection fails before any data has
  /// arrived, the error message is written to standard output instead.
  func run() async throws {
    var hasBegun = false
    do {
      try await ObservationPort.observe(address, security: security) { bytes in
        hasBegun = true
        if !SystemFile.write(bytes, to: STDOUT_FILENO) { throw NodeError.system("standard output") }
      }
    } catch {
      if !hasBegun { _ = SystemFile.write("refused: \(error)\n", to: STDOUT_FILENO) }
    }
  }
}
