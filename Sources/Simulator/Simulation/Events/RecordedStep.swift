import Raft

/// One step from the recording of a real node.
package struct RecordedStep: Hashable, Sendable {
  package enum Event: Hashable, Sendable {
    /// The recording begins with the node in this state.
    case begins(RecordedNode, Beginning)
    /// The node processed these inputs, in order.
    case takes([NodeInput])
    /// The recording ends for the given reason.
    case ends(String)
    /// The real cluster executed a fault injection command, given as text. If it affects links, `links` is the equivalent simulation input.
    indirect case faultApplied(String, links: Input?)
  }

  /// How a recording relates to the node's previous recording, if there is one.
  package enum Beginning: UInt8, Hashable, Sendable, CaseIterable {
    /// This is the node's earliest available recording.
    case first
    /// The recording continues from the previous file.
    case continues
    /// The node restarted, or part of the recording is missing.
    case afterGap
  }

  package let node: NodeID
  /// Microseconds since the start of the first recording.
  package let time: UInt64
  package let event: Event

  package init(node: NodeID, time: UInt64, event: Event) {
    self.node = node
    self.time = time
    self.event = event
  }
}

/// A node's state at the start of its recording. This is a class so that all copies of the step share it.
package final class RecordedNode: Hashable, Sendable {
  /// The Raft node, including its storage.
  package let node: RawNode<MemoryStorage>

  package init(_ node: RawNode<MemoryStorage>) { self.node = node }

  package static func == (left: RecordedNode, right: RecordedNode) -> Bool {
    left === right || (left.node.replica.config == right.node.replica.config && left.node.fingerprint() == right.node.fingerprint())
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(node.replica.id) }
}

extension NodeInput {
  /// Returns whether this input only completes work that an earlier input started. That is true of inputs from the node's own Ready loop,
  /// disk and application.
  package func isFollowUp(at id: NodeID) -> Bool {
    switch self {
    case .ready, .advance, .applyConfChange, .compacted, .snapshotRead: true
    case .step(let message): message.from == id || message.from.isLocalThread
    default: false
    }
  }
}
