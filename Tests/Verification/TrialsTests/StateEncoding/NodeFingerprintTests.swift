import Exploration
import Raft
import TestSupport
import Testing
import Trials

/// `fastraft explore` identifies a node's state by a fingerprint of its encoding, which ignores some fields. Ignoring a field that matters
/// would merge distinct states, so every ignored field must be listed in `NotInNodeFingerprint` with a reason. These tests mutate leader
/// state, candidate state and peer progress as whole values, not field by field.
@Suite("A node's search fingerprint covers every field", .serialized) struct NodeFingerprintTests {
  /// The structs whose fields are mutated individually.
  private static let flattenedTypes: Set = [
    "RawNode<MemoryStorage>", "Replica", "RaftLog", "FastProposer", "ProgressTracker", "SelfApprovedSlots",
  ]

  @Test(
    "Changing a field changes the fingerprint, at either search granularity",
    arguments: Sample.take(1, of: [Granularity.macroSteps, .singleMessages]))
  func fields(granularity: Granularity) throws {
    var bounds = ExplorationBounds(userIndexMax: 3, indexMax: 4, termMax: 2, valuesPerIndex: 2, crashesMax: 1, compactionsMax: 1)
    bounds.hasSlowDisks = true
    bounds.hasSlowApplication = true
    var explorer = Explorer(bounds: bounds, granularity: granularity)
    explorer.explore(states: 300)
    let nodes = explorer.nodeStates
    let samples = stride(from: 0, to: nodes.count, by: max(nodes.count / 40, 1)).map { nodes[$0] }
    var values = FoundValues(skipping: [])
    values.search(String?("stopped") as Any)
    var fresh = FreshSlots()
    fresh.refresh(2, ticks: 1)
    values.search(fresh)
    for node in samples { values.search(node) }
    var met: Set<String> = []
    for field in StoredField.all(of: NodeState.self, isFlattened: { Self.flattenedTypes.contains(typeName($0)) }) {
      met.insert(field.name)
      if NotInNodeFingerprint.reasons[field.name] != nil { continue }
      let isNoticed = samples.contains { node in
        let before = explorer.fingerprint(of: node)
        return values.values(of: field.type).contains { other in
          field.withValue(other, in: node) { explorer.fingerprint(of: $0) } != before
        }
      }
      #expect(isNoticed, "\(field.name): no other value changes the fingerprint")
    }
    for name in NotInNodeFingerprint.reasons.keys { #expect(met.contains(name), "\(name) is excepted, and there is no such field") }
  }
}
