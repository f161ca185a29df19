import Raft
import RaftRecording
import RaftSimulation

extension Run {
  /// What a line of the command language asks of real nodes; nil for a line that does nothing to any node.
  ///
  /// - Throws: ``CommandFailure`` for a line that is no command, or that real nodes cannot obey.
  package func orders(for line: String) throws(CommandFailure) -> [ClusterOrder]? {
    // The nodes know better than this run whether they are down or cut off, so they are asked in any case.
    let canonical: String? = (try? Command.parse(line))?.description
    // The nodes' own grammar knows neither quotes nor comments.
    let candidates: [String] = [line, canonical].compactMap(\.self).filter {
      !$0.unicodeScalars.contains(where: "\"#“”„‘‚".unicodeScalars.contains)
    }
    if let order: ClusterOrder = candidates.lazy.compactMap({ ClusterOrder(namingLeader(in: $0)) }).first {
      if let stranger = order.namedNodes.first(where: { cluster.node($0) == nil }) {
        throw CommandFailure(.impossible, "there is no \(nodeName(stranger))")
      }
      return [order]
    }
    let command: Command?
    do throws(CommandSyntaxError) { command = try Command.parse(line) } catch { throw CommandFailure(.syntax, error.description) }
    guard let command else { return nil }
    return try orders(for: command)
  }

  /// What a command asks of real nodes; nil for one that does nothing to any node.
  ///
  /// - Throws: ``CommandFailure`` for a command that real nodes cannot obey.
  package func orders(for command: Command) throws(CommandFailure) -> [ClusterOrder]? {
    guard command.claim == nil else { return nil }
    if Command.messages.contains(where: { $0.name == command.verb.name }) {
      throw CommandFailure(.impossible, "a real message has left before you see it; \(Self.wayOut)")
    }
    guard case .inputs(let meant) = command.deed else { throw Self.refusal(command) }
    return try meant(self).map { input throws(CommandFailure) in
      guard let order = ClusterOrder(input) else { throw Self.refusal(command) }
      return order
    }
  }

  /// What does to real nodes what an input does to simulated ones.
  ///
  /// - Throws: ``CommandFailure`` where nothing can.
  package func orders(for input: Input) throws(CommandFailure) -> [ClusterOrder]? {
    if let order = ClusterOrder(input) { return [order] }
    return try orders(for: Command(for: input))
  }

  private func namingLeader(in line: String) -> String {
    var words = line.split(separator: " ").map(String.init)
    if words.count > 1, words[1] == "leader", let leader = cluster.leader { words[1] = "\(leader)" }
    return words.joined(separator: " ")
  }

  private static func refusal(_ command: Command) -> CommandFailure {
    CommandFailure(.impossible, "real nodes cannot obey \"\(command)\"; \(wayOut)")
  }

  private static let wayOut = "go back in time to do it in the simulation"
}
