import Raft
import Simulation
import StateSearch

@testable import Exploration

extension Explorer {
  /// Returns the names of the entries in a node's initial log, such as `N1` for the no-op of term 1 and `2x` for value x at index 2.
  func startLog(of node: NodeID) -> [String] {
    macroSteps?.beginning.model.log(of: node, macroSteps!.beginning.start) ?? []
  }

  private var table: NodeTable? { macroSteps?.beginning.model.table ?? singleMessages?.beginning.model.table }

  /// For each state that this search visited and `other` did not, returns a schedule that reaches the state. Both searches must set
  /// `keepsFingerprints`.
  func schedules(missedBy other: Explorer) -> [[ScheduleStep]] {
    guard let search = macroSteps else { return [] }
    var known = Set(other.macroSteps?.coverage.states ?? [])
    return search.coverage.states.enumerated().filter { known.insert($1).inserted }.map {
      search.steps(to: StateNumber($0.offset)).map(ScheduleStep.init(packed:))
    }
  }

  /// The distinct node states that the first CPU core has interned.
  var nodeStates: [NodeState] { table?.states ?? [] }

  /// Returns the states along `walkCount` random walks, and the model's fingerprint function.
  func samples(walkCount: Int) -> (states: [SystemState], fingerprint: (SystemState) -> Fingerprint)? {
    macroSteps?.beginning.model.samples(walkCount: walkCount) ?? singleMessages?.beginning.model.samples(walkCount: walkCount)
  }

  /// Returns a fingerprint of a node's state that includes node IDs, so that symmetric states are not merged.
  func fingerprint(of node: NodeState) -> Fingerprint? {
    table?.fingerprinter(of: node).exact
  }
}

extension ClusterModel {
  fileprivate func samples(walkCount: Int) -> (states: [SystemState], fingerprint: (SystemState) -> Fingerprint) {
    var model = self
    let starts = model.initialStates()
    var states: [SystemState] = []
    for way in 0..<walkCount {
      var state = starts[way % starts.count]
      for ordinal in 0..<40 as Range<UInt64> {
        var actions: [Action] = []
        model.listActions(in: state, into: &actions)
        if actions.isEmpty { break }
        let action = actions[Int(UInt64.drawn(seed: UInt64(way), ordinal: ordinal) % UInt64(actions.count))]
        if let next = model.next(after: action, from: state), model.isWithinBoundary(next) { state = next }
        states.append(state)
      }
    }
    return (states, model.fingerprint)
  }

  /// The names of the values in a node's log.
  fileprivate func log(of node: NodeID, _ state: SystemState) -> [String] {
    let entries = table.log(summary(state, Int(node) - 1).log).entries
    return entries.map { Content.name(ofCode: Content.code(of: $0, nodeCount: bounds.nodeCount)) }
  }
}
