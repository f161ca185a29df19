import ClusterView
import Raft
import Runs
import TextFormats

/// Collects the JSON data of an exported page, whether the run is a simulation or another program's trace.
struct PageWriter {
  /// How many rows of the sequence diagram each event shows.
  static let rowCount: Int = 12

  var logs: LogEncoder
  private var views: ViewEncoder
  private var events: [String] = []

  /// - Parameter base: The index after which the page's logs begin.
  init(names: MessageNames, base: LogIndex = 0) {
    logs = LogEncoder(base: base)
    views = ViewEncoder(names: names)
  }

  /// The page refers to an event by its position, which is its number unless events are left out.
  var eventCount: Int { events.count }

  /// - Parameters:
  ///   - details: Further members of the event's object.
  ///   - view: The cluster after the event, or nil to keep showing the previous one.
  mutating func addEvent(time: UInt64, lines: [String], details: [(String, String)] = [], view: (ClusterView, Headline)?) {
    var members: [(String, String)] = [("time", "\(time)"), ("lines", lines.jsonArray { $0.json })] + details
    if let view { members.append(("view", views.changes(in: view.0, headline: view.1))) }
    events.append(JSONText.object(members))
  }

  func members(diagram: TimeDiagram) -> [(String, String)] {
    [("events", JSONText.array(events)), ("parts", JSONText.array(views.parts)), ("axis", diagram.axis.json), ("diagram", diagram.json)]
      + logs.members
  }
}
