import ClusterView
import RaftSession
import RaftSimulation
import TextFormats

/// Writes a run as a self-contained web page that steps through the events and shows the same panes as the terminal.
public enum WebPageExport {
  /// Exports a run. The page opens at the run's cursor, or at the first election if the cursor is at the start.
  ///
  /// - Parameter title: Defaults to the cluster's settings.
  /// - Complexity: Linear in the number of events.
  public static func text(of run: Run, title: String? = nil, names: MessageNames = .etcd) -> String {
    let start: Int = run.cursor > 0 ? run.cursor : run.milestones.first { $0.kind == .election }?.event ?? run.eventCount
    let members: [(String, String)] = PageEvents.members(of: run, showing: [start], names: names)
    return WebPage.run.text(title: title ?? run.settings.line, data: JSONText.object(members + [("start", "\(start)")]))
  }
}
