import LatencyTables
import Raft
import Simulation

/// How long a lone write at each site waits for its answer, in each mode and with each site as the leader. Every write is simulated.
package struct SiteComparison: Sendable {
  /// The results of one mode with one leader.
  package struct Outcome: Sendable {
    /// The wait at each site, in the order of the network's names.
    package let microseconds: [UInt64]
    /// The mean number of messages for a write at a follower, excluding heartbeats.
    package let messagesPerWrite: Double

    package var meanMicroseconds: Double { Double(microseconds.reduce(0, +)) / Double(microseconds.count) }
  }

  package struct UnansweredWrite: Error, CustomStringConvertible {
    package let description: String
  }

  /// Eager append is left out, because a lone write takes as long with it as with the tuned settings.
  package static let modes: [ComparedMode] = [.classic, .paper, .tuned, .acks, .direct, .directOnly, .recommended]

  package let network: SiteNetwork
  private var outcomes: [ComparedMode: [Outcome]] = [:]

  /// - Parameter modes: The modes to measure. The others must not be asked for.
  package init(_ network: SiteNetwork, modes: [ComparedMode] = Self.modes) throws(UnansweredWrite) {
    self.network = network
    for mode in modes {
      for leader in network.names.indices { outcomes[mode, default: []].append(try Self.measure(mode, on: network, leader: leader)) }
    }
  }

  package subscript(mode: ComparedMode, leader leader: Int) -> Outcome { outcomes[mode, default: []][leader] }

  /// The first of the sites that, as the leader, give the lowest mean wait over all sites.
  package func bestLeader(_ mode: ComparedMode) -> Int {
    network.names.indices.min { self[mode, leader: $0].meanMicroseconds < self[mode, leader: $1].meanMicroseconds } ?? 0
  }

  package static func measure(_ mode: ComparedMode, on network: SiteNetwork, leader: Int) throws(UnansweredWrite) -> Outcome {
    var settings = mode.standardSettings
    settings.startsUncontended = true
    network.apply(to: &settings, leader: leader)
    var idle = Lane(settings, mode: mode)
    idle.finishNextHeartbeat()
    var waits = [UInt64](repeating: 0, count: network.names.count)
    var messageCount = 0
    for (position, site) in network.order(ledBy: leader).enumerated() {
      var lane = idle
      lane.propose(at: [NodeID(position + 1)])
      lane.deliverAll()
      guard let wait = lane.proposals.first?.result.microsecondsAtProposer else {
        throw UnansweredWrite(description: "a write at \(network.names[site]) was not answered in the mode \(mode.rawValue)")
      }
      waits[site] = wait
      if site != leader { messageCount += lane.meter.messageCount }
    }
    return Outcome(microseconds: waits, messagesPerWrite: Double(messageCount) / Double(waits.count - 1))
  }
}
