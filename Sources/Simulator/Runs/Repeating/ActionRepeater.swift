import Simulation

/// Repeats actions at their old times on a new branch, one event at a time. If none is left out, the events are the same as before.
package struct ActionRepeater: Sendable {
  /// The user is likely to look back at the events of this many of the last moves.
  private static let watchedMoveCount: Int = 100

  package private(set) var run: Run
  /// The actions that had become impossible.
  package private(set) var omitted: [RunAction] = []
  /// The new event of each repeated action, by its old event.
  package private(set) var newEvents: [Int: Int] = [:]

  private let moves: [RunMove]
  /// Whether to play on after the last move until the cluster is idle.
  private let playsOn: Bool
  private var position: Int = 0
  /// How many events the current move has made.
  private var eventCount: Int = 0
  /// The simulated time at which the current move should begin.
  private var scheduled: UInt64
  /// An idle cluster's clock stands at its last event, so an action there comes this much too early. Until the next pause the later
  /// actions do too, so that a crash still catches a proposal at the same stage.
  private var headStart: UInt64 = 0
  /// Whether the disks have become slow. The actions then find every write complete, as they did before.
  private var completesWrites: Bool = false
  /// Whether other settings may send other messages, so that the old numbers of events say little.
  private var changesSettings: Bool = false
  /// The event of the action that found the opening election over. Other settings may make that take longer.
  private var firstActionEvent: Int?

  /// - Parameters:
  ///   - start: A run at the start of an empty branch.
  ///   - time: When the first move begins.
  init(_ moves: [RunMove], on start: Run, at time: UInt64, playsOn: Bool) {
    self.moves = moves
    self.playsOn = playsOn
    scheduled = time
    run = start
  }

  /// - Parameters:
  ///   - original: A run at the end of its branch, whose actions after `event` are repeated.
  ///   - skipped: The event of an action to leave out.
  ///   - start: The run at whose cursor the new branch begins.
  package init(repeating original: Run, after event: Int, skipping skipped: Int? = nil, from start: Run) {
    var moves = original.moves(after: event)
    if let skipped { moves.removeAll { $0.action?.event == skipped } }
    let time = original.cluster.time - moves.reduce(0) { $0 + $1.microseconds }
    self.init(moves, on: start.forked, at: time, playsOn: original.cluster.hasFinishedWork)
  }

  /// Repeats the branch up to an event, in a cluster that starts with other settings.
  package init(repeating run: Run, through event: Int, with settings: ClusterSettings) {
    var original = run
    original.seek(to: event)
    original.fork()
    var start = run
    start.startAfresh(with: settings)
    self.init(original.moves(after: 0), on: start, at: 0, playsOn: original.cluster.hasFinishedWork)
    completesWrites = settings.hasSlowDisks && !run.settings.hasSlowDisks
    changesSettings = true
    if let first = original.actionsAfterOpening.first, first.followedIdle { firstActionEvent = first.event }
  }

  /// The same repetition with other message delays. Its run cannot be replayed, so only its last state is of use.
  package func redrawn(_ number: Int) -> ActionRepeater {
    var trial = self
    trial.run.cluster.redrawDelays(number)
    return trial
  }

  package var percentDone: Int { position * 100 / max(moves.count, 1) }

  /// Applies the next event. Returns nil once there is none.
  package mutating func advance() -> EventRecord? {
    guard let input = nextInput() else { return nil }
    run.isHurrying = moves.count - position > Self.watchedMoveCount
    defer { run.isHurrying = false }
    return run.apply(input)
  }

  private mutating func nextInput() -> Input? {
    // The opening campaign stays the first event.
    if completesWrites, run.cursor > 0, case .persist(let node) = run.nextStepInput() { return .persist(node) }
    while position < moves.count {
      let move = moves[position]
      if let input = restOfOpening(before: move) ?? strayHeartbeat(before: move) { return input }
      if let input = nextInput(of: move) {
        eventCount += 1
        return input
      }
      scheduled += move.microseconds
      position += 1
      eventCount = 0
    }
    return playsOn ? unfinishedWork() : nil
  }

  private mutating func restOfOpening(before move: RunMove) -> Input? {
    guard let firstActionEvent, move.action?.event == firstActionEvent, eventCount == 0 else { return nil }
    return unfinishedWork()
  }

  /// Heartbeats that the action did not meet before would be counted among the events that follow it, and cut those short.
  private mutating func strayHeartbeat(before move: RunMove) -> Input? {
    guard changesSettings, move.action?.followedIdle == true, eventCount == 0 else { return nil }
    return run.withCluster { cluster in
      guard !cluster.hasMovingMessages, !cluster.isNetworkQuiet, case .deliver(let number) = cluster.nextDueInput else { return nil }
      return .deliver(number)
    }
  }

  /// Nil once the cluster is idle, or has had its time.
  private mutating func unfinishedWork() -> Input? {
    let deadline = scheduled + LoadGenerator.patienceTimeouts * run.settings.electionTimeoutMicroseconds
    return run.withCluster { $0.time > deadline || $0.hasFinishedWork ? nil : $0.nextDueInput }
  }

  private mutating func nextInput(of move: RunMove) -> Input? {
    if let action = move.action { return eventCount == 0 ? take(action) : nil }
    if move.hasPause { headStart = 0 }
    let deadline = scheduled + move.microseconds - headStart
    let isShortOfEvents = eventCount < move.eventCount
    let hasOtherTraffic = changesSettings && eventCount > move.eventCount
    return run.withCluster { cluster in
      let next = move.isPlayed ? cluster.nextDueInput : cluster.nextStepInput
      if hasOtherTraffic { return cluster.time(after: next) <= deadline ? next : nil }
      return Self.belongs(next, before: deadline, isShortOfEvents: isShortOfEvents, in: cluster) ? next : nil
    }
  }

  /// Chance moves a delivery by up to the jitter. So near the deadline, the old number of events decides.
  private static func belongs(_ input: Input, before deadline: UInt64, isShortOfEvents: Bool, in cluster: Cluster) -> Bool {
    let time = cluster.time(after: input)
    let jitter = cluster.settings.jitterMicroseconds
    if isShortOfEvents { return time <= deadline + jitter }
    if case .tick = input { return cluster.time < deadline && time <= deadline }
    return time + jitter < deadline
  }

  private mutating func take(_ action: RunAction) -> Input? {
    guard let input = action.counterpart(in: run) else {
      if !action.isStep { omitted.append(action) }
      return nil
    }
    let now = run.cluster.time
    let isOverdue = now > scheduled + run.settings.jitterMicroseconds
    if isOverdue { scheduled = now }
    if isOverdue || !run.cluster.hasMovingMessages { headStart = scheduled - min(now, scheduled) }
    newEvents[action.event] = run.cursor + 1
    return input
  }
}
