import Raft
import Runs
import Simulation

/// A cluster that gets the same actions as a race's two lanes, in another mode. Only its clients' waits are shown.
///
/// It follows the race's clock and never holds it up, so the lanes have the same events with it as without it.
struct HiddenLane: Sendable {
  let mode: ComparedMode
  var lane: RaceLane
  /// A moment on the race's clock, and the same moment on the cluster's own.
  private var origin: (race: UInt64, own: UInt64) = (0, 0)

  init(_ mode: ComparedMode, from settings: ClusterSettings, lossPermille: Int) {
    self.mode = mode
    lane = RaceLane(settings: mode.settings(from: settings), lossPermille: lossPermille)
    lane.hurry()
    if mode == .directOnly { lane.apply(.fastProposals(false), action: 0) }
  }

  func ownTime(at time: UInt64) -> UInt64 { origin.own + time - min(origin.race, time) }

  mutating func play(until time: UInt64) { lane.play(until: ownTime(at: time)) }

  /// Makes the cluster's last event the race's present.
  mutating func lineUp(at time: UInt64) { origin = (time, lane.time) }

  /// Runs on until it is idle, which may take longer than in the lanes.
  ///
  /// - Parameter awaitsElection: Whether to go on while an election may still answer a client.
  mutating func settle(at time: UInt64, awaitsElection: Bool = false) {
    let end = lane.time + UInt64(Race.settlingTimeoutsMax) * lane.run.settings.electionTimeoutMicroseconds
    while lane.nextDue <= end && (!lane.isIdle || awaitsElection && lane.awaitsElection) { lane.playForward() }
    if lane.time > ownTime(at: time) { lineUp(at: time) }
  }
}
