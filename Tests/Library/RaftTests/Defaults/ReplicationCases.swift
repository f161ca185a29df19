import Raft

extension Net {
  /// Returns a copy of node 1's disk with ten writes that never committed. The other nodes have gone on without them.
  fileprivate func copyWithLostWrites() throws -> MemoryStorage {
    isolate(1)
    for number in 1...10 { propose(1, "lost \(number)") }
    try ticks(40)
    let copy = nodes[1]!.storage
    heal()
    propose(leader!, "x")
    try ticks(5)
    return copy
  }
}

/// Node 1 starts on an old copy of its disk, and an append tells it the term before any heartbeat does.
func appendBeforeHeartbeat(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  try net.restart(1, on: net.copyWithLostWrites())
  net.propose(net.leader!, "y")
  try net.settle()
  try net.ticks(20)
  return (net.agrees && net.nodes[1]!.haltReason != nil, "node 1 has applied \(net.values(1))")
}

/// Node 1 halts on an old copy of its disk, and a supervisor starts it again.
func restartAfterHalt(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  try net.restart(1, on: net.copyWithLostWrites())
  try net.ticks(2)
  guard net.nodes[1]!.haltReason != nil else { return (false, "the case is broken: node 1 did not halt") }
  let survivor = net.leader == 2 ? 3 : 2
  net.down = [net.leader!]
  try net.restart(1, on: net.nodes[1]!.storage)
  // It could not apply the membership changes among them.
  var copy = net.nodes[1]!
  guard copy.ready().committedEntries.isEmpty else { return (false, "node 1 delivers entries") }
  try net.ticks(60)
  return (net.role(survivor) != .leader, "node 1 has elected node \(survivor)")
}

/// The application has reported a transfer that arrived and one that failed, and the next one takes a hundred election timeouts.
func slowTransfer(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.isolate(3)
  net.propose(1, "x")
  try net.ticks(2)
  net.wantsSnapshot = [1]
  try net.ticks(2)
  net.passes = { $0.kind != .snapshot }
  try net.ticks(1)
  net.nodes[1]!.reportSnapshot(2, succeeded: true)
  net.reportsSnapshots = false
  var copies: [Message] = []
  net.onSend = { if $0.kind == .snapshot { copies.append($0) } }
  try net.ticks(1000)
  try net.nodes[3]!.step(copies[0])
  net.nodes[1]!.reportSnapshot(3, succeeded: true)
  net.propose(1, "y")
  try net.ticks(3)
  return (copies.count == 1 && net.values(3) == ["y"], "the leader has sent \(copies.count) copies")
}

/// Node 1 wins five elections, but no append gets through. Its clients write all the time.
func termsWithoutAcknowledgements(_ start: StartingPoint) throws -> Verdict {
  let limit = 1000
  let net = try Net(start.with("") { $0.uncommittedEntriesSizeMax = UInt64(limit) }, voters: 3)
  net.passes = { message in message.kind == .vote || message.kind == .preVote ? message.from == 1 : message.from != 1 }
  var terms: Set<UInt64> = []
  for _ in 0..<1000 where terms.count < 5 {
    try net.ticks(1)
    guard net.role(1) == .leader else { continue }
    terms.insert(net.term(1))
    for _ in 0..<20 { net.propose(1, String(repeating: "x", count: 100)) }
  }
  let storage = net.nodes[1]!.storage
  let entries = try storage.entries(from: storage.hardState.commit + 1, to: storage.lastIndex() + 1, sizeInBytesMax: .max)
  let size = entries.map(\.data.count).reduce(0, +)
  return (terms.count == 5 && size <= limit, "after \(terms.count) terms, \(size) bytes are uncommitted")
}
