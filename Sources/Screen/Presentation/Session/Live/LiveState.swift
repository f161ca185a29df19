import Explanations
import Raft
import RaftRecording
import Runs
import Simulation

/// What the connections to a live cluster report, other than its events.
package struct LiveState: Sendable {
  /// The age of the latest event, in milliseconds.
  package var lagMilliseconds: Int
  /// The number of node inputs (ticks, messages and requests) that were missed while the connections to the nodes were down.
  package var missingInputCount: UInt64
  /// Whether the nodes accept fault commands from this screen.
  package var acceptsFaults: Bool
  /// Each connected server's latest report on whether it proposes on the fast or the classic track.
  package var trackReports: [NodeID: TrackReport] = [:]
  /// The retention policy, which discards old events to limit the size of the run. Only that of the first report counts.
  package var retention = LiveHistory()

  package init(lagMilliseconds: Int, missingInputCount: UInt64, acceptsFaults: Bool = false) {
    self.lagMilliseconds = lagMilliseconds
    self.missingInputCount = missingInputCount
    self.acceptsFaults = acceptsFaults
  }

  /// Describes which track each follower uses for its proposals, and why. Followers that report the same track and reason are grouped into
  /// one sentence.
  func trackChoices(in run: Run, startingWith selected: NodeID) -> [String] {
    let followers: [NodeID] = trackReports.keys.filter { run.cluster.running($0)?.replica.role != .leader }.sorted()
    var seen: Set<TrackReport> = []
    return (followers.filter { $0 == selected } + followers).compactMap { node in
      guard let report: TrackReport = trackReports[node], seen.insert(report).inserted else { return nil }
      let names: [String] = followers.filter { trackReports[$0] == report }.map(nodeName)
      let verb: String = names.count == 1 ? "uses" : "use"
      return "\(names.joined(separator: " ")) \(verb) the \(report.isFast ? "fast" : "classic") track: \(report.reason)."
    }
  }
}
