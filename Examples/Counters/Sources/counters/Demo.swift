import Foundation
import Raft

/// Counts on three nodes, restarts one, adds a fourth and reads from all of them. A second run continues from the first one's files.
@main enum Demo {
  static func main() async throws {
    let directory = CommandLine.arguments.dropFirst().first ?? "data"
    let cluster = LocalCluster(options: ServerOptions(directory: URL(filePath: directory)))
    let nodes: [NodeID] = [1, 2, 3, 4]
    for id in nodes { cluster.start(id) }
    let client = UUID().uuidString
    for number in 1...30 {
      if number == 10 { await cluster.stop(3) }
      try await cluster.at(2) { try await $0.increment(Increment(counter: "visits", client: client, number: number)) }
    }
    cluster.start(3)
    try await cluster.at(1) { try await $0.setVoter(4, true) }
    for id in nodes {
      let state = try await cluster.at(id) { try await $0.read() }
      print("node \(id): \(state.counters.values["visits", default: 0]) visits")
    }
    for id in nodes { await cluster.stop(id) }
    print("To see what happened, run: fastraft open \(directory)/recordings")
  }
}
