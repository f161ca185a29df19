import RaftSession
import RaftSimulation

/// A race between a fast-track cluster and a classic cluster. The race records the user's commands, so that they can be replayed from the
/// start with the same or different ``RaceOptions``.
public struct RepeatableRace: Sendable {
  private struct Step: Sendable {
    var command: Command
    /// The time since the previous command, in microseconds.
    var gap: UInt64
    /// Whether both clusters were idle when the user gave the command. If so, a replay waits for both clusters to become idle before it
    /// runs the command. That wait may be longer with different network settings.
    var followedIdle: Bool
  }

  public private(set) var race: Race
  public private(set) var options: RaceOptions
  private let origin: Run
  private var steps: [Step] = []
  /// The recorded commands that the current replay has not reached yet.
  private var pending: ArraySlice<Step> = []
  private var lastStepTime: UInt64

  public init(replaying run: Run) {
    origin = run
    options = RaceOptions(for: run.settings)
    race = Race(replaying: run, options: options)
    lastStepTime = race.time
  }

  /// Whether the race has no proposals and no commands are waiting to be replayed.
  public var isEmpty: Bool { pending.isEmpty && race.rows.isEmpty }
  /// Whether all commands have been replayed and both clusters are idle.
  public var isFinished: Bool { pending.isEmpty && race.isAtRest }

  /// Replays any remaining recorded commands, and then runs a new command in both clusters.
  public mutating func perform(_ command: Command) throws(CommandFailure) {
    while !pending.isEmpty { skipToNextStep() }
    let step: Step = Step(command: command, gap: race.time - lastStepTime, followedIdle: race.isAtRest)
    try race.perform(command)
    steps.append(step)
    lastStepTime = race.time
  }

  /// Replays the next recorded command if it is due. Otherwise, applies the next event.
  ///
  /// - Returns: The command that was replayed, or nil if no command was due.
  public mutating func playForward() -> Command? {
    guard let step = pending.first, race.time >= lastStepTime + step.gap, race.isAtRest || !step.followedIdle else {
      race.playForward()
      return nil
    }
    repeatNextStep()
    return step.command
  }

  /// Replays the next recorded command, if any, and then runs both clusters until they are idle.
  public mutating func settle() {
    skipToNextStep()
    race.settle()
  }

  /// Goes back to the start. Playing forward repeats the commands.
  public mutating func rewind() {
    race = Race(replaying: origin, options: options)
    (pending, lastStepTime) = (steps[...], race.time)
  }

  /// Changes the options and replays all commands from the start. If the race had finished, the replay also runs to the end.
  public mutating func change(_ change: (inout RaceOptions) -> Void) {
    let wasFinished: Bool = isFinished
    change(&options)
    rewind()
    while !pending.isEmpty { skipToNextStep() }
    if wasFinished { race.settle() }
  }

  private mutating func skipToNextStep() {
    guard let step = pending.first else { return }
    race.play(until: lastStepTime + step.gap)
    if step.followedIdle { race.settle() }
    repeatNextStep()
  }

  private mutating func repeatNextStep() {
    // A command may no longer apply, such as restarting a node that is running.
    try? race.perform(pending.removeFirst().command)
    lastStepTime = race.time
  }
}
