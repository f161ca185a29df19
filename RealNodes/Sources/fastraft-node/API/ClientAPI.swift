import Raft
import RaftServer

/// The routes of the client port. `Documentation/Operating/RealNodes.md` lists them.
struct ClientAPI {
  typealias Response = HTTPListener.Response

  private struct SetAside: Encodable {
    var path: String
    var lastIndex: UInt64
    var lastTerm: UInt64
    var waitsFor: [UInt64]
    var lostState: [UInt64]
    var conflict: Bool
    var unconfirmed: Bool

    init(_ copy: SetAsideCopy) {
      path = copy.path
      lastIndex = copy.end.index
      lastTerm = copy.end.term.value
      waitsFor = copy.awaitedVoters.map(\.value)
      lostState = copy.votersWithLostState.sorted().map(\.value)
      conflict = copy.hasConflict
      unconfirmed = copy.isUnconfirmed
    }
  }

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
    var unstoredAddresses: [String: String]
    var storeVersion: UInt16
    var track: String
    var trackReason: String
    var asksForDirectCommits: Bool
    var directCommits: UInt64
    var setAside: [SetAside]
    var problem: String?
    let version: String = programVersion
  }

  let keys: KeysAPI
  let metrics: PrometheusMetrics

  private var node: StoreNode { keys.node }

  func respond(to request: HTTPListener.Request) async -> Response {
    do { return try await route(request) } catch { return HTTPError(error).response }
  }

  private func route(_ request: HTTPListener.Request) async throws -> Response {
    let segments: [[UInt8]] = try Self.segments(of: request.path)
    let name: String = String(decoding: segments.first ?? [], as: UTF8.self)
    let isRead: Bool = request.method == "GET" || request.method == "HEAD"
    if request.method == "PUT" && request.headers["content-range"] != nil {
      throw HTTPError(400, "a PUT replaces the whole value, so it cannot have a Content-Range")
    }
    switch (name, segments.dropFirst().first) {
    case ("keys", let key?): return try await keys.respond(to: request, key: key)
    case ("keys", nil) where request.path.hasSuffix("/"): throw HTTPError(400, "the key is empty; GET /keys lists the whole store")
    case ("leader", let id?):
      guard request.method == "PUT" else { return .methodNotAllowed("PUT") }
      try await node.transferLeadership(to: Self.node(id, in: name))
      return Response(text: "ok")
    case ("members", let id?): return try await changeMember(Self.node(id, in: name), request)
    case (_, nil) where ["keys", "status", "health", "metrics", "backup"].contains(name) && !isRead: return .methodNotAllowed("GET, HEAD")
    case ("keys", nil): return try await keys.list()
    case ("status", nil): return Response(json: JSON.encode(await status()))
    case ("health", nil):
      if let problem: String = await node.problem { return Response(status: 503, text: problem) }
      try await node.read { _ in }
      return Response(text: "ok")
    case ("metrics", nil): return await exposition()
    case ("backup", nil): return try await Response(status: 200, streaming: node.backupSource())
    case ("orders", nil): throw HTTPError(403, "fault commands have their own port; open it with --allow-faults")
    default:
      throw HTTPError(404, "unknown route; expected one of /keys, /keys/KEY, /status, /health, /metrics, /backup, /leader/ID, /members/ID")
    }
  }

  /// Splits a path into its first segment and the remainder. Both are percent-decoded.
  static func segments(of path: String) throws -> [[UInt8]] {
    // The HTTP parser replaces invalid UTF-8 with U+FFFD. Reject such paths, because different paths would otherwise name the same key.
    if path.unicodeScalars.contains("\u{FFFD}") { throw HTTPError(400, "a path must be percent-encoded UTF-8") }
    try requireNoQuery(in: path)
    return try Array(path.utf8).split(separator: UInt8(ascii: "/"), maxSplits: 1).map { segment in
      // A stray percent sign, as in `50%`, is taken literally, for compatibility with earlier releases.
      let bytes: [UInt8] = PercentEncoding.decode(segment) ?? Array(segment)
      if String(validating: bytes, as: UTF8.self) == nil { throw HTTPError(400, "a path must be percent-encoded UTF-8") }
      return bytes
    }
  }

  /// No route has parameters. Ignoring one, such as another store's `?cas=0`, would do what the client has not asked for.
  private static func requireNoQuery(in path: String) throws {
    let query: Substring.UTF8View = path.utf8.drop { $0 != UInt8(ascii: "?") }
    if query.isEmpty { return }
    let name: String = String(decoding: query.dropFirst().prefix { !"=&".utf8.contains($0) }, as: UTF8.self)
    throw HTTPError(400, "unknown parameter \(String(reflecting: name)); no route takes a query string, and a ? in a key is written %3F")
  }

  private static func node(_ segment: [UInt8], in route: String) throws -> NodeID {
    guard let id: NodeID = NodeID(String(decoding: segment, as: UTF8.self)), id > 0, !id.isLocalThread else {
      throw HTTPError(400, "expected /\(route)/ID, found \(String(reflecting: String(decoding: segment, as: UTF8.self))) for the ID")
    }
    return id
  }

  private func changeMember(_ id: NodeID, _ request: HTTPListener.Request) async throws -> Response {
    let step: MembershipStep
    switch request.method {
    case "PUT": step = .add(id, at: String(decoding: request.body, as: UTF8.self))
    case "DELETE":
      // The read brings this node's copy of the membership up to date.
      try await node.read { _ in }
      let members: ConfState = await node.members
      if !(members.voters + members.learners + members.votersOutgoing).contains(id) { throw HTTPError(404, "node \(id) is not a member") }
      step = .remove(id)
    default: return .methodNotAllowed("PUT, DELETE")
    }
    do { try await node.changeMembership([step]) } catch ServerError.notRunning {
      // The outcome is unknown, because the node may have stopped after it had submitted the change.
      throw HTTPError(503, "\(ServerError.notRunning)", outcome: "unknown")
    }
    return Response(text: "ok")
  }

  private func status() async -> Status {
    let (status, members, track): (BasicStatus, ConfState, TrackChoice) = (await node.status, await node.members, await node.track)
    return Status(
      node: status.id.value, role: Self.name(of: status.softState.role), leader: status.softState.leader?.value ?? 0,
      term: status.hardState.term.value, commitIndex: status.hardState.commit, appliedIndex: status.applied,
      voters: members.voters.map(\.value), learners: members.learners.map(\.value),
      addresses: Self.keyedByText(await node.addresses), unstoredAddresses: Self.keyedByText(await node.unstoredAddresses),
      storeVersion: await node.readLocally { $0.version }, track: track.isFast ? "fast" : "classic", trackReason: track.reason,
      asksForDirectCommits: track.isDirect, directCommits: await node.directCommitCount,
      setAside: await node.setAsideCopies.map { SetAside($0) }, problem: await node.problem)
  }

  private static func keyedByText(_ addresses: [NodeID: String]) -> [String: String] {
    Dictionary(uniqueKeysWithValues: addresses.map { ("\($0.key)", $0.value) })
  }

  private func exposition() async -> Response {
    let status: BasicStatus = await node.status
    let gauges: [String: Int] = [
      "raft_is_leader": status.softState.role == .leader ? 1 : 0, "raft_has_leader": status.softState.leader != nil ? 1 : 0,
      "raft_store_size_bytes": await node.readLocally { $0.byteCount }, "raft_store_quota_bytes": keys.quota.byteCountMax,
      "raft_unstored_addresses": await node.unstoredAddresses.count, "raft_has_problem": await node.problem != nil ? 1 : 0,
    ]
    for (name, value) in gauges { metrics.makeMeter(label: name, dimensions: [("node", "\(status.id)")]).set(Int64(value)) }
    let droppedCount: Int = BackgroundOutput.standardError.droppedLineCount
    metrics.setCounter(label: "raft_log_lines_dropped_total", dimensions: [("node", "\(status.id)")], to: droppedCount)
    return Response(text: metrics.exposition).with("content-type", "text/plain; version=0.0.4; charset=utf-8")
  }

  private static func name(of role: Role) -> String {
    switch role {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
