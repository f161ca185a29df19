import Raft
import RaftSimulation

/// What is cut, and who is down.
public struct LinkView: Hashable, Sendable {
  /// The directions that are cut, in order.
  public var cutLinks: [Link]
  /// The nodes that are down, ascending.
  public var downNodes: [NodeID]

  /// What else is not as it should be, direction by direction in order: messages lost, kinds that do not pass, a latency of its own.
  public var impairments: [LinkImpairment]

  /// Whether the direction is cut.
  public func isCut(from: NodeID, to: NodeID) -> Bool { cutLinks.contains(Link(from: from, to: to)) }

  /// What is cut, pair by pair in order, and whether both directions are.
  public var pairs: [(link: Link, isBothWays: Bool)] {
    cutLinks.compactMap { link in
      guard cutLinks.contains(link.reversed) else { return (link, false) }
      return link.from < link.to ? (link, true) : nil
    }
  }

  /// What is not as it should be from one node to another, without being cut; nil when nothing is.
  public func impairment(from: NodeID, to: NodeID) -> String? { impairments.first { $0.link == Link(from: from, to: to) }?.text }
}
