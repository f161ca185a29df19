import Raft

/// A direct-mapped cache of recent outcomes, keyed by node state and stimulus. It avoids most lookups in the full dictionary.
struct OutcomeCache: Sendable {
  private struct Place {
    var node = NodeStateID.max
    var stimulus: UInt64 = 0
    var outcome = Outcome(node: 0, messages: 0..<0)
  }

  private static let count = 1 << 15
  private var places = [Place](repeating: Place(), count: count)

  /// Returns the cached outcome for a node state and a ``Stimulus/code``, or nil on a cache miss.
  func outcome(of node: NodeStateID, _ stimulus: UInt64) -> Outcome? {
    let place = places[Self.position(node, stimulus)]
    return place.node == node && place.stimulus == stimulus ? place.outcome : nil
  }

  mutating func note(_ outcome: Outcome, of node: NodeStateID, _ stimulus: UInt64) {
    places[Self.position(node, stimulus)] = Place(node: node, stimulus: stimulus, outcome: outcome)
  }

  private static func position(_ node: NodeStateID, _ stimulus: UInt64) -> Int {
    Int(truncatingIfNeeded: (stimulus.mixed &+ UInt64(node)).mixed) & (count - 1)
  }
}
