import Raft

/// Checks that each client request takes effect exactly once (rule L2). A classic proposal may commit more than once, so the state machine
/// must deduplicate requests.
struct ExactlyOnce: Checker {
  static let name = "exactly-once"
  static let rule = "L2"
  static let property = "A client request takes effect only once, and at the same index on every node."

  private var indexes = PagedDictionary<RequestID, LogIndex>()

  mutating func check(_ observation: Observation) -> String? {
    guard case .tookEffect(let node, let request, let index) = observation else { return nil }
    guard let before = indexes[request], before != index else {
      indexes[request] = index
      return nil
    }
    return "\(request) takes effect at index \(index) on \(nodeName(node)), but already took effect at index \(before)"
  }
}

extension RequestID: PageKey {
  var page: UInt64 { client.value << 56 ^ number >> 5 }
}
