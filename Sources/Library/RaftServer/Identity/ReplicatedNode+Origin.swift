#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// The origin that this node presents and expects. Until it has caught up, that is the origin of the first peer that had one.
    var origin: Origin? {
      if isCatchingUp { return joinedOrigin ?? state.cluster.origin }
      return state.cluster.origin ?? joinedOrigin
    }

    /// Whether this node leads, and must make sure of an origin before it appends a command. A restored cluster has a generation instead.
    var owesOrigin: Bool {
      guard state.cluster.origin == nil, state.cluster.generation == nil else { return false }
      let status: BasicStatus = node.basicStatus
      return status.softState.role == .leader && status.hardState.term != originTerm
    }

    /// Appends an origin, unless the log has one that is not applied yet. Every `Ready` must have been processed.
    func proposeOrigin() throws {
      let next: LogIndex = state.appliedIndex + 1
      let end: LogIndex = node.storage.lastIndex() + 1
      let unapplied: [Entry] = try next < end ? node.storage.entries(from: next, to: end, sizeInBytesMax: .max) : []
      if !unapplied.contains(where: { Origin(entryData: $0.data) != nil }) {
        let origin = Origin(isLate: !node.storage.snapshot().isEmpty)
        guard (try? node.propose(origin.entryData)) != nil else { return }
      }
      originTerm = node.basicStatus.hardState.term
      scheduleWork()
    }
  }
#endif
