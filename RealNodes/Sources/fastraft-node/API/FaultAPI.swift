import Raft
import RaftRecording
import RaftServer

/// The loopback port for fault commands, which `--allow-faults` opens.
///
/// ```
/// curl -H "Authorization: Bearer $(cat fastraft-data/token)" --data 'cut 1-2' 127.0.0.1:7300/orders
/// ```
///
/// The response lists the nodes that this port controls. The parts of a command that concern other nodes are ignored.
struct FaultAPI {
  var address: String
  var token: AuthToken

  func listener(for nodes: [NodeID], execute: @escaping @Sendable (FaultCommand) async throws -> Void) -> HTTPListener {
    HTTPListener(address: address) { request in
      guard token.matches(request.authorization) else { return .init(status: 403, text: "missing or wrong token") }
      guard request.path == "/orders" else { return .init(status: 404, text: "unknown route; expected /orders") }
      guard ["GET", "POST"].contains(request.method) else { return .init(status: 405, text: "send fault commands with POST") }
      if request.method == "POST" {
        let lines: [Substring] = String(decoding: request.body, as: UTF8.self).split(whereSeparator: \.isNewline)
        guard lines.count == 1, let order = FaultCommand(String(lines[0])) else {
          return .init(status: 400, text: "expected \(FaultCommand.usage)")
        }
        if !order.nodes.isEmpty && !order.nodes.contains(where: nodes.contains) {
          return .init(status: 421, text: "node \(order.nodes[0]) is not controlled from this port")
        }
        do { try await execute(order) } catch { return .init(status: 409, text: "\(error)") }
      }
      return .init(text: "ok " + nodes.map(\.description).joined(separator: " "))
    }
  }
}
