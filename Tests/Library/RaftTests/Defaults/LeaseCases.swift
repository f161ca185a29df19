import Raft

private func isStale(_ net: Net, reader: Int, writer: Int) throws -> Bool {
  guard let write = net.applied[writer]?.last(where: { $0.text == "new" }) else { return false }
  net.reads[reader] = []
  net.nodes[reader]!.readIndex(context: Array("\(net.now)".utf8))
  try net.drain()
  return net.reads[reader]!.contains { $0.index < write.index }
}

/// The leader is cut off. A write completes at its successor, and then the old leader answers a read without it.
func staleLease(_ start: StartingPoint) throws -> Verdict {
  var (stale, runs) = (0, 0)
  for phase in 0..<20 {
    let net = try Net(start, voters: 3)
    try net.ticks(10 + phase)
    net.isolate(1)
    for _ in 0..<200 where net.leader == 1 || net.leader == nil { try net.ticks(1) }
    guard let successor = net.leader, successor != 1 else { continue }
    net.propose(successor, "new")
    try net.settle()
    runs += 1
    if try isStale(net, reader: 1, writer: successor) { stale += 1 }
  }
  return (stale == 0 && runs == 20, "\(stale) of \(runs) reads miss a completed write")
}

/// A planned transfer. The successor's messages to the old leader are slow; nothing is lost, and no clock ticks.
func staleLeaseAfterTransfer(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.delay = { $0.to == 1 ? 20 : 1 }
  net.nodes[1]!.transferLeader(to: 2)
  for _ in 0..<6 { try net.step() }
  net.propose(2, "new")
  for _ in 0..<4 { try net.step() }
  precondition(net.values(2) == ["new"], "the write did not complete")
  return try isStale(net, reader: 1, writer: 2) ? (false, "the old leader's read misses a completed write") : (true, "no stale read")
}
