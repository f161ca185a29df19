import Foundation
import Raft
import RaftServer

/// What clients can ask a node for.
///
/// ```
/// curl -X PUT --data hello 127.0.0.1:7101/keys/greeting     curl 127.0.0.1:7101/keys/greeting     curl -X DELETE 127.0.0.1:7101/keys/greeting
/// curl 127.0.0.1:7101/keys                                  curl 127.0.0.1:7101/status            curl -X PUT 127.0.0.1:7101/leader/2
/// curl -X PUT --data 127.0.0.1:7004 127.0.0.1:7101/members/4                                      curl -X DELETE 127.0.0.1:7101/members/4
/// ```
struct ClientDoor {
  private struct Status: Encodable {
    var node: UInt64
    var role: String
    var leader: UInt64
    var term: UInt64
    var commitIndex: UInt64
    var appliedIndex: UInt64
    var voters: [UInt64]
    var learners: [UInt64]
    var addresses: [String: String]
  }

  let node: StoreNode

  func answer(_ request: HTTPListener.Request) async -> HTTPListener.Response {
    let words = request.path.split(separator: "/", maxSplits: 1).map { $0.removingPercentEncoding ?? String($0) }
    do {
      switch (request.method, words.first, words.dropFirst().first) {
      case ("GET", "keys", nil): return .init(status: 200, body: try await node.read { $0.snapshot } + Array("\n".utf8))
      case (let method, "keys", let key?): return try await answer(method, key: key, request.body)
      case ("GET", "status", nil): return .init(status: 200, body: KeyValueMachine.json(await status()) + Array("\n".utf8))
      case ("PUT", "leader", let id?): return try await transfer(to: id)
      case (let method, "members", let id?): return try await changeMembers(method, id, at: String(decoding: request.body, as: UTF8.self))
      case (_, "orders", nil): return .init(status: 403, text: "orders have a port of their own, which --allow-faults opens")
      default: return .init(status: 404, text: "there are /keys, /keys/KEY, /status, /leader/ID and /members/ID")
      }
    } catch { return .init(status: 503, text: "\(error)") }
  }

  private func answer(_ method: String, key: String, _ body: [UInt8]) async throws -> HTTPListener.Response {
    switch method {
    case "GET":
      guard let value = try await node.read({ $0.values[key] }) else {
        return .init(status: 404, text: "there is no value under \"\(key)\"")
      }
      return .init(text: value)
    case "PUT":
      guard let value = String(validating: body, as: UTF8.self) else { return .init(status: 400, text: "a value has to be UTF-8 text") }
      _ = try await node.propose(KeyValueCommand.put(key: key, value: value).bytes)
    case "DELETE": _ = try await node.propose(KeyValueCommand.delete(key: key).bytes)
    default: return .init(status: 405, text: "a key takes GET, PUT and DELETE")
    }
    return .init(text: "ok")
  }

  private func status() async -> Status {
    let (status, members, addresses) = (await node.status, await node.members, await node.addresses)
    return Status(
      node: status.id.value, role: Self.name(of: status.softState.role), leader: status.softState.leader?.value ?? 0,
      term: status.hardState.term.value,
      commitIndex: status.hardState.commit, appliedIndex: status.applied, voters: members.voters.map(\.value),
      learners: members.learners.map(\.value),
      addresses: Dictionary(uniqueKeysWithValues: addresses.map { ("\($0.key)", $0.value) }))
  }

  private static func name(of role: Role) -> String {
    switch role {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }

  private func transfer(to id: String) async throws -> HTTPListener.Response {
    guard let successor = NodeID(id) else { return .init(status: 400, text: "expected /leader/ID, found \"\(id)\" for the ID") }
    try await node.transferLeadership(to: successor)
    return .init(text: "ok")
  }

  private func changeMembers(_ method: String, _ id: String, at address: String) async throws -> HTTPListener.Response {
    guard let member = NodeID(id), member > 0 else { return .init(status: 400, text: "expected /members/ID, found \"\(id)\" for the ID") }
    switch method {
    case "PUT": try await node.changeMembership([.add(member, at: address)])
    case "DELETE": try await node.changeMembership([.remove(member)])
    default: return .init(status: 405, text: "a member takes PUT, with its address, and DELETE")
    }
    return .init(text: "ok")
  }
}
