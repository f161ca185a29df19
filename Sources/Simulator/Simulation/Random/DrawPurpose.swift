/// What a random number is used for. The purpose is an input to the generator, so drawing numbers for one purpose never affects another.
package enum DrawPurpose: UInt64, Hashable, Sendable, CaseIterable {
  /// The fixed latency of a link.
  case linkLatency = 1
  /// The extra latency of an individual message.
  case messageJitter
  /// The seed that a node gets when it starts, which randomizes its election timeouts.
  case nodeSeed
  /// Which faults a random schedule enables, and their rates.
  case swarm
  /// The next action of a random schedule.
  case action
  /// The node, link or message that a random schedule's next action applies to.
  case target
  /// Which messages are lost in a race between classic Raft and Fast Raft.
  case raceLoss = 32
  /// Which messages a lossy link drops.
  case linkLoss = 33
  /// The faults and proposals of a differential test, which runs the same faults with and without the fast track.
  case differential = 34
  /// The random bits that a node gets when it starts, from which it numbers its forwarded proposals and its reads.
  case nodeEntropy = 35
  /// Which part of a write is stored before a crash interrupts it.
  case partialWrite = 36
  /// The network and the clients of a measurement on links with a limited capacity.
  case limitedLinks = 37
}
