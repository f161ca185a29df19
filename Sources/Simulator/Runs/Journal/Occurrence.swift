import Raft
import Simulation

/// One time that a ``Happening`` came about.
struct Occurrence: Hashable, Sendable {
  let event: Int
  let kind: Happening.Kind
  let nodes: [NodeID]
  let values: [EntryValue]

  /// - Parameter state: The cluster just after the event.
  static func all(in record: EventRecord, leadingTo state: Cluster) -> [Occurrence] {
    var found: [Occurrence] = []
    func add(_ kind: Happening.Kind, at nodes: [NodeID], _ values: [EntryValue] = []) {
      found.append(Occurrence(event: record.number, kind: kind, nodes: nodes, values: values))
    }
    for development in record.developments {
      switch development {
      case .elected(let node, _):
        add(.elected, at: [node])
        let recovered = state.values(recoveredBy: node, in: record)
        if !recovered.isEmpty { add(.recovered, at: [node], recovered) }
      case .truncated(let node, let first, let dropped, _, _):
        add(.truncated, at: [node], dropped)
        let gone = dropped.indices.filter { state.loggedValue(at: first.advanced(by: $0), of: node) != dropped[$0] }
        if !gone.isEmpty { add(.overwritten, at: [node], gone.map { dropped[$0] }) }
      case .replaced(let node, _, let old, _): add(.overwritten, at: [node], [old])
      case .retried(let node, let value, _, _): add(.retried, at: [node], [value])
      case .moved(let node, let value, _, _): add(.moved, at: [node], [value])
      case .lost(let request, let value): add(.lost, at: [state.requestHistory.records[request].node], [value])
      case .duplicated(let index, let value, _): add(.duplicated, at: state.commits[index]?.request.map { [$0.client] } ?? [], [value])
      case .voteSplit(let split): add(.splitVote, at: split.shares.map { $0.candidate })
      default: break
      }
    }
    return found
  }
}

extension Cluster {
  fileprivate func loggedValue(at index: LogIndex, of id: NodeID) -> EntryValue? { node(id)?.logEntry(at: index).map { EntryValue($0) } }

  /// What the voters reported, and the uncommitted requests that the new leader had in its log.
  fileprivate func values(recoveredBy leader: NodeID, in record: EventRecord) -> [EntryValue] {
    var indexes: Set<LogIndex> = []
    for case .decision(leader, .recovered(let index, _, _, _, _)) in record.facts { indexes.insert(index) }
    for request in requestHistory.records where request.keptBy == leader {
      let wasUncommitted = request.commit?.event ?? .max >= record.number
      if wasUncommitted { indexes.insert(request.index) }
    }
    return indexes.sorted().compactMap { loggedValue(at: $0, of: leader) }
  }
}
