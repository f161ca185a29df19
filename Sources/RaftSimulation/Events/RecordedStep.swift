import Raft

/// Something that has really happened to a node, as its recording says.
public struct RecordedStep: Hashable, Sendable {
  /// What it is.
  package enum Event: Hashable, Sendable {
    /// The node is known from here on, as it was then.
    case begins(RecordedNode, Beginning)
    /// The node has taken this, in this order.
    case takes([NodeInput])
    /// Nothing is known of the node from here on, for this reason.
    case ends(String)
    /// The nodes have taken an order, in these words. Where it changes links, the input does the same to those of the simulation.
    indirect case obeys(String, links: Input?)
  }

  /// How a recording begins.
  package enum Beginning: UInt8, Hashable, Sendable, CaseIterable {
    /// It is the first that is there.
    case first
    /// It goes on in another file.
    case continues
    /// The node was started again, or something is missing.
    case afterGap
  }

  /// The node.
  public let node: NodeID
  /// When, in microseconds since the first recording began.
  public let time: UInt64
  package let event: Event

  package init(node: NodeID, time: UInt64, event: Event) {
    self.node = node
    self.time = time
    self.event = event
  }
}

/// A node as it was when its recording began. All copies of the step share it.
package final class RecordedNode: Hashable, Sendable {
  /// The node, with the storage that it had.
  package let node: RawNode<MemoryStorage>

  package init(_ node: RawNode<MemoryStorage>) { self.node = node }

  package static func == (left: RecordedNode, right: RecordedNode) -> Bool {
    left === right || (left.node.replica.config == right.node.replica.config && left.node.fingerprint() == right.node.fingerprint())
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(node.replica.id) }
}

extension NodeInput {
  /// Whether it finishes what came before: the node's caller, its disk and its application do that by themselves.
  package func isFollowUp(at id: NodeID) -> Bool {
    switch self {
    case .ready, .advance, .applyConfChange, .compacted, .snapshotRead: true
    case .step(let message): message.from == id || message.from.isLocalThread
    default: false
    }
  }
}
