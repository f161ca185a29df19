import Raft

extension MergeReport {
  /// Replays and verifies recordings. Compares each node with its recorded states, and checks that every received message was sent.
  ///
  /// - Parameter paths: Recording files, or directories that contain them.
  /// - Throws: ``RecordingLoadError`` if a recording can't be read or the recordings aren't from the same cluster.
  public init(checking paths: [String]) throws(RecordingLoadError) { try self.init(checking: Recording.load(paths)) }

  /// Replays and verifies recordings that are already loaded.
  ///
  /// - Throws: ``RecordingLoadError`` if the recordings aren't from the same cluster.
  package init(checking recordings: [Recording]) throws(RecordingLoadError) {
    var merge: RecordingMerge
    do throws(MergeError) { merge = try RecordingMerge(recordings) } catch { throw RecordingLoadError(description: "\(error)") }
    while merge.next() != nil {}
    self = merge.report
  }
}

extension MergeReport {
  /// A human-readable summary of the results.
  public var lines: [String] {
    var lines = nodes.flatMap { [$0.line] + $0.gaps.map { "    unknown (not recorded): \($0)" } }
    lines.append("\(Self.counted(matchedCount, "message")) arrived as sent")
    if repeatedCount > 0 { lines.append("\(Self.counted(repeatedCount, "message")) arrived more than once") }
    if strangerCount > 0 {
      lines.append("\(Self.counted(strangerCount, "message")) came from nodes that were not being recorded")
    }
    if unsentCount > 0 { lines.append("\(Self.counted(unsentCount, "message")) arrived but were never sent") }
    return lines
  }

  /// A description of each inconsistency found, including the file name. Empty if there are none.
  public var problems: [String] { nodes.flatMap { $0.problems } + (firstUnsent.map { [$0] } ?? []) }

  fileprivate static func counted(_ count: Int, _ word: String) -> String { "\(count) \(word)\(count == 1 ? "" : "s")" }
}

extension MergeReport.NodeReport {
  fileprivate var line: String {
    let seconds = Double(times.upperBound - times.lowerBound) / 1_000_000
    let inputs = "\(MergeReport.counted(Int(inputCount), "input")) in \((seconds * 10).rounded() / 10) s"
    return "S\(id)  \(MergeReport.counted(fileCount, "file")), \(inputs), "
      + "\(MergeReport.counted(comparedCount, "state")) compared: \(problems.isEmpty ? "all equal" : "see below")"
  }
}
