import Raft
import Simulation

extension Cluster {
  /// Whether nothing is left to do but heartbeats.
  package var hasFinishedWork: Bool { !hasMovingMessages && isSettled }

  /// Whether no message is on its way. Heartbeats on a link so slow that one is always in flight do not count.
  package var isNetworkQuiet: Bool {
    // Reading these from the cluster would copy it for each message.
    let network = network
    let tickMicroseconds = settings.tickMicroseconds
    return network.messages.allSatisfy { item in
      let isLingeringHeartbeat = item.isHeartbeat && 2 * item.dueAt >= 2 * item.sentAt + tickMicroseconds
      return isLingeringHeartbeat || network.status(of: item) != .inFlight
    }
  }

  /// The simulated time after an input that playing or stepping would apply now.
  package func time(after input: Input) -> UInt64 {
    switch input {
    case .deliver(let number): max(time, network.message(number)?.dueAt ?? time)
    case .tick(nil): max(time, nextTickAt)
    default: time
    }
  }
}
