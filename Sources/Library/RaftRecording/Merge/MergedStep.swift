import Raft

/// One event at one node, in a causally consistent ordering of several nodes' recordings.
package struct MergedStep: Sendable {
  package enum Event: Sendable {
    /// A recording of the node starts, or continues in a new file.
    case begins(RecordingHeader, Beginning)
    /// The node receives an input.
    case takes(NodeInput)
    /// The node's state is unknown from this point on, for the given reason.
    case ends(String)
  }

  /// How a recording relates to the node's previous one.
  package enum Beginning: Hashable, Sendable {
    /// This is the node's first recording.
    case first
    /// The recording continues exactly where the previous one ended.
    case continues
    /// The process restarted, or some inputs weren't recorded. `missingInputs` is the number of unrecorded inputs, if known.
    case afterGap(missingInputs: UInt64?)
  }

  /// The reason given when a recording ends normally.
  package static let endOfRecording = "its recording ends here"

  package let node: NodeID
  /// The time in microseconds since the Unix epoch, adjusted to be monotonic despite clock skew between nodes.
  package let time: UInt64
  package let event: Event
}
