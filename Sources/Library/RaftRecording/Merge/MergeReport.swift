import Raft

/// The result of merging, replaying and verifying a cluster's recordings.
///
/// ```swift
/// let report = try MergeReport(checking: ["/var/lib/app/recordings"])
/// if !report.agrees { print(report.lines) }
/// ```
public struct MergeReport: Sendable {
  /// The results for one node.
  public struct NodeReport: Sendable {
    /// The node's ID.
    public let id: NodeID
    /// The number of recording files for the node.
    public package(set) var fileCount = 0
    /// The number of inputs replayed.
    public package(set) var inputCount: UInt64 = 0
    /// How many times the replayed state was compared with a recorded state. This includes one comparison at the start of each file that
    /// continues the previous file.
    public package(set) var comparedCount = 0
    /// The timestamps of the first and last records, in microseconds since the Unix epoch.
    public package(set) var times: ClosedRange<UInt64>
    /// Descriptions of the periods that the recordings don't cover.
    public package(set) var gaps: [String] = []
    /// Descriptions of the errors found in the node's recordings.
    public package(set) var problems: [String] = []
  }

  /// The results for each node, in ascending order of ID.
  public package(set) var nodes: [NodeReport] = []
  /// The number of received messages that match a recorded send.
  public package(set) var matchedCount = 0
  /// The number of duplicate deliveries.
  public package(set) var repeatedCount = 0
  /// The number of messages received from nodes that weren't being recorded at the time.
  public package(set) var strangerCount = 0
  /// The number of received messages that, according to the sender's recording, were never sent.
  public package(set) var unsentCount = 0
  /// A description of the first message counted in ``unsentCount``.
  public package(set) var firstUnsent: String?

  /// Whether the recordings are consistent. Gaps don't count as inconsistencies.
  public var agrees: Bool { unsentCount == 0 && nodes.allSatisfy { $0.problems.isEmpty } }
}
