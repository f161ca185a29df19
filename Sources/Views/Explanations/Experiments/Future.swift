import Raft
import Runs
import Simulation

/// A copy of a cluster that plays on by itself, and only as far as it is asked to.
struct Future {
  /// The end of a tick.
  struct Moment {
    /// The number of ticks since the start.
    let number: Int
    let state: Cluster
    fileprivate let inputCount: Int
  }

  private var rehearsal: Rehearsal
  private var moments: [Moment] = []
  private let isTimed: Bool
  /// The nodes that are restarted after their armed crashes, which must not turn into new faults. A run that plays leaves them down.
  private let armed: [NodeID]
  /// What happens before the first tick.
  private(set) var promptEvents: [EventRecord] = []

  /// - Parameter isTimed: Whether messages take their time, as in a run that plays. Otherwise each arrives in the tick in which it is
  ///   sent, as in a run that is stepped.
  init(_ cluster: Cluster, after inputs: [Input] = [], isTimed: Bool = false) {
    rehearsal = Rehearsal(cluster)
    for input in inputs { rehearsal.apply(input) }
    self.isTimed = isTimed
    armed = isTimed ? [] : rehearsal.state.nodes.filter { $0.isAlive && $0.crashPoint != nil }.map { $0.id }
  }

  var state: Cluster { rehearsal.state }

  var nextInput: Input {
    if let crashed = armed.first(where: { state.running($0) == nil }) { return .restart(crashed) }
    return isTimed ? state.nextDueInput : state.nextStepInput
  }

  /// For a reader that needs the state after every event, and none of the moments.
  mutating func playEvent() -> EventRecord { rehearsal.apply(nextInput) }

  /// Whether it has run out of events, which proves nothing.
  var isCutShort: Bool { rehearsal.inputs.count >= Rehearsal.eventCountMax }

  func inputs(upTo moment: Moment) -> [Input] { Array(rehearsal.inputs.prefix(moment.inputCount)) }

  /// The first tick at whose end a condition holds. Nil if it does not hold soon.
  mutating func firstTick(atMost limit: Int? = nil, where holds: (Cluster) -> Bool) -> Moment? {
    for number in 0...(limit ?? rehearsal.tickCountMax) {
      if number == moments.count {
        if number > 0 && isCutShort { return nil }
        playTick()
      }
      if holds(moments[number].state) { return moments[number] }
    }
    return nil
  }

  /// The first tick at whose end a condition holds, or else the last one that was tried.
  mutating func play(atMost limit: Int? = nil, until holds: (Cluster) -> Bool) -> Moment {
    firstTick(atMost: limit, where: holds) ?? moments[min(limit ?? .max, moments.count - 1)]
  }

  /// Plays until a goal is decided, or the cluster has been settled or without a quorum for more than so many ticks.
  mutating func play(toward goal: Goal, idleTicksMax: Int) -> Moment {
    var idleTicks = 0
    return play { state in
      idleTicks = state.isSettled || !state.isQuorumAlive ? idleTicks + 1 : 0
      return goal.isDecided(in: state) || idleTicks > idleTicksMax
    }
  }

  private mutating func playTick() {
    if !moments.isEmpty { rehearsal.apply(.tick(nil)) }
    for _ in 0..<Rehearsal.eventCountMax {
      let input: Input = nextInput
      if input == .tick(nil) { break }
      let record: EventRecord = rehearsal.apply(input)
      if moments.isEmpty { promptEvents.append(record) }
    }
    moments.append(Moment(number: moments.count, state: rehearsal.state, inputCount: rehearsal.inputs.count))
  }
}
