import Raft
import Simulation
import TextFormats

extension Run {
  /// Parses and runs one line of the command language. A blank line does nothing.
  @discardableResult
  package mutating func perform(line: String) throws(CommandFailure) -> PerformResult {
    let command: Command?
    do throws(CommandSyntaxError) {
      command = try Command.parse(line)
    } catch {
      throw CommandFailure(.syntax, error.description(using: messageNames))
    }
    guard let command else { return PerformResult() }
    var result: PerformResult = try perform(command)
    if let warning: String = command.warnings.first {
      result.note = ["warning: \(warning)", result.note].compactMap { $0 }.joined(separator: ". ")
    }
    return result
  }

  /// Runs a command, which may produce any number of events. If the command does not apply in the current state, the run is unchanged.
  @discardableResult
  package mutating func perform(_ command: Command) throws(CommandFailure) -> PerformResult {
    let before = cursor
    switch command.behavior {
    case .operation(let operation):
      let note = try operation(&self)
      return PerformResult(eventCount: cursor - before, note: note)
    case .inputs(let meant):
      let inputs = try meant(self)
      let waitingCountMax = max(InputLimits.waitingMessages, cluster.waitingCount)
      for (count, input) in inputs.enumerated() {
        try checkWaitingCount(atMost: waitingCountMax, afterEvents: count)
        apply(input)
      }
      return PerformResult(eventCount: inputs.count, note: inputs.count == 1 ? nil : counted(inputs.count, "event"))
    }
  }

  func checkWaitingCount(atMost limit: Int, afterEvents count: Int) throws(CommandFailure) {
    guard cluster.waitingCount > limit else { return }
    let reason = "\(cluster.waitingCount) messages and writes are waiting. Use play to deliver them while the clocks tick"
    throw CommandFailure(.unsettled, "stopped after \(counted(count, "event")): \(reason)")
  }
}

package struct PerformResult: Hashable, Sendable {
  /// How many events the command produced.
  package var eventCount: Int
  /// An optional message to show the user, such as a warning or the number of events produced.
  package var note: String?

  package init(eventCount: Int = 0, note: String? = nil) {
    self.eventCount = eventCount
    self.note = note
  }
}
