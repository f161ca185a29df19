import Raft
import RaftRecording
import Simulation

extension Run {
  /// Translates a command line into fault commands for real nodes. Returns nil if the line doesn't act on any node.
  ///
  /// - Throws: If the line is invalid, or real nodes don't support it.
  package func faultCommands(for line: String) throws(CommandFailure) -> [FaultCommand]? {
    // First try to parse the line directly as a fault command, without checking it against the run. The run's view of which nodes are down
    // or cut off may be stale.
    let canonical: String? = (try? Command.parse(line))?.description
    // The fault command parser does not understand quotes or comments, so skip any text that contains them.
    let candidates: [String] = [line, canonical].compactMap { $0 }.filter {
      !$0.unicodeScalars.contains(where: "\"#“”„‘‚".unicodeScalars.contains)
    }
    if let fault: FaultCommand = candidates.lazy.compactMap({ FaultCommand(namingLeader(in: $0)) }).first {
      if let unknown = fault.namedNodes.first(where: { cluster.node($0) == nil }) {
        throw CommandFailure(.impossible, "there is no \(nodeName(unknown))")
      }
      return [fault]
    }
    let command: Command?
    do throws(CommandSyntaxError) {
      command = try Command.parse(line)
    } catch {
      throw CommandFailure(.syntax, error.description(using: messageNames))
    }
    guard let command else { return nil }
    return try faultCommands(for: command)
  }

  /// Translates a command into fault commands for real nodes. Returns nil if the command doesn't act on any node.
  ///
  /// - Throws: If real nodes don't support the command.
  package func faultCommands(for command: Command) throws(CommandFailure) -> [FaultCommand]? {
    guard command.expectation == nil else { return nil }
    if Command.messages.contains(where: { $0.name == command.verb.name }) {
      throw CommandFailure(.impossible, "messages of real nodes are already delivered when you see them; \(Self.simulationHint)")
    }
    guard case .inputs(let meant) = command.behavior else { throw Self.refusal(command) }
    return try meant(self).map { input throws(CommandFailure) in
      guard let fault = FaultCommand(input) else { throw Self.refusal(command) }
      return fault
    }
  }

  /// Translates a simulation input into fault commands for real nodes.
  ///
  /// - Throws: If real nodes don't support the input.
  package func faultCommands(for input: Input) throws(CommandFailure) -> [FaultCommand]? {
    if let fault = FaultCommand(input) { return [fault] }
    return try faultCommands(for: Command(for: input))
  }

  private func namingLeader(in line: String) -> String {
    var words = line.split(separator: " ").map(String.init)
    if words.count > 1, words[1] == "leader", let leader = cluster.leader { words[1] = "\(leader)" }
    return words.joined(separator: " ")
  }

  private static func refusal(_ command: Command) -> CommandFailure {
    CommandFailure(.impossible, "real nodes do not support \"\(command)\"; \(simulationHint)")
  }

  private static let simulationHint = "rewind to an earlier event to try the command in the simulation"
}
