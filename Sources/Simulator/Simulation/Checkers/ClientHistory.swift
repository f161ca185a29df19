import HistoryChecker
import Raft

/// The history of reads and writes as observed by clients. It records when each operation was invoked, and when the node that the client
/// sent it to responded. If a write is rejected or that node crashes, the write's outcome remains unknown.
package struct ClientHistory: Sendable {
  /// The operations, in invocation order. Reads are added only once they are answered.
  package private(set) var operations = PagedArray<ClientOperation>()

  /// The pending writes, with their positions in `operations`.
  var waiting: [(request: RequestID, position: Int)] = []

  /// The keys for which a violation has already been reported. Later reads of these keys are not checked.
  private var brokenKeys: [String] = []

  private var latestWrites = LatestWrites()

  package init() {}

  /// Records the invocation of a write.
  mutating func begin(_ request: RequestID, key: String, value: String, event: Int) {
    waiting.append((request, operations.count))
    latestWrites.begin(key: key, value: value)
    operations.append(ClientOperation(key: key, action: .write(value), invoked: event, answered: nil))
  }

  /// Marks a write as complete. Called when the node that the client is attached to applies the write.
  package mutating func end(_ request: RequestID, event: Int) {
    guard let place = waiting.firstIndex(where: { $0.request == request }) else { return }
    let position: Int = waiting.remove(at: place).position
    operations[position].answered = event
    latestWrites.end(key: operations[position].key, event: event)
  }

  /// Abandons the pending writes of a crashed node's client, leaving their outcome unknown.
  mutating func lose(clientsAt node: NodeID) {
    waiting.removeAll { $0.request.client == node }
  }

  /// Records a completed read. Returns a description of the violation if the history is no longer linearizable.
  mutating func note(_ answer: ReadAnswer) -> String? {
    let read = ClientOperation(
      key: answer.request.key, action: .read(answer.value), invoked: answer.request.event, answered: answer.event)
    // Keep invocation order, which is usually close to a valid linearization and so speeds up the search.
    let place = operations.lastIndex { $0.invoked <= read.invoked }.map { $0 + 1 } ?? 0
    let later = Array(operations[place...])
    operations.truncate(to: place)
    operations.append(contentsOf: [read] + later)
    for position in waiting.indices where waiting[position].position >= place { waiting[position].position += 1 }
    if brokenKeys.contains(read.key) { return nil }
    if latestWrites.explains(readOf: read.key, value: answer.value, invoked: read.invoked) { return nil }
    let sameKey = operations.filter { $0.key == read.key }
    guard Linearizability.verdict(of: sameKey) == .violated else { return nil }
    brokenKeys.append(read.key)
    let found = answer.value.map { "‘\($0)’" } ?? "no value"
    let who = "\(nodeName(answer.request.node)) returns \(found) for a read of ‘\(read.key)’"
    let last = sameKey.filter { $0.action.isWrite && ($0.answered ?? .max) < read.invoked }.max { ($0.answered ?? 0) < ($1.answered ?? 0) }
    guard let last, case .write(let value) = last.action else { return "\(who), which no order of the operations explains" }
    return "\(who), although the write of ‘\(value)’ had completed before the read began"
  }
}

extension Linearizability {
  static let name = "linearizable"
  static let rule = "R15, R16"
  static let property = "Reads and writes appear to happen in a single order that respects real time, so no read is stale."
}
