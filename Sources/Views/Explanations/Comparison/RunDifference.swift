import Raft
import Runs
import Simulation
import TextFormats

/// How two runs differ at their cursors: where they part, and what has become of their nodes and requests.
///
/// A change also shifts the random delays of all later messages. So either side may have further endings, from other draws of those delays,
/// and something differs only if no two endings agree on it.
package struct RunDifference: Sendable {
  /// Names a request in both runs: the second proposal of a value in one is its second proposal in the other.
  package struct RequestKey: Hashable, Sendable {
    package let value: EntryValue
    package let isRead: Bool
    package var number: Int = 0
  }

  package struct Ending: Sendable {
    package let cluster: Cluster
    /// The position of each request in the cluster's history.
    package let positions: [RequestKey: Int]

    package func request(_ key: RequestKey) -> RequestRecord? { positions[key].map { cluster.requestHistory.records[$0] } }
  }

  package let old: Run
  package let new: Run
  /// The requests of the old run, and then those that only the new one has.
  package private(set) var keys: [RequestKey]
  /// Each begins with the ending that the user sees.
  package private(set) var oldEndings: [Ending]
  package private(set) var newEndings: [Ending] = []

  /// - Parameter newEvent: If the new run repeats the old one's actions, the event that repeats an old event. It pairs requests exactly.
  package init(from old: Run, to new: Run, newEvent: ((Int) -> Int?)? = nil) {
    self.old = old
    self.new = new
    keys = Self.keys(in: old.cluster)
    oldEndings = [Self.ending(old.cluster, keys: keys)]
    if let newEvent {
      addEnding(new.cluster, event: newEvent)
      return
    }
    let newKeys = Self.keys(in: new.cluster)
    newEndings = [Self.ending(new.cluster, keys: newKeys)]
    keys += newKeys.filter { oldEndings[0].positions[$0] == nil }
  }

  private static func keys(in cluster: Cluster) -> [RequestKey] {
    var counts: [RequestKey: Int] = [:]
    return cluster.requestHistory.records.map { request in
      var key = RequestKey(value: request.value, isRead: request.isRead)
      let number = counts[key, default: 0] + 1
      counts[key] = number
      key.number = number
      return key
    }
  }

  private static func ending(_ cluster: Cluster, keys: [RequestKey]) -> Ending {
    Ending(cluster: cluster, positions: Dictionary(keepingFirst: keys.indices.map { (keys[$0], $0) }))
  }

  /// The sides take turns, and the old one begins.
  package var awaitsOldEnding: Bool { !newEndings.isEmpty && oldEndings.count == newEndings.count }

  /// Adds the end of another repetition of the old run's actions.
  package mutating func addEnding(_ cluster: Cluster, event: (Int) -> Int?) {
    let records = cluster.requestHistory.records
    let positionsByEvent = Dictionary(keepingFirst: records.indices.map { (records[$0].event, $0) })
    var positions: [RequestKey: Int] = [:]
    for (key, request) in zip(keys, old.cluster.requestHistory.records) {
      positions[key] = event(request.event).flatMap { positionsByEvent[$0] }
    }
    let ending = Ending(cluster: cluster, positions: positions)
    if awaitsOldEnding { oldEndings.append(ending) } else { newEndings.append(ending) }
  }

  package func differs<Value: Equatable>(in value: (Ending) -> Value) -> Bool {
    let before = oldEndings.map(value)
    return !newEndings.contains { before.contains(value($0)) }
  }

  package var leadersDiffer: Bool { differs { $0.cluster.leader } }

  /// The last event up to which both runs have had the same settings and inputs.
  package var lastSharedEvent: Int {
    guard old.settings == new.settings else { return 0 }
    return (0..<old.cursor).first { old.input(of: $0 + 1) != new.input(of: $0 + 1) } ?? old.cursor
  }
}
