import Simulation

/// A part of a run that can be repeated or left out: an action, or the events that came by themselves between two actions.
struct RunMove: Sendable {
  /// Nil if only time passes.
  var action: RunAction?
  var microseconds: UInt64 = 0
  var eventCount: Int = 0
  /// Whether playing makes these events.
  var isPlayed: Bool = true
  /// Whether stepping makes them.
  var isStepped: Bool = true
  /// Whether at most heartbeats were on their way at one of its ticks, or at its end.
  var hasPause: Bool = false

  fileprivate func isContinued(by timing: EventTiming) -> Bool {
    guard action == nil else { return false }
    return (isPlayed && timing.isDue) || (isStepped && timing.isNextStep)
  }
}

extension Run {
  /// The moves from an event to the cursor, which must be at the end of the branch. Rejected inputs are left out.
  func moves(after start: Int) -> [RunMove] {
    let timings = journal.timings(on: branch)
    var actions = journal.actions(on: branch).drop { $0.event <= start }
    var moves: [RunMove] = []
    for position in start..<timings.count {
      let timing = timings[position]
      let isAction = actions.first?.event == position + 1
      guard isAction || timing.isAutomatic else { continue }
      if timing.followsPause && !moves.isEmpty { moves[moves.count - 1].hasPause = true }
      var move = moves.last?.isContinued(by: timing) == true ? moves.removeLast() : RunMove()
      if isAction { move.action = actions.removeFirst() }
      let end = position + 1 < timings.count ? timings[position + 1].start : cluster.time
      move.microseconds += end - timing.start
      move.eventCount += 1
      move.isPlayed = move.isPlayed && timing.isDue
      move.isStepped = move.isStepped && timing.isNextStep
      moves.append(move)
    }
    return moves
  }
}
