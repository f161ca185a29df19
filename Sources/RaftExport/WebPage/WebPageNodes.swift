import Raft
import RaftExplanation
import RaftSimulation
import TextFormats

/// What a web page has been told of the nodes so far.
struct WebPageNodes {
  /// A node as the page draws it: what stands beside its log, and the cells of the log, each as JSON.
  private struct Look {
    var facts: [String: String] = [:]
    var cells: [LogIndex: String] = [:]
  }

  private var looks: [NodeID: Look] = [:]

  /// What is different in a view, as JSON; nil where nothing is.
  mutating func changes(in view: ClusterDetails) -> String? {
    let nodes = view.rows.compactMap { row in changes(in: row, from: view.indexes?.lowerBound ?? 1).map { (nodeName(row.id), $0) } }
    return nodes.isEmpty ? nil : JSONText.object(nodes)
  }

  private mutating func changes(in row: NodeRow, from first: LogIndex) -> String? {
    let facts = [("role", JSONText.string(Self.role(of: row))), ("term", "\(row.term)"), ("commit", "\(max(row.commit, row.fast))")]
    let look = looks[row.id] ?? Look()
    var cells: [LogIndex: String] = [:]
    for (offset, cell) in row.cells.enumerated() { cells[first + LogIndex(offset)] = Self.text(of: cell) }
    let changedFacts = facts.filter { look.facts[$0.0] != $0.1 }
    let indexes = Set(cells.keys).union(look.cells.keys).sorted()
    let changedCells = indexes.compactMap { index -> (String, String)? in
      let text = cells[index] ?? Self.nothing
      return (look.cells[index] ?? Self.nothing) == text ? nil : ("\(index)", text)
    }
    looks[row.id] = Look(facts: Dictionary(uniqueKeysWithValues: facts), cells: cells)
    guard !changedFacts.isEmpty || !changedCells.isEmpty else { return nil }
    return JSONText.object(changedFacts + (changedCells.isEmpty ? [] : [("cells", JSONText.object(changedCells))]))
  }

  private static let nothing = "null"

  private static func role(of row: NodeRow) -> String {
    if row.isUnknown { return "unknown" }
    if !row.isAlive { return "down" }
    if row.haltReason != nil { return "halted" }
    switch row.role {
    case .leader: return "leader"
    case .candidate, .preCandidate: return "candidate"
    case .follower: return row.isLearner ? "learner" : "follower"
    }
  }

  /// Null where nothing is, 0 where it was compacted, or `[value, term, flags]`.
  private static func text(of cell: CellView) -> String {
    switch cell {
    case .missing: return nothing
    case .compacted: return "0"
    case .entry(let entry):
      let flags = [entry.approval == .leaderApproved, entry.isCommitted, entry.track == .fast, entry.differsFromLeader]
      let sum = flags.enumerated().reduce(0) { $0 + ($1.element ? 1 << $1.offset : 0) }
      return JSONText.array([JSONText.string(entry.tag), "\(entry.term)", "\(sum)"])
    }
  }
}
