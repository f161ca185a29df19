import Raft
import RaftRecording
import Runs
import Simulation

// Acting on the cluster: on its real nodes if they accept the fault, and otherwise in the simulation.
extension Session {
  /// Gives a handler the simulation. In a read-only source, says why nothing happens.
  mutating func inSimulation(_ act: (inout SimulationState) -> [ScreenAction]) -> [ScreenAction] {
    content.simulation?.recording(act) ?? [.problem(source.traits.cannotAct)]
  }

  /// Lets a lesson or a talk change the run, which does not count as the user's work.
  mutating func withRun(_ change: (inout Run) -> [ScreenAction]?) -> [ScreenAction] {
    content.simulation?.lend { change(&$0.run) ?? [] } ?? []
  }

  mutating func apply(_ input: Input, times: Int, offersDrop: Bool) -> [ScreenAction] {
    let request = faultRequest { run throws(CommandFailure) in try run.faultCommands(for: input) }
    return request ?? inSimulation { $0.apply(input, times: times, offersDrop: offersDrop) }
  }

  /// - Parameter fault: What real nodes do instead of the command.
  mutating func perform(_ command: Command, atRealNodes fault: FaultCommand?) -> [ScreenAction] {
    if let fault, let request = faultRequest({ _ in [fault] }) { return request }
    let request = faultRequest { run throws(CommandFailure) in try run.faultCommands(for: command) }
    return request ?? inSimulation { $0.perform("\(command)") { run throws(CommandFailure) in try run.perform(command) } }
  }

  mutating func perform(line: String) -> [ScreenAction] {
    let request = faultRequest { run throws(CommandFailure) in try run.faultCommands(for: line) }
    if let request { return request }
    let command = try? Command.parse(line)
    // A live run grows meanwhile, so a copy could not replace it.
    if let command, !isLive, let actions = startInBackground(command) { return actions }
    return perform(line, as: command) { run throws(CommandFailure) in try run.perform(line: line) }
  }

  private func startInBackground(_ command: Command) -> [ScreenAction]? {
    guard let run, let work = try? LongCommand(command, in: run) else { return nil }
    return [.pause] + CommandJob(work: work).start()
  }

  /// Adopts the run of a command that has ended.
  mutating func finish(_ work: LongCommand) -> [ScreenAction] {
    guard let outcome = work.outcome else { return [] }
    return perform("\(work.command)", as: work.command) { run throws(CommandFailure) in
      run = work.run
      return try outcome.get()
    }
  }

  private mutating func perform(_ line: String, as command: Command?, _ change: (inout Run) throws(CommandFailure) -> PerformResult)
    -> [ScreenAction]
  {
    let start = bookmark
    let actions = inSimulation { $0.perform(line, change) }
    guard case .load? = command?.request, bookmark != start else { return actions }
    return actions + [.showSummary]
  }
}
