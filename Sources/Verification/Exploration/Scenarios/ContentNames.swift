import Raft
import Runs
import Simulation

/// Maps a scenario's content IDs to the names x, y and z, which the search uses for the values that compete for an index. At each index,
/// the names are assigned in ascending order of content ID, so that the scenario and the search break ties in the same way.
struct ContentNames {
  private var indexes: [ContentID: Int] = [:]
  private var contents: [[ContentID]] = []

  /// Replays a run from the start and records every value that reaches a voter.
  init(_ run: Run) {
    var replay = run
    replay.seek(to: 0)
    while !replay.isAtHead {
      if case .deliver(let number)? = replay.input(of: replay.cursor + 1), let item = replay.cluster.network.message(number) {
        if item.message.kind == .fastProposal { note(item.message.entries) }
      }
      replay.stepForward()
      for id in 1...NodeID(replay.settings.nodeCount) {
        guard let replica = replay.cluster.node(id)?.raft?.replica else { continue }
        note(replica.slots.entries)
        note(replica.log.allEntries)
      }
    }
    for index in contents.indices { contents[index].sort() }
  }

  private mutating func note(_ entries: [Entry]) {
    for entry in entries where !Self.isNoop(entry) && indexes[entry.content] == nil {
      indexes[entry.content] = Int(entry.index)
      while contents.count <= Int(entry.index) { contents.append([]) }
      contents[Int(entry.index)].append(entry.content)
    }
  }

  static func isNoop(_ entry: Entry) -> Bool { entry.kind == .normal && entry.data.isEmpty }

  /// Returns the position of the entry's value among the values proposed at the entry's index (0 for x, 1 for y, 2 for z). Returns nil if
  /// the value was first proposed at another index.
  func value(of entry: Entry) -> Int? {
    guard indexes[entry.content] == Int(entry.index) else { return nil }
    return contents[Int(entry.index)].firstIndex(of: entry.content)
  }
}
