import ClusterView
import Raft
import TextFormats

/// Encodes a run's logs by recording how each log index changes over time, so that the web page can show any index at any event.
struct LogEncoder {
  private static let valueLength: Int = 12

  /// What each node holds at one log index. A version is valid from `event` until the next version of that index.
  private struct Version {
    let event: Int
    let column: LogColumn
    /// Each node's log cell at this index, as a position in ``cells``.
    let cells: [Int]
  }

  /// The number of leading log indexes whose entries are not included in the page.
  private let base: LogIndex
  /// The versions of the entry at each index, oldest first.
  private var versions: [LogIndex: [Version]] = [:]
  private var cells: [LogCell] = []
  private var positions: [LogCell: Int] = [:]

  init(base: LogIndex = 0) { self.base = base }

  /// Records a new version for each log index whose contents in `view` differ from its last recorded version.
  mutating func add(_ view: ClusterView, event: Int) {
    for (offset, column) in view.columns.enumerated() {
      let latest: Version? = versions[column.index]?.last
      let version: Version = Version(event: event, column: column, cells: view.nodes.map { position(of: $0.cells[offset]) })
      if latest?.column != column || latest?.cells != version.cells { versions[column.index, default: []].append(version) }
    }
  }

  /// The JSON members that describe the logs. `cells` lists each distinct log cell once. `logs` has one list of versions for each index,
  /// starting at `firstIndex`. A version has the form `[event, track, delays, positions]`, where `positions` locates each node's cell in
  /// `cells`.
  var members: [(String, String)] {
    // Abbreviate all values at once, so that each value keeps the same label throughout the run.
    let labels: ValueLabels = ValueLabels(cells.map { $0.value }, length: Self.valueLength)
    let first: LogIndex = versions.keys.min() ?? 1
    let logs: [String] = (first...(versions.keys.max() ?? first)).map { versions[$0, default: []].jsonArray(Self.json(of:)) }
    return [
      ("firstIndex", "\(first)"), ("logsBase", "\(base)"), ("logs", JSONText.array(logs)),
      ("cells", cells.jsonArray { Self.json(of: $0, labels) }),
    ]
  }

  private mutating func position(of cell: LogCell) -> Int {
    // Don't store `isNew` in the cell, because each event already lists the cells that it wrote.
    var cell: LogCell = cell
    cell.isNew = false
    if let position: Int = positions[cell] { return position }
    positions[cell] = cells.count
    cells.append(cell)
    return cells.count - 1
  }

  private static func json(of version: Version) -> String {
    let track: String = version.column.track.jsonOrNull { $0 == .fast ? "\"FAST\"" : "\"classic\"" }
    return "[\(version.event),\(track),\(version.column.delays.jsonOrNull { "\($0)" }),\(version.cells.jsonArray { "\($0)" })]"
  }

  private static func json(of cell: LogCell, _ labels: ValueLabels) -> String {
    let state: String =
      switch cell.state {
      case .empty: "empty"
      case .compacted: "compacted"
      case .selfApproved: "self-approved"
      case .leaderApproved: "leader-approved"
      case .committed: "committed"
      case .conflict: "conflict"
      }
    let flags: [(name: String, isSet: Bool)] = [
      ("volatile", !cell.isDurable), ("violation", cell.isViolation), ("unknown", !cell.isKnown),
    ]
    let members: [(String, String)] = [
      ("state", state.json), ("value", labels[cell.value].json), ("term", cell.term.jsonOrNull { "\($0)" }),
    ]
    let rival: [(String, String)] = cell.rivalRank > 0 ? [("rival", "\(cell.rivalRank)")] : []
    return JSONText.object(members + rival + flags.filter { $0.isSet }.map { ($0.name, "true") })
  }
}
