import Raft
import RaftSimulation

extension Explainer {
  /// What a write makes durable, in few words: `2 ‘a’`, `its vote for S1 in term 2`.
  func words(for write: StorageWrite) -> String {
    var parts: [String] = []
    if let snapshot = write.snapshot { parts.append("the snapshot at \(snapshot.index)") }
    if let first = write.entries.first, let last = write.entries.last {
      let tags = write.entries.count > 3 ? "" : " " + write.entries.map { EntryValue($0).quoted }.joined(separator: ", ")
      parts.append("\(indexes(first.index, last.index))\(tags)")
    }
    let slots = write.slotWrites.compactMap { change -> Entry? in if case .insert(let entry) = change { entry } else { nil } }
    if !slots.isEmpty { parts.append("slot " + slots.map { "\($0.index) \(EntryValue($0).quoted)" }.joined(separator: ", ")) }
    if parts.isEmpty { parts = write.hardState.map { [words(for: $0)] } ?? [] }
    return parts.isEmpty ? "nothing new" : parts.joined(separator: " and ")
  }

  /// The part of a hard state that is new.
  private func words(for state: HardState) -> String {
    if let vote = state.vote { return "its vote for \(nodeName(vote)) in term \(state.term)" }
    if state.term > 0 { return "its term \(state.term)" }
    return state.incarnation > 0 ? "the number of its start (\(state.incarnation))" : "its commit index"
  }
}

extension StorageWrite {
  /// Whether it holds something that others rely on once they are told of it. A commit index alone promises nothing.
  var promises: Bool { snapshot != nil || !entries.isEmpty || !slotWrites.isEmpty || hardState?.term ?? 0 > 0 }
}
