import ClusterView
import Raft
import TerminalUI

// What the nodes have in one column of the logs, by its position in `columns`.
extension ClusterView {
  /// Whether some entries are known by their terms alone, as in the Raft paper's figures. They need a colour for each term.
  var hasBareTerms: Bool { columns.indices.contains(where: hasBareTerm) }

  func hasBareTerm(at position: Int) -> Bool { nodes.contains { $0.cells[position].bareTerm(at: columns[position].index) != nil } }

  func hasSeveralTerms(at position: Int) -> Bool {
    let terms = terms(at: position)
    return terms.contains { $0 != terms[0] }
  }

  func position(of index: LogIndex) -> Int? {
    guard let first = columns.first?.index, index >= first, index - first < LogIndex(columns.count) else { return nil }
    return Int(index - first)
  }

  /// How a client's value was committed in a fast cluster.
  func track(at position: Int) -> (word: String, role: StyleRole)? {
    let hasValue = nodes.contains { $0.cells[position].hasEntry && !$0.cells[position].isNoOp }
    guard let track = columns[position].track, hasValue, fastTrack != .unsupported else { return nil }
    if columns[position].isRetried { return ("retried", .rival) }
    return track == .fast ? ("FAST", .committedFast) : ("classic", .committedClassic)
  }

  /// The value that some node knows to be committed at an index, if the index is in view or a recent request has it.
  func committedValue(at index: LogIndex) -> String? {
    let cell = position(of: index).flatMap { position in nodes.lazy.map { $0.cells[position] }.first { $0.state == .committed } }
    return cell?.value ?? requestDelays.last { $0.index == index && $0.commitEvent != nil }?.label
  }

  private func terms(at position: Int) -> [Term] { nodes.compactMap { $0.cells[position].term } }
}
