import Raft
import RaftSimulation
import TextFormats

extension Run {
  /// Carries out a line of the command language; an empty one does nothing.
  ///
  /// - Throws: ``CommandFailure``.
  @discardableResult
  public mutating func perform(line: String) throws(CommandFailure) -> PerformResult {
    let command: Command?
    do throws(CommandSyntaxError) {
      command = try Command.parse(line)
    } catch {
      throw CommandFailure(.syntax, error.description)
    }
    guard let command else { return PerformResult() }
    var result: PerformResult = try perform(command)
    if let warning: String = command.warnings.first {
      result.note = ["warning: \(warning)", result.note].compactMap(\.self).joined(separator: ". ")
    }
    return result
  }

  /// Carries out a command: none, one or many events.
  ///
  /// - Throws: ``CommandFailure``. When the command was impossible, nothing happened.
  @discardableResult
  public mutating func perform(_ command: Command) throws(CommandFailure) -> PerformResult {
    let before = cursor
    switch command.deed {
    case .course(let course):
      let note = try course(&self)
      return PerformResult(eventCount: cursor - before, note: note)
    case .inputs(let meant):
      let inputs = try meant(self)
      let waitingCountMax = max(InputLimits.waitingMessages, cluster.waitingCount)
      for (count, input) in inputs.enumerated() {
        if cluster.waitingCount > waitingCountMax {
          let reason = "\(cluster.waitingCount) messages and writes wait. play lets them arrive while the clocks tick"
          throw CommandFailure(.unsettled, "stopped after \(counted(count, "event")): \(reason)")
        }
        act(input)
      }
      return PerformResult(eventCount: inputs.count, note: inputs.count == 1 ? nil : counted(inputs.count, "event"))
    }
  }
}
