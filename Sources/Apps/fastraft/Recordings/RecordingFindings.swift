import Platform
import Raft
import RaftRecording

/// The output of `fastraft open --check --json`.
struct RecordingFindings: Encodable {
  struct Node: Encodable {
    var node: UInt64
    var files: Int
    var inputs: UInt64
    var compared: Int
    /// The times of the first and the last record, in microseconds since 1970.
    var from: UInt64
    var to: UInt64
    var unknown: [String]
    var problems: [String]
  }

  var agrees: Bool
  var nodes: [Node]
  var arrived: Int
  var arrivedAgain: Int
  var fromUnknown: Int
  var neverSent: Int

  init(_ report: MergeReport) {
    agrees = report.agrees
    nodes = report.nodes.map { node in
      Node(
        node: node.id.value, files: node.fileCount, inputs: node.inputCount, compared: node.comparedCount, from: node.times.lowerBound,
        to: node.times.upperBound, unknown: node.gaps, problems: node.problems)
    }
    arrived = report.matchedCount
    arrivedAgain = report.repeatedCount
    fromUnknown = report.strangerCount
    neverSent = report.unsentCount
  }

  /// The findings as a single line of JSON, with sorted keys.
  var json: String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return (try? encoder.encode(self)).map { String(decoding: $0, as: UTF8.self) } ?? ""
  }
}
