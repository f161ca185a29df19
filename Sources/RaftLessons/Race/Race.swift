import Raft
import RaftSession
import RaftSimulation

/// The same seed, network and proposals with the fast track and without, side by side.
///
/// Both lanes live in the simulation's time: whatever is due first happens first, in whichever lane it is. What a person does is done in
/// both. Draws are keyed by link and position, so that both lanes see the same network, though they send different messages.
public struct Race: Sendable {
  private var fastLane: Lane<Run>
  private var classicLane: Lane<Run>
  /// What could not be carried over from a run, in words, one line each.
  public private(set) var omissions: [String] = []

  /// Starts a race at an empty cluster.
  ///
  /// - Parameter lossPermille: of a thousand messages on each link so many are lost, by the seed's choice.
  public init(settings: ClusterSettings, lossPermille: Int = 0) {
    var settings = settings
    settings.fastPath = true
    fastLane = Lane(Run(settings: settings), lossPermille: lossPermille)
    settings.fastPath = false
    settings.mutants = []
    classicLane = Lane(Run(settings: settings), lossPermille: lossPermille)
  }

  /// The run with the fast track.
  public var fast: Run { fastLane.ground }
  /// The run without.
  public var classic: Run { classicLane.ground }
  /// The time that both lanes have reached, in microseconds.
  public var time: UInt64 { max(fast.cluster.time, classic.cluster.time) }
}

extension Race {
  /// Carries out what is due next, in the lane in which it is due first.
  ///
  /// - Returns: the lane.
  @discardableResult
  public mutating func playForward() -> CommitTrack {
    if fastLane.nextDue <= classicLane.nextDue {
      fastLane.playForward()
      return .fast
    }
    classicLane.playForward()
    return .classic
  }

  /// Plays both lanes up to a time in microseconds.
  public mutating func play(until time: UInt64) {
    while min(fastLane.nextDue, classicLane.nextDue) <= time { playForward() }
  }

  /// Plays until both lanes are at rest, or have gone without for so many election timeouts.
  public mutating func settle(timeoutsMax: Int = 40) {
    let end = time + UInt64(timeoutsMax * fast.settings.electionTicks) * fast.settings.tickMicroseconds
    while !(isQuiet(fastLane) && isQuiet(classicLane)) && min(fastLane.nextDue, classicLane.nextDue) <= end {
      playForward()
    }
  }

  /// Whether both lanes have come to rest: only clocks could go on.
  public var isAtRest: Bool { isQuiet(fastLane) && isQuiet(classicLane) }

  private func isQuiet(_ lane: Lane<Run>) -> Bool {
    let cluster = lane.ground.cluster
    return cluster.network.nextDeliverable == nil && (cluster.isSettled || !cluster.isQuorumAlive)
  }

  /// Carries out a line of the command language in both lanes.
  ///
  /// - Throws: ``CommandFailure``: for what is no command, for what is impossible in a lane, and for commands that name messages, since the
  ///   lanes send different ones.
  public mutating func perform(line: String) throws(CommandFailure) {
    let command: Command?
    do throws(CommandSyntaxError) { command = try Command.parse(line) } catch { throw CommandFailure(.syntax, error.description) }
    if let command { try perform(command) }
  }

  /// Carries out a command in both lanes, after both have played up to the same time.
  ///
  /// - Throws: ``CommandFailure``; then nothing was done.
  public mutating func perform(_ command: Command) throws(CommandFailure) {
    if Command.settle.arguments(of: command) != nil {
      settle()
    } else if let count = stepCount(of: command) {
      for _ in 0..<count { playForward() }
    } else if case .inputs(let meant) = command.deed, !command.verb.isForOneRun {
      play(until: time)
      let fastInputs = try meant(fast)
      let classicInputs = try meant(classic)
      for input in fastInputs { fastLane.act(input) }
      for input in classicInputs { classicLane.act(input) }
    } else {
      throw CommandFailure(
        .impossible, "\"\(command)\" has no meaning in a race; expected what can be done to both lanes: proposals, faults, links, members")
    }
  }

  /// How many events a command lets happen in whichever lane is due; nil when it does something else.
  private func stepCount(of command: Command) -> Int? {
    if let (count, claim) = Command.play.arguments(of: command), claim == nil { return count }
    guard let (count, node) = Command.step.arguments(of: command), node == nil else { return nil }
    return count
  }
}

extension Race {
  /// Starts a race in which everything that was done in a run is done again, in both lanes and at the same times: proposals, faults, links,
  /// elections, members. Messages travel by themselves; where the run dropped one, both lanes lose what is on that link at that moment.
  public init(replaying run: Run, lossPermille: Int = 0) {
    self.init(settings: run.settings, lossPermille: lossPermille)
    var replay = run
    replay.seek(to: 0)
    while let input = replay.input(of: replay.cursor + 1) {
      let before = replay.cluster
      let record = replay.stepForward()
      if case .impossible? = record.facts.first { continue }
      play(until: before.time)
      transfer(input, from: before)
    }
  }

  private mutating func transfer(_ input: Input, from state: Cluster) {
    switch input {
    case .deliver, .tick(nil): break
    case .drop(let number):
      guard let link = state.network.message(number)?.link else { return }
      loseMessages(on: link)
    case _ where Command(for: input).verb.isForOneRun:
      omissions.append("event \(state.eventCount + 1) concerns one lane's messages only")
    case .transfer, .member, .joint, .leaveJoint:
      // Both need a leader, which the other lane may not have at that moment.
      act(input) { $0.leader != nil }
    default: act(input) { _ in true }
    }
  }

  private mutating func act(_ input: Input, where isPossible: (Cluster) -> Bool) {
    if isPossible(fast.cluster) { fastLane.act(input) }
    if isPossible(classic.cluster) { classicLane.act(input) }
  }

  private mutating func loseMessages(on link: Link) {
    for item in fast.cluster.network.messages where item.link == link && !item.isHeartbeat { fastLane.act(.drop(item.number)) }
    for item in classic.cluster.network.messages where item.link == link && !item.isHeartbeat { classicLane.act(.drop(item.number)) }
  }
}

extension Race {
  /// The proposals, in the order in which they were made, each with what became of it in both lanes.
  public var rows: [RaceRow] {
    fastLane.proposals.compactMap { proposal in
      guard let other = classicLane.proposals.first(where: { $0.request == proposal.request }) else { return nil }
      return RaceRow(
        request: proposal.request, tag: proposal.tag, proposedAt: proposal.proposedAt, fast: proposal.result, classic: other.result,
        fastProgress: fastLane.progress(of: proposal), classicProgress: classicLane.progress(of: other))
    }
  }

  /// The time from the last proposal until both lanes have committed it and told everybody, or until now: what to look at in both lanes to see why
  /// one of them won. It grows in strides, so that a picture of it does not change its scale with each event. Nil before the first proposal.
  public var lastStory: ClosedRange<UInt64>? {
    guard let row = rows.last else { return nil }
    let times = [row.fast.microseconds, row.classic.microseconds].compactMap { $0 }
    let needed = times.count == 2 ? (times.max() ?? 0) * 3 / 2 : time - min(row.proposedAt, time)
    var span = Self.storyMicroseconds
    while span < needed { span += span / 2 }
    return row.proposedAt...row.proposedAt + span
  }

  /// The shortest story: on a quiet network everybody knows by then.
  private static let storyMicroseconds: UInt64 = 60_000

  /// What each lane has cost so far.
  public var traffic: (fast: RaceTraffic, classic: RaceTraffic) { (fastLane.traffic, classicLane.traffic) }

  /// How the race stands.
  public var standing: RaceStanding {
    let rows = rows
    let compared = rows.compactMap(\.delaysAhead)
    return RaceStanding(
      proposalCount: rows.count, fastCommitCount: rows.count(where: \.fast.isCommitted),
      classicCommitCount: rows.count(where: \.classic.isCommitted), comparedCount: compared.count, delaysAhead: compared.reduce(0, +),
      microsecondsAhead: rows.compactMap(\.microsecondsAhead).reduce(0, +), fallBackCount: rows.count { !$0.fast.fallBacks.isEmpty })
  }
}
