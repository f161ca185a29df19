import Foundation
import Raft
import RaftCoding

/// A client's request. A client has one request at a time, and numbers them from 1.
struct Increment: Codable {
  var counter: String
  var client: String
  var number: Int
}

/// The replicated state.
struct Counters: Codable {
  private(set) var values: [String: Int] = [:]
  /// Each client's latest request. A retried request can commit twice, but must count once.
  private var latestRequests: [String: Int] = [:]

  mutating func apply(_ request: Increment) {
    guard request.number > latestRequests[request.client, default: 0] else { return }
    latestRequests[request.client] = request.number
    values[request.counter, default: 0] += 1
  }
}

/// The replicated state, with the index of the last entry that it includes. Always save and restore the two together.
struct StateMachine {
  var counters = Counters()
  var appliedIndex: LogIndex = 0

  /// Replaces the state with a snapshot's, unless that would take it back.
  mutating func restore(_ snapshot: Snapshot) throws {
    guard snapshot.index > appliedIndex else { return }
    counters = try JSONDecoder().decode(Counters.self, from: Data(snapshot.data))
    appliedIndex = snapshot.index
  }

  func snapshotData() throws -> [UInt8] { Array(try JSONEncoder().encode(counters)) }

  /// Makes the state durable. With a database, this would be one transaction.
  func save(to file: URL) throws {
    let state = Snapshot(data: try snapshotData(), index: appliedIndex)
    try Data(state.encoded()).write(to: file, options: .atomic)
  }

  mutating func load(from file: URL) throws {
    guard FileManager.default.fileExists(atPath: file.path) else { return }
    try restore(Snapshot(decoding: Array(Data(contentsOf: file))))
  }
}
