#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// The origin that this node presents and expects. Until it has caught up, that is the origin of the first peer that had one.
    var origin: Origin? {
      if isCatchingUp { return joinedOrigin ?? state.cluster.origin }
      return state.cluster.origin ?? joinedOrigin
    }

    /// Whether this node has adopted a peer's origin, and has none of that cluster's entries yet. Only other such nodes could elect it,
    /// and they would found a second cluster.
    var awaitsFirstEntries: Bool { joinedOrigin != nil && !hasLeadersEntries }

    /// Commits a new node to the cluster of a peer. The transport then closes the other connections.
    func adoptOrigin(from credentials: Credentials) {
      guard origin == nil, !hasLeadersEntries, credentials.origin != nil else { return }
      joinedOrigin = credentials.origin
      // These came over the other connections.
      delayedMessages = HeldMessages()
    }

    /// Whether this node leads, and must make sure of an origin before it appends a command.
    var owesOrigin: Bool {
      guard state.cluster.origin == nil else { return false }
      let status: BasicStatus = node.basicStatus
      return status.softState.role == .leader && status.hardState.term != originTerm
    }

    /// Appends an origin, unless the log has one that is not applied yet. Every `Ready` must have been processed.
    func proposeOrigin() throws {
      let next: LogIndex = state.appliedIndex + 1
      let end: LogIndex = node.storage.lastIndex() + 1
      let unapplied: [Entry] = try next < end ? node.storage.entries(from: next, to: end, sizeInBytesMax: .max) : []
      if !unapplied.contains(where: { Origin(entryData: $0.data) != nil }) {
        // A restored cluster begins with a snapshot of term 1, which holds no leader's entries.
        let origin = Origin(isLate: node.storage.snapshot().term > 1)
        guard (try? node.propose(origin.entryData)) != nil else { return }
      }
      originTerm = node.basicStatus.hardState.term
      scheduleWork()
    }
  }
#endif
