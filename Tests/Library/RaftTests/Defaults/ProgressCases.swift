import Raft

/// Commits a change while only node 1 learns of that, and has a later write. Node 1 then restarts.
private func commitUnannounced(in net: Net, _ propose: () throws -> Void, reaching: @escaping (Message) -> Bool) throws {
  try propose()
  try net.step()
  net.propose(1, "later")
  net.passes = reaching
  try net.settle()
  var config = net.start.make(1)
  config.applied = net.appliedIndex[1]!
  net.nodes[1] = try RawNode(config: config, storage: net.nodes[1]!.storage)
  net.heal()
}

/// The leader of two nodes removes itself, and the survivor does not hear that this has committed.
func survivorOfTwo(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 2)
  try commitUnannounced(in: net, { try net.change([(.removeNode, 1)]) }, reaching: { $0.from != 1 })
  return try net.verdictOnProgress(at: [2])
}

/// Three voters replace three others, and only the old ones hear that the joint configuration has ended.
func allVotersReplaced(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3, extra: 3)
  try net.change((1...6).map { ($0 <= 3 ? .removeNode : .addNode, $0) }, .jointExplicit)
  try net.ticks(3)
  try commitUnannounced(in: net, { try net.change([]) }, reaching: { $0.to <= 3 })
  return try net.verdictOnProgress(at: [4, 5, 6])
}

/// The longest log belongs to a learner that does not know that its promotion has committed. The leader then dies.
func unknowingVoter(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 2, extra: 1)
  try net.change([(.addLearnerNode, 3)])
  try net.ticks(3)
  let commit = net.nodes[1]!.basicStatus.hardState.commit
  net.passes = { $0.to != 3 || $0.commit <= commit }
  try net.change([(.addNode, 3)])
  try net.step()
  net.propose(1, "later")
  net.passes = { $0.to == 3 ? $0.commit <= commit : $0.to == 1 }
  try net.settle()
  net.passes = { $0.to != 3 && $0.entries.isEmpty }
  try net.ticks(1)
  net.down = [1]
  net.heal()
  return try net.verdictOnProgress(at: [2, 3])
}

func leaderRemovesItself(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  try net.change([(.removeNode, 1)])
  return try net.settled().verdictOnProgress(at: [2, 3])
}

func leaderHearsNobody(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.passes = { $0.to != 1 }
  return try net.verdictOnProgress(at: [2, 3])
}

/// A follower does not hear of its removal, and keeps asking for votes.
func removedFollower(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  let term = net.term(1)
  net.isolate(3)
  try net.change([(.removeNode, 3)])
  try net.settled().heal()
  try net.ticks(300)
  return (net.term(1) == term, "the term has risen from \(term) to \(net.term(1))")
}

/// Node 3 lacks an entry, and times out twice as fast as node 2, which refuses it each time.
func hastyCandidate(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start.with("") { $0.preVote = false }, voters: 3)
  net.down = [3]
  net.propose(1, "a")
  try net.settle()
  net.down = [1]
  for _ in 0..<100 where net.leader != 2 {
    for _ in 0..<2 { net.nodes[3]!.tick() }
    try net.ticks(1)
  }
  return (net.leader == 2, "nobody leads in term \(net.term(2))")
}

/// The leader writes at every step, and node 3 is four steps away.
func distantFollower(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.propose(3, "warm-up")
  try net.ticks(3)
  net.delay = { $0.to == 3 || $0.from == 3 ? 4 : 1 }
  net.propose(3, "x")
  try net.ticks(6) {
    for _ in 0..<80 { net.propose(1, "busy") }
  }
  return (net.values(1).contains("x"), "the follower's write has not committed")
}

/// A distant follower writes 40 times beside a busy leader.
func emptyEntries(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.propose(3, "warm-up")
  try net.ticks(3)
  net.delay = { $0.to == 3 || $0.from == 3 ? 4 : 1 }
  for _ in 0..<40 { net.propose(3, "x") }
  try net.ticks(10) { net.propose(1, "busy") }
  let emptyCount = net.applied[1]!.count { $0.text.isEmpty }
  return (emptyCount <= 2, "the log has \(emptyCount) empty entries")
}

/// A follower's write is cut off, and its client gives up. Much later, the follower comes back.
func abandonedWrite(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.propose(3, "warm-up")
  try net.ticks(3)
  net.isolate(3)
  net.propose(3, "old")
  try net.ticks(100)
  net.propose(1, "new")
  try net.ticks(200)
  net.heal()
  try net.ticks(100)
  return (net.values(1).last == "new", "the log has \(net.values(1))")
}

extension Net {
  fileprivate func settled() throws -> Net {
    try settle()
    return self
  }
}
