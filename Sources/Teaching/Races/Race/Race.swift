import Raft
import Runs
import Simulation
import TextFormats

/// Runs the same seed, network and proposals with and without the fast track, side by side.
///
/// Each of the two clusters is called a lane. Their events are interleaved in order of simulated time, and user actions apply to both.
/// Random choices depend only on the link and on how many messages it has carried, so both lanes see the same network even though they send
/// different messages. Further clusters, which are not drawn, repeat the actions in the other modes.
package struct Race: Sendable {
  /// How many election timeouts a cluster gets to become idle.
  package static let settlingTimeoutsMax: Int = 40

  private var fastLane: RaceLane
  private var classicLane: RaceLane
  private var hiddenLanes: [HiddenLane]
  /// The mode of the lane that has the fast track.
  package let fastMode: ComparedMode
  /// The modes of all clusters.
  package let modes: [ComparedMode]
  private let isLossy: Bool
  /// How far each lane's own clock is behind the race's. An idle cluster's clock stands at its last event, so two would differ.
  private var lags: (fast: UInt64, classic: UInt64) = (0, 0)
  private var lastActionTime: UInt64 = 0
  /// The number of user actions so far. The action number identifies a proposal in both clusters. Request IDs can't, because they differ
  /// between the clusters after a retry.
  private var actionCount: Int = 0
  /// The number of times that ``playForward()`` has been called.
  package private(set) var playCount: Int = 0
  /// Descriptions of the events that could not be copied from the original run.
  package private(set) var omissions: [String] = []

  /// Starts a race with a new cluster.
  ///
  /// - Parameters:
  ///   - lossPermille: The number of messages lost per thousand on each link.
  ///   - comparesAllModes: If false, the only further cluster is the one that shows what the recommended settings gain from.
  package init(settings: ClusterSettings, lossPermille: Int = 0, comparesAllModes: Bool = true) {
    var settings = settings
    settings.fastPath = true
    settings.recordsDecisions = true
    // Otherwise a node that yields under contention would not try the fast track with its first proposal.
    settings.startsUncontended = true
    isLossy = lossPermille > 0
    fastLane = RaceLane(settings: settings, lossPermille: lossPermille)
    classicLane = RaceLane(settings: settings.withoutFastTrack, lossPermille: lossPermille)
    let own = ComparedMode(of: settings)
    let shown: [ComparedMode] = [.classic, own]
    fastMode = own
    modes = ComparedMode.all(for: settings).filter { comparesAllModes || shown.contains($0) || ($0 == .directOnly && own == .recommended) }
    hiddenLanes = modes.filter { !shown.contains($0) }.map { HiddenLane($0, from: settings, lossPermille: lossPermille) }
  }

  /// The run with the fast track.
  package var fast: Run { fastLane.run }
  /// The run without the fast track.
  package var classic: Run { classicLane.run }
  /// The race's current simulated time, in microseconds.
  package var time: UInt64 { max(fastLane.time + lags.fast, classicLane.time + lags.classic) }
  /// The simulated time of the next event in either cluster, in microseconds.
  package var nextDue: UInt64 { min(fastLane.nextDue + lags.fast, classicLane.nextDue + lags.classic) }

  /// What a lane's own clock shows at a time of the race.
  package func time(_ time: UInt64, on track: CommitTrack) -> UInt64 { time - min(track == .fast ? lags.fast : lags.classic, time) }
}

extension Race {
  /// Applies the next event in whichever of the two clusters is due first, and returns that cluster's track.
  @discardableResult
  package mutating func playForward() -> CommitTrack {
    playCount += 1
    playHiddenLanes(until: nextDue)
    if fastLane.nextDue + lags.fast <= classicLane.nextDue + lags.classic {
      fastLane.playForward()
      return .fast
    }
    classicLane.playForward()
    return .classic
  }

  /// Runs both clusters up to a simulated time in microseconds.
  package mutating func play(until time: UInt64) {
    // The clusters do not affect each other, so their events need not alternate.
    playCount += fastLane.play(until: self.time(time, on: .fast)) + classicLane.play(until: self.time(time, on: .classic))
    playHiddenLanes(until: time)
  }

  private mutating func playHiddenLanes(until time: UInt64) {
    for position in hiddenLanes.indices { hiddenLanes[position].play(until: time) }
  }

  /// Lets the modes without a lane finish what the lanes have finished.
  mutating func settleHiddenLanes() {
    let now = time
    let awaitsElection = isOver
    for position in hiddenLanes.indices { hiddenLanes[position].settle(at: now, awaitsElection: awaitsElection) }
  }

  /// Repeats an input of the original run at its exact time. Events at that very time keep their order with the input.
  ///
  /// As in that run, the client does not send a lost value again, unless the race loses messages of its own.
  mutating func transfer(_ original: RaceInput, at time: UInt64) {
    if time > 0 { play(until: time - 1) }
    playCount += classicLane.play(until: self.time(time, on: .classic))
    playHiddenLanes(until: time)
    let ownTime = self.time(time, on: .fast)
    while fastLane.nextDue <= ownTime && (fastLane.time < ownTime || fast.cursor + 1 < original.event) {
      fastLane.playForward()
      playCount += 1
    }
    transfer(original, retries: isLossy)
  }

  /// Keeps less of what only a viewer would need.
  mutating func hurry() {
    fastLane.hurry()
    classicLane.hurry()
  }

  /// An idle cluster's clock stands at its last event. If the two clocks differ, this runs on past the next heartbeats.
  mutating func alignClocks() {
    guard time - min(fastLane.time + lags.fast, classicLane.time + lags.classic) > fast.settings.jitterMicroseconds else { return }
    play(until: fast.cluster.nextTickAt + lags.fast)
    settle()
  }

  /// Makes both lanes start from the race's present time, so that neither has a head start.
  mutating func lineUp() {
    let now = time
    lags.fast = now - fastLane.time
    lags.classic = now - classicLane.time
    for position in hiddenLanes.indices { hiddenLanes[position].lineUp(at: now) }
  }

  /// Runs until both clusters are idle, for at most `timeoutsMax` election timeouts.
  package mutating func settle(timeoutsMax: Int = Race.settlingTimeoutsMax) {
    let end = time + UInt64(timeoutsMax * fast.settings.electionTicks) * fast.settings.tickMicroseconds
    while !isAtRest && nextDue <= end { playForward() }
  }

  /// Whether both clusters are idle, so that only clock ticks remain.
  package var isAtRest: Bool { fastLane.isIdle && classicLane.isIdle }

  /// Whether both clusters are idle, and more time would answer no client.
  var isFinished: Bool { isAtRest && !fastLane.awaitsElection && !classicLane.awaitsElection }

  /// Whether both clusters have finished, or have had their time to.
  var isOver: Bool { isFinished || nextDue > lastActionTime + UInt64(Self.settlingTimeoutsMax) * fast.settings.electionTimeoutMicroseconds }

  /// Advances both clusters to the same time and runs a command in both.
  ///
  /// - Throws: ``CommandFailure`` if the command is impossible in either cluster, or names a message (the clusters send different
  ///   messages). The command then has no effect.
  package mutating func perform(_ command: Command) throws(CommandFailure) {
    if case .settle = command.request {
      settle()
    } else if let count = stepCount(of: command) {
      for _ in 0..<count { playForward() }
    } else if case .inputs(let meant) = command.behavior, !command.verb.isForOneRun {
      play(until: time)
      let fastInputs = try meant(fast)
      let classicInputs = try meant(classic)
      if isAtRest { settleHiddenLanes() }
      if let input = fastInputs.first { prepareLanes(for: input) }
      if case .propose? = fastInputs.first { lineUp() }
      for (offset, input) in fastInputs.enumerated() { fastLane.apply(input, action: actionCount + offset) }
      for (offset, input) in classicInputs.enumerated() { classicLane.apply(input, action: actionCount + offset) }
      for position in hiddenLanes.indices {
        let inputs = (try? meant(hiddenLanes[position].lane.run)) ?? []
        for (offset, input) in inputs.enumerated() { hiddenLanes[position].lane.apply(input, action: actionCount + offset) }
      }
      actionCount += max(fastInputs.count, classicInputs.count)
      lastActionTime = time
    } else {
      throw CommandFailure(
        .impossible, "\"\(command)\" is not available in a race; use a proposal, fault, link or membership command")
    }
  }

  private mutating func prepareLanes(for input: Input) {
    let now = time
    fastLane.prepare(for: input, at: time(now, on: .fast))
    classicLane.prepare(for: input, at: time(now, on: .classic))
    for position in hiddenLanes.indices {
      let ownTime = hiddenLanes[position].ownTime(at: now)
      hiddenLanes[position].lane.prepare(for: input, at: ownTime)
    }
  }

  /// Returns the number of events that a step or play command asks for, or nil for other commands.
  private func stepCount(of command: Command) -> Int? {
    switch command.request {
    case .play(let count, until: nil), .step(let count, at: nil): count
    default: nil
    }
  }
}

extension Race {
  /// Starts a race that repeats a run's proposals, faults, elections and membership changes in both clusters at their original times.
  /// Messages are delivered automatically. Where the run dropped a message, both clusters lose the messages in flight on that link.
  ///
  /// - Parameter eventCount: The number of the run's events to repeat.
  package init(replaying run: Run, options: RaceOptions? = nil, eventCount: Int = .max) {
    let options: RaceOptions = options ?? RaceOptions(for: run.settings)
    self.init(settings: options.applied(to: run.settings), lossPermille: options.lossPermille, comparesAllModes: options.comparesAllModes)
    // The delay of the replayed inputs relative to the original run. It grows if the replay has a slower network.
    var lag: UInt64 = 0
    var replay = run
    replay.seek(to: 0)
    while replay.cursor < eventCount, let input = replay.input(of: replay.cursor + 1) {
      let before = replay.cluster
      let record = replay.stepForward()
      if case .impossible? = record.facts.first { continue }
      play(until: before.time + lag)
      if options.changesTiming && before.isSettled && before.eventCount > 0 {
        settle()
        lag = max(time, before.time + lag) - before.time
      }
      transfer(RaceInput(input, after: before))
    }
    if options.changesTiming && replay.cluster.isSettled { settle() }
  }

  /// Repeats an input of the original run in both clusters.
  mutating func transfer(_ original: RaceInput, retries: Bool = true) {
    if original.isLeftToLanes { return }
    if original.isOmitted { return omissions.append("event \(original.event) acts on a single message") }
    prepareLanes(for: original.input)
    fastLane.transfer(original, action: actionCount, retries: retries)
    classicLane.transfer(original, action: actionCount, retries: retries)
    for position in hiddenLanes.indices { hiddenLanes[position].lane.transfer(original, action: actionCount, retries: retries) }
    actionCount += 1
    lastActionTime = time
  }
}

extension Race {
  /// The proposals, oldest first, with their results in both clusters.
  package var rows: [RaceRow] { rows(afterOriginalEvent: 0) }

  /// The rows without those of the proposals that the original run made up to an event.
  func rows(afterOriginalEvent event: Int) -> [RaceRow] {
    func submissions(of lane: RaceLane) -> ArraySlice<RaceLane.Submission> {
      let lastLeftOut = lane.submissions.lastIndex { $0.originalEvent ?? .max <= event }
      return lane.submissions.dropFirst(lastLeftOut.map { $0 + 1 } ?? 0)
    }
    let others = Dictionary(keepingFirst: submissions(of: classicLane).map { ($0.action, $0) })
    let hiddenSubmissions = hiddenLanes.map { Dictionary(keepingFirst: submissions(of: $0.lane).map { ($0.action, $0) }) }
    let jitter = fast.settings.jitterMicroseconds
    let precision = RacePrecision(fast.settings)
    return submissions(of: fastLane).compactMap { submission -> RaceRow? in
      guard let other = others[submission.action] else { return nil }
      let first: ProposalMeter.Proposal = fastLane.firstAttempt(of: submission)
      let fastResult = fastLane.result(of: submission)
      let classicResult = classicLane.result(of: other)
      let elapsed = max(time(time, on: .fast), first.proposedAt) - first.proposedAt
      var hiddenProgress: [ComparedMode: RaceProgress] = [:]
      for (hidden, submissions) in zip(hiddenLanes, hiddenSubmissions) {
        guard let own = submissions[submission.action] else { continue }
        hiddenProgress[hidden.mode] = hidden.lane.progress(of: own, hidden.lane.result(of: own), elapsed: elapsed)
      }
      return RaceRow(
        request: first.request, tag: first.tag, proposedAt: first.proposedAt, fast: fastResult,
        classic: classicResult, fastProgress: fastLane.progress(of: submission, fastResult, elapsed: elapsed),
        classicProgress: classicLane.progress(of: other, classicResult, elapsed: elapsed), fastMode: fastMode, modes: modes,
        hiddenProgress: hiddenProgress, jitterMicroseconds: jitter, precision: precision, originalEvent: submission.originalEvent)
    }
  }

  package var proposalCount: Int { fastLane.submissions.count }

  /// The network traffic of each cluster since the first proposal.
  package var traffic: (fast: RaceTraffic, classic: RaceTraffic) { (fastLane.traffic, classicLane.traffic) }

  /// The number of messages that a mode has sent since the first proposal.
  package func messageCount(in mode: ComparedMode) -> Int {
    if let hidden = hiddenLanes.first(where: { $0.mode == mode }) { return hidden.lane.traffic.messageCount }
    return (mode == .classic ? classicLane : fastLane).traffic.messageCount
  }

  /// The overall score of the race so far.
  package var standing: RaceScore { RaceScore(rows) }
}
