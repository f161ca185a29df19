import Raft
import RaftServer

/// The routes under `/keys`.
struct KeysAPI {
  typealias Response = HTTPListener.Response

  private static let idempotencyKeyByteCountMax: Int = 255
  /// How long a write waits for the writes in flight, if they decide whether it fits in the quota.
  private static let quotaTimeout: Duration = .seconds(5)
  /// The size above which a value is sent from the store's own memory, instead of from a copy for each reader.
  private static let copiedByteCountMax: Int = 1 << 20
  /// Ends the entity tag of a value's exact bytes. A strong tag must differ from that of the text, which has an added newline.
  private static let bytesTagSuffix: String = "-bytes"

  let node: StoreNode
  let quota: Quota

  func list() async throws -> Response {
    let json: ByteSource = try await node.read { $0.json }
    let line: ByteSource = ByteSource { sink in
      try json.write(to: sink)
      try sink([UInt8(ascii: "\n")])
    }
    return try await Response(status: 200, streaming: line).with("content-type", "application/json")
  }

  func respond(to request: HTTPListener.Request, key: [UInt8]) async throws -> Response {
    var command: KeyValueCommand = KeyValueCommand(key: key)
    let isRead: Bool = request.method == "GET" || request.method == "HEAD"
    let asBytes: Bool = isRead && request.headers["accept"].map(AcceptHeader.init)?.prefersBytes == true
    let anySuffix: [String] = ["", Self.bytesTagSuffix]
    // A cache asks whether it has the representation that it would get now. Any other condition is about the value.
    let cachedSuffixes: [String] = isRead ? [asBytes ? Self.bytesTagSuffix : ""] : anySuffix
    command.ifMatch = try request.headers["if-match"].map { try Self.revisions(in: $0, suffixes: anySuffix, allowingWeak: false) }
    command.ifNoneMatch = try request.headers["if-none-match"].map {
      try Self.revisions(in: $0, suffixes: cachedSuffixes, allowingWeak: true)
    }
    switch request.method {
    case "GET", "HEAD": return try await read(command, asBytes: asBytes)
    case "PUT":
      guard String(validating: request.body, as: UTF8.self) != nil else { throw HTTPError(400, "a value must be UTF-8 text") }
      command.value = request.body[...]
    case "DELETE": break
    default: return .methodNotAllowed("GET, HEAD, PUT, DELETE")
    }
    if let id: String = request.headers["idempotency-key"] {
      guard (1...Self.idempotencyKeyByteCountMax).contains(id.utf8.count), id.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) else {
        throw HTTPError(400, "expected 1 to \(Self.idempotencyKeyByteCountMax) ASCII characters in Idempotency-Key")
      }
      command.idempotencyKey = Array(id.utf8)
    }
    return try await write(command)
  }

  /// Reads a value. As text, it ends with an added newline.
  private func read(_ query: KeyValueCommand, asBytes: Bool) async throws -> Response {
    guard let (value, revision) = try await node.read({ $0.lookUp(query.key) }) else {
      return Response(status: 404, text: "there is no value under \"\(String(decoding: query.key, as: UTF8.self))\"")
    }
    // State machine version 0 has no revisions, so fall back to revision 0, which matches only `*`.
    if query.ifMatch?.contains(revision ?? 0) == false { throw HTTPError(412, "the ETag does not match") }
    let isCached: Bool = query.ifNoneMatch?.contains(revision ?? 0) == true
    let response: Response = try await isCached ? Response(status: 304, body: []) : Self.response(with: value, asBytes: asBytes)
    let tag: String? = revision.map { "\"\($0)\(asBytes ? Self.bytesTagSuffix : "")\"" }
    let type: String = asBytes ? "application/octet-stream" : "text/plain; charset=utf-8"
    return response.with("content-type", type).with("etag", tag).with("vary", "Accept")
  }

  private static func response(with value: ArraySlice<UInt8>, asBytes: Bool) async throws -> Response {
    let ending: ArraySlice<UInt8> = asBytes ? [] : [UInt8(ascii: "\n")]
    if value.count <= copiedByteCountMax { return Response(status: 200, body: Array(value) + ending) }
    let source: ByteSource = ByteSource { sink in
      try sink(value)
      try sink(ending)
    }
    return try await Response(status: 200, streaming: source)
  }

  func write(_ command: KeyValueCommand) async throws -> Response {
    switch try await submit(command, encoded: command.bytes, to: node) {
    case .applied(let revision):
      // The client has sent the value's exact bytes, so it gets their tag.
      let tag: String? = revision.map { "\"\($0)\(Self.bytesTagSuffix)\"" }
      return Response(text: "ok").with("etag", command.value == nil ? nil : tag)
    case .conditionFailed: throw HTTPError(412, "the precondition failed")
    case .idempotencyKeyReused: throw HTTPError(422, "this Idempotency-Key was used for a different request")
    case .undecodable: throw HTTPError(500, "the state machine could not decode the command")
    }
  }

  /// Validates and proposes a command. This function is isolated to the node's actor, so the two operations share a single actor hop.
  private func submit(_ command: KeyValueCommand, encoded: [UInt8], to node: isolated StoreNode) async throws -> WriteResult {
    if node.readLocally({ $0.version == 0 }) { try await requireSupport(for: command) }
    let growth: Int = try await reserveRoom(for: command, on: node)
    do {
      let result: WriteResult = try await node.propose(encoded)
      quota.release(growth, isOutcomeKnown: true)
      return result
    } catch {
      quota.release(growth, isOutcomeKnown: HTTPError(error).outcome == "not-applied")
      throw error
    }
  }

  /// Reserves room in the quota, and returns how much. A write is refused only if it does not fit after a linearizable read, since this
  /// node's copy of the store may be stale.
  private func reserveRoom(for command: KeyValueCommand, on node: isolated StoreNode) async throws -> Int {
    var deadline: ContinuousClock.Instant?
    while true {
      let growth: Int = node.readLocally { $0.growth(by: command) }
      if growth == 0 { return 0 }
      let size: Int = node.readLocally { $0.byteCount }
      if size + quota.reservedByteCount + growth <= quota.byteCountMax {
        quota.reserve(growth)
        return growth
      }
      if let deadline {
        if size + growth > quota.byteCountMax {
          throw HTTPError(507, "the store has reached its quota of \(quota.byteCountMax) bytes; delete keys or raise --quota-bytes")
        }
        guard .now < deadline, (try? await Task.sleep(for: .milliseconds(10))) != nil else {
          throw HTTPError(503, "the writes in flight may fill the quota; try again")
        }
      }
      deadline = deadline ?? .now + Self.quotaTimeout
      try await quota.catchUp { try await node.read { _ in } }
    }
  }

  /// Throws if the state machine is still at version 0 and would misinterpret the command. Before throwing, waits up to one second, because
  /// a new cluster may be about to upgrade its state machine.
  private func requireSupport(for command: KeyValueCommand) async throws {
    let isPlainKey: Bool = command.key.allSatisfy { $0 < 0x80 }
    // For an ASCII key, a local read is enough even if it is stale. Any other key needs a linearizable read, because state machine version
    // 0 could confuse that key with a Unicode-equivalent key that was just written.
    if await node.readLocally({ $0.version > 0 || (isPlainKey && $0.supports(command)) }) { return }
    for _ in 0..<20 {
      if try await node.read({ $0.supports(command) }) { return }
      try await Task.sleep(for: .milliseconds(50))
    }
    let outdated: [String] = await node.memberVersions.filter { $0.value == 0 }.keys.sorted().map { "node \($0)" }
    throw HTTPError(
      409,
      "this key, value or header needs store version 1, which begins once every member has connected"
        + (outdated.isEmpty ? "" : "; waiting for \(outdated.joined(separator: ", "))"))
  }

  /// Parses `*` or a list of entity tags. A tag matches nothing unless it is a revision followed by one of `suffixes`.
  private static func revisions(in header: String, suffixes: [String], allowingWeak: Bool) throws -> KeyValueCommand.Revisions {
    if header == "*" { return .any }
    var revisions: [UInt64] = []
    var rest: ArraySlice<UInt8> = Array(header.utf8).drop { ", \t".utf8.contains($0) }
    repeat {
      let isWeak: Bool = rest.starts(with: "W/".utf8)
      rest = rest.dropFirst(isWeak ? 2 : 0)
      guard rest.popFirst() == UInt8(ascii: "\""), let end: Int = rest.firstIndex(of: UInt8(ascii: "\"")) else {
        throw HTTPError(400, "expected * or quoted ETags in If-Match and If-None-Match")
      }
      let tag: String = String(decoding: rest[..<end], as: UTF8.self)
      let revision: UInt64 = UInt64(tag.prefix { $0.isNumber }) ?? 0
      let isIssued: Bool = revision > 0 && suffixes.contains { tag == "\(revision)\($0)" }
      if isIssued && (allowingWeak || !isWeak) { revisions.append(revision) }
      rest = rest[(end + 1)...].drop { ", \t".utf8.contains($0) }
    } while !rest.isEmpty
    return .oneOf(revisions)
  }
}
