import Raft
import Simulation

/// The few kinds of fault that one schedule uses heavily. Those of a ``Swarm`` are brief and spread over all nodes, so they seldom keep one
/// disk or one leader behind for several elections.
struct LastingFaults: Sendable {
  /// The node whose disk stalls, and which crashes.
  let victim: NodeID
  let stallsDisk: Bool
  let cutsOffLeaders: Bool
  let repeatsCrashes: Bool

  private enum DrawKey: UInt64 {
    case victim, stallsDisk, cutsOffLeaders, repeatsCrashes
  }

  init(randomness: Randomness, nodeCount: Int) {
    func isUsed(_ key: DrawKey) -> Bool { randomness.happens(.lastingFaults, ordinal: key.rawValue, permille: 800) }
    victim = NodeID(1 + randomness.draw(.lastingFaults, ordinal: DrawKey.victim.rawValue, below: UInt64(nodeCount)))
    stallsDisk = isUsed(.stallsDisk)
    cutsOffLeaders = isUsed(.cutsOffLeaders)
    repeatsCrashes = isUsed(.repeatsCrashes)
  }
}
