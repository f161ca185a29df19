import Raft
import Simulation
import TextFormats

/// Returns why a command can't be applied to a message, or nil if it can.
typealias MessageObstacle = @Sendable (Cluster, InFlightMessage) -> String?

extension Run {
  /// Resolves a selector to message numbers. If the selector is a pattern, messages that `obstacle` rejects are skipped.
  func messages(_ selector: MessageSelector, _ obstacle: MessageObstacle) throws(CommandFailure) -> [MessageNumber] {
    switch selector {
    case .number(let number):
      guard let item = cluster.network.message(MessageNumber(clamping: number)) else {
        throw CommandFailure(.impossible, "message \(number) is not in flight")
      }
      if let obstacle = obstacle(cluster, item) { throw CommandFailure(.impossible, obstacle) }
      return [item.number]
    case .one(let pattern, let nth):
      let matching = try messages(matching: pattern).filter { obstacle(cluster, $0) == nil }
      guard nth <= matching.count else { throw noSuchMessage(selector, matching.count) }
      return [matching[Int(nth) - 1].number]
    case .all(let pattern): return try messages(matching: pattern).filter { obstacle(cluster, $0) == nil }.map { $0.number }
    }
  }

  private func noSuchMessage(_ selector: MessageSelector, _ count: Int) -> CommandFailure {
    let found = count == 0 ? "no message" : "only \(counted(count, "message"))"
    let waiting = cluster.network.messages.prefix(4).map { "\($0.number) \($0.link) \(messageNames.name(of: $0.message.kind))" }
      .joined(separator: ", ")
    let inFlight = waiting.isEmpty ? "nothing is in flight" : "in flight: \(waiting)" + (cluster.network.messages.count > 4 ? ", …" : "")
    let wanted: String = messageNames.translatingKinds(in: "\(selector)")
    return CommandFailure(.impossible, "\(found) \(count > 1 ? "match" : "matches") \"\(wanted)\"; \(inFlight)")
  }

  /// Returns the in-flight messages that match the pattern, in delivery order.
  package func messages(matching pattern: MessagePattern) throws(CommandFailure) -> [InFlightMessage] {
    var from: NodeID?
    var to: NodeID?
    if let selector = pattern.from { from = try known(selector) }
    if let selector = pattern.to { to = try known(selector) }
    return cluster.network.messages.filter { item in
      let fits =
        (from == nil || item.sender == from) && (to == nil || item.message.to == to)
        && (pattern.kind == nil || item.message.kind == pattern.kind) && (pattern.index.map(item.message.refers) ?? true)
      return fits != pattern.isNegated
    }
  }

  /// Returns a pattern that selects the message, or nil if the message is not in flight. Unlike a message number, the pattern stays valid
  /// when earlier events are edited.
  func stableSelector(for number: MessageNumber, _ obstacle: MessageObstacle) -> MessageSelector? {
    guard let item = cluster.network.message(number) else { return nil }
    let message = item.message
    let index = message.entries.first?.index ?? message.index
    let pattern = MessagePattern(
      from: .id(item.sender), to: .id(message.to), kind: message.kind, index: index > 0 && message.refers(to: index) ? index : nil)
    guard let matching = try? messages(.all(pattern), obstacle), let position = matching.firstIndex(of: number) else { return nil }
    return .one(pattern, nth: Int64(position) + 1)
  }
}
