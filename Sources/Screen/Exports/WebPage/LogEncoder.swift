import ClusterView
import Pictures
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
  private var isClassic: Bool = false
  private var positions: [LogCell: Int] = [:]

  init(base: LogIndex = 0) { self.base = base }

  /// Records a new version for each log index whose contents in `view` differ from its last recorded version.
  mutating func add(_ view: ClusterView, event: Int) {
    isClassic = view.fastTrack == .unsupported
    for (offset, column) in view.columns.enumerated() {
      let latest: Version? = versions[column.index]?.last
      let version = Version(event: event, column: column, cells: view.nodes.map { position(of: $0.cells[offset]) })
      if latest?.column != column || latest?.cells != version.cells { versions[column.index, default: []].append(version) }
    }
  }

  /// The JSON members that describe the logs. `cells` lists each distinct log cell once. `logs` has one list of versions for each index,
  /// starting at `firstIndex`. A version has the form `[event, track, delays, positions]`, where `positions` locates each node's cell in
  /// `cells`.
  var members: [(String, String)] {
    // Abbreviate all values at once, so that each value keeps the same label throughout the run.
    let labels = ValueLabels(cells.map { $0.value }, length: Self.valueLength)
    let first: LogIndex = versions.keys.min() ?? 1
    let logs: [String] = (first...(versions.keys.max() ?? first)).map { versions[$0, default: []].jsonArray(Self.json(of:)) }
    return [
      ("firstIndex", "\(first)"), ("logsBase", "\(base)"), ("logs", JSONText.array(logs)), ("gaps", gaps),
      ("cells", cells.jsonArray { $0.sceneCell(EntrySpelling(label: labels[$0.value]), isClassic: isClassic).json }),
    ]
  }

  /// The cells of indexes that have no version: one that is beyond the logs, one that is compacted and one that is left out.
  private var gaps: String {
    var unknown = LogCell(.empty)
    unknown.isKnown = false
    return [LogCell(.empty), LogCell(.compacted), unknown].jsonArray { $0.sceneCell(EntrySpelling(label: ""), isClassic: isClassic).json }
  }

  private mutating func position(of cell: LogCell) -> Int {
    // The page does not show which event wrote a cell.
    var cell: LogCell = cell
    cell.committedIn = 0
    if let position: Int = positions[cell] { return position }
    positions[cell] = cells.count
    cells.append(cell)
    return cells.count - 1
  }

  private static func json(of version: Version) -> String {
    let track: String = version.column.track.jsonOrNull { $0 == .fast ? "\"FAST\"" : "\"classic\"" }
    return "[\(version.event),\(track),\(version.column.delays.jsonOrNull { "\($0)" }),\(version.cells.jsonArray { "\($0)" })]"
  }
}
