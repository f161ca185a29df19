import Raft
import Simulation

/// An injected fault that the user can undo.
enum Fault: Hashable, Sendable {
  case down(NodeID)
  case armedCrash(NodeID)
  case stalledDisk(NodeID)
  case pausedApplication(NodeID)
  case cut(Link)
  case blocked(Link, MessageKind)
  case lossy(Link, percent: Int)
  case held(MessageNumber, Link)
  case slow(Link, microseconds: UInt64, usual: UInt64)
  case delayed(MessageNumber, Link, microseconds: UInt64)
  case clock(NodeID, percent: Int)

  /// The same fault in the other direction of its link, for those that usually come in pairs.
  var reversed: Fault? {
    switch self {
    case .cut(let link): .cut(link.reversed)
    case .slow(let link, let microseconds, let usual): .slow(link.reversed, microseconds: microseconds, usual: usual)
    default: nil
    }
  }

  /// The inputs that undo the fault.
  var fix: [Input] {
    switch self {
    case .down(let node): [.restart(node)]
    case .armedCrash(let node): [.crash(node, .now), .restart(node)]
    case .stalledDisk(let node): [.stallDisk(node, false)]
    case .pausedApplication(let node): [.holdApplication(node, false)]
    case .cut(let link): [.reconnect([link])]
    case .blocked(let link, let kind): [.unblock([link], kind)]
    case .lossy(let link, _): [.loseMessages([link], percent: 0)]
    case .held(let number, _): [.release(number)]
    case .slow(let link, _, let usual): [.setLatency([link], microseconds: usual)]
    case .delayed(let number, _, _): [.deliver(number)]
    case .clock(let node, _): [.setClock(node, percent: 100)]
    }
  }

  /// Returns the node under which this fault is listed in a "why not" answer. A link fault is listed under the sender if the receiver is
  /// the leader, and otherwise under the receiver.
  func node(leader: NodeID?) -> NodeID {
    switch self {
    case .down(let node), .armedCrash(let node), .stalledDisk(let node), .pausedApplication(let node), .clock(let node, _): node
    case .cut(let link), .blocked(let link, _), .lossy(let link, _), .held(_, let link), .slow(let link, _, _), .delayed(_, let link, _):
      link.to == leader ? link.from : link.to
    }
  }
}

extension Cluster {
  /// Every active fault.
  var faults: [Fault] {
    let ids: [NodeID] = nodes.map { $0.id }
    let links: [Link] = ids.flatMap { from in ids.map { Link(from: from, to: $0) } }
    return ids.flatMap(faults(of:)) + links.flatMap { faults(on: $0, MessageKind.allCases) }
      + network.messages.filter { $0.isHeld }.map { .held($0.number, $0.link) }
  }

  /// The slow links, delayed messages and drifting clocks. They are not among ``faults``, because delivering by hand gets around them.
  var unusualTimings: [Fault] {
    var timings: [Fault] = nodes.filter { $0.clockPercent != 100 }.map { .clock($0.id, percent: $0.clockPercent) }
    // The cluster's own latency is the usual one, unless a message takes a whole tick.
    let tick = settings.tickMicroseconds
    let usual = settings.latencyMicroseconds < tick ? settings.latencyMicroseconds : tick / 10
    for from in nodes {
      for link in nodes.map({ Link(from: from.id, to: $0.id) }) where link.to != link.from && latency(on: link) > usual {
        timings.append(.slow(link, microseconds: latency(on: link), usual: usual))
      }
    }
    for item in network.messages where item.dueAt > time + latency(on: item.link) + settings.jitterMicroseconds + tick {
      if network.status(of: item) == .inFlight { timings.append(.delayed(item.number, item.link, microseconds: item.dueAt - time)) }
    }
    return timings
  }

  var hasLinkFaults: Bool { network.isImpaired || !network.cutLinks.isEmpty || !network.blocked.isEmpty }

  func latency(on link: Link) -> UInt64 { network.ownLatencyMicroseconds(on: link) ?? settings.latencyMicroseconds }

  func faults(of id: NodeID) -> [Fault] {
    guard let node = node(id), !node.isUnknown else { return [] }
    var faults: [Fault] = []
    if !node.isAlive { faults.append(.down(id)) }
    if node.crashPoint != nil { faults.append(.armedCrash(id)) }
    if node.isDiskStalled { faults.append(.stalledDisk(id)) }
    if node.isApplicationHeld { faults.append(.pausedApplication(id)) }
    return faults
  }

  /// The faults that affect these kinds of message on a link.
  func faults(on link: Link, _ kinds: [MessageKind]) -> [Fault] {
    let percent: Int = network.lossPercent(on: link)
    let blocked: [Fault] = network.blocked.filter { $0.link == link && kinds.contains($0.kind) }.map { .blocked(link, $0.kind) }
    return (network.isCut(link) ? [.cut(link)] : []) + blocked + (percent > 0 ? [.lossy(link, percent: percent)] : [])
  }

  /// The faults that keep a message from arriving.
  func faults(stopping item: InFlightMessage) -> [Fault] {
    faults(on: item.link, [item.message.kind]) + faults(of: item.message.to).filter { $0 == .down(item.message.to) }
  }
}
