import Raft
import RaftServer

/// Lets a bare transport play a node. It presents the given credentials, and accepts everyone.
struct FixedVerifier: PeerVerifier {
  /// The credentials of a new node on the fast track.
  static let current = "1:1:1:1:0:0:0:0:0:0:7:2:0:0:0"

  let credentials: String

  func credentials(for peer: NodeID) -> String { credentials }
  func check(_ credentials: String?, of peer: NodeID) {}
  func accept(_ credentials: String, of peer: NodeID) {}

  func listen(as node: NodeID, at address: String) async throws -> TCPTransport {
    let transport = try TCPTransport(node: node, address: address, logger: LogLines().logger)
    transport.setVerifier(self)
    try await transport.start { _ in }
    return transport
  }
}
