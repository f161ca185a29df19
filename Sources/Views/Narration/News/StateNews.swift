import ClusterView
import Explanations
import Raft
import Runs
import Simulation

/// The changes of role, term and log in a step that has no other news. Only a step without any is quiet.
struct StateNews {
  private enum Change: Equatable {
    /// The term is nil if it is unchanged.
    case role(from: Role, to: Role, term: Term?)
    case stored(EntryValue, LogIndex)
  }

  let step: StepFacts
  /// The step's outer records.
  let records: [EventRecord]

  var items: [NewsItem] {
    if records.allSatisfy({ $0.isRoutine && $0.touched.isEmpty }) { return [] }
    let changes = roleChanges(in: records) + logChanges(in: records)
    return Group.groups(of: changes) { $0.change == $1.change }.map { group in
      let subject = Subject(group.values.map { $0.node })
      return NewsItem(.stateChange, event: group.lastEvent, .neutral, Self.words(for: group.first.change, subject) + ".", about: subject)
    }
  }

  private func roleChanges(in records: [EventRecord]) -> [Occurrence<(node: NodeID, change: Change)>] {
    step.cluster.nodes.compactMap { node in
      guard let old = records[0].context.summary(of: node.id), let new = node.raft else { return nil }
      guard old.role != new.role || old.term != new.term else { return nil }
      let cause = records.last { record in
        let before = record.context.summary(of: node.id)
        return before?.role != new.role || before?.term != new.term
      }
      let change = Change.role(from: old.role, to: new.role, term: old.term == new.term ? nil : new.term)
      return cause.map { Occurrence(event: $0.number, value: (node.id, change)) }
    }
  }

  private func logChanges(in records: [EventRecord]) -> [Occurrence<(node: NodeID, change: Change)>] {
    var changes: [Occurrence<(node: NodeID, change: Change)>] = []
    for record in records {
      // A slow disk gets an entry in a later event than the node's memory does.
      var places = record.touched
      for case .decision(let node, .slotFilled(let index, _, _, _, _)) in record.facts {
        places.append(TouchedEntry(node: node, index: index))
      }
      for place in places {
        guard let entry = step.cluster.node(place.node)?.entry(at: place.index) else { continue }
        let change = Change.stored(EntryValue(entry), place.index)
        changes.append(Occurrence(event: record.number, value: (place.node, change)))
      }
    }
    return changes
  }

  private static func words(for change: Change, _ subject: Subject) -> String {
    switch change {
    case .stored(let value, let index): return "\(subject.says("store")) \(value.newsName) at index \(index)"
    case .role(let old, let new, let term):
      var deeds: [String] = []
      if old != new && new == .follower {
        deeds.append("\(subject.isOne ? "gives" : "give") up \(subject.own(old == .preCandidate ? "pre-vote" : "campaign"))")
      } else if old != new {
        deeds.append(subject.isOne ? "becomes a \(new.word)" : "become \(new.word)s")
      }
      if let term { deeds.append("\(subject.isOne ? "moves" : "move") to term \(term)") }
      return "\(subject.names) \(deeds.joined(separator: " and "))"
    }
  }
}
