import Raft
import RaftExplanation
import RaftSimulation

extension Cluster {
  /// Whether an uncommitted request can never be answered. A write is lost once no node or message has a copy that could still commit.
  func isLost(_ request: RequestRecord) -> Bool {
    guard case .write(let id) = request.subject else { return request.mishap != nil }
    func isCopy(_ entry: Entry) -> Bool { ApplicationCommand.request(in: entry.data) == id }
    func canCommit(_ entry: Entry) -> Bool { entry.index > commits.lastIndex && isCopy(entry) }
    if node(request.node)?.proposedEntries.reversed().contains(where: isCopy) == true { return false }
    // In classic Raft, every later leader's log has the last committed entry, and terms never decrease along a log.
    let termMin: Term = settings.fastPath ? 0 : commits.records.last?.entry.term ?? 0
    for node in nodes {
      if let entry = node.entry(at: request.index), canCommit(entry), entry.term >= termMin { return false }
    }
    let isInFlight = network.messages.reversed().contains { item in
      guard !item.isDroppedByLink else { return false }
      if item.message.kind == .propose { return item.message.entries.contains(where: isCopy) }
      return item.message.entries.contains { canCommit($0) && $0.term >= termMin }
    }
    if isInFlight { return false }
    return !nodes.contains { node in
      let stored = node.logEntries(from: commits.lastIndex + 1) + node.slotEntries
      return node.heldEntries.contains(where: isCopy) || stored.contains { canCommit($0) && $0.term >= termMin }
    }
  }
}
