import Raft
import RaftSimulation

/// The network's faults and the nodes that are down.
public struct LinkView: Hashable, Sendable {
  /// The directed links that are cut, sorted.
  public var cutLinks: [Link]
  /// The nodes that are down, sorted by ID.
  public var downNodes: [NodeID]

  /// Other faults, sorted by link: message loss, blocked message types and custom latency.
  public var impairments: [LinkImpairment]

  /// Whether the link is cut in this direction.
  public func isCut(from: NodeID, to: NodeID) -> Bool { cutLinks.contains(Link(from: from, to: to)) }

  /// Describes any fault other than a cut on the link from one node to another.
  public func impairment(from: NodeID, to: NodeID) -> String? { impairments.first { $0.link == Link(from: from, to: to) }?.text }
}
