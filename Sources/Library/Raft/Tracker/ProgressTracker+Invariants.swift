extension ProgressTracker {
  /// Checks etcd/raft's membership invariants and the progress of each member.
  package func checkInvariants() throws(BrokenInvariant) {
    do { try checkMembership() } catch { throw BrokenInvariant(description: "\(error)") }
    try checkProgress()
  }

  private func checkProgress() throws(BrokenInvariant) {
    for position in progress.indices {
      do { try progress[at: position].checkInvariants() } catch {
        throw BrokenInvariant(description: "of node \(progress.ids[position]): \(error)")
      }
    }
  }
}
