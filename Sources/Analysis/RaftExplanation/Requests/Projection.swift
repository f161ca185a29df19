import Raft
import RaftSimulation

/// One future of a cluster: some inputs, and then nothing but time. It is simulated only as far as it is asked about.
struct Projection {
  private static let electionTimeoutsMax: Int = 6
  private static let eventCountMax: Int = 6000

  private let lastEvent: Int
  /// The state at the end of each tick, once all that can arrive has arrived.
  private var states: [Cluster] = []
  private(set) var latest: Cluster

  init(_ inputs: [Input], in cluster: Cluster) {
    lastEvent = cluster.eventCount + Self.eventCountMax
    latest = cluster.applying(inputs)
  }

  /// Whether it ran out of events, and so proves nothing.
  var isCutShort: Bool { latest.eventCount >= lastEvent }

  /// The number of ticks until a condition holds, or nil if it does not hold soon.
  mutating func ticks(atMost limit: Int? = nil, until holds: (Cluster) -> Bool) -> Int? {
    for tick in 0...(limit ?? Self.electionTimeoutsMax * latest.settings.electionTicks) {
      if tick == states.count {
        if isCutShort { return nil }
        playTick()
      }
      if holds(states[tick]) { return tick }
    }
    return nil
  }

  private mutating func playTick() {
    if !states.isEmpty { apply(.tick(nil)) }
    while !isCutShort, case let input = latest.nextStepInput, input != .tick(nil) { apply(input) }
    states.append(latest)
  }

  /// An armed crash must not turn into a new fault.
  private mutating func apply(_ input: Input) {
    for case .crashed(let node, _) in latest.apply(input).facts { latest.apply(.restart(node)) }
  }
}
