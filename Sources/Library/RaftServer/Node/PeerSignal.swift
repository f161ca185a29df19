#if RealNodes
  import Raft

  /// A notice from one server to another, for peers whose ``Credentials/level`` is 2 or higher. It travels as a ``SnapshotSignal`` does, with
  /// other tags.
  enum PeerSignal {
    /// The sender's run is no longer provisional. See ``ProvisionalRuns``.
    case runConfirmed(id: UInt64)
    /// The entry at `index` has removed the receiver from the cluster. The leader sends it nothing more, so it might never apply that entry.
    case removed(index: LogIndex, request: RequestID)

    init?(_ message: Message) {
      guard message.kind == .readIndexResponse else { return nil }
      switch message.context.first {
      case 4: self = .runConfirmed(id: message.index)
      case 5: self = .removed(index: message.index, request: RequestID(prefixOf: Array(message.context.dropFirst())) ?? .unset)
      default: return nil
      }
    }

    func message(from sender: NodeID, to receiver: NodeID) -> Message {
      var message: Message = Message(kind: .readIndexResponse, to: receiver, from: sender)
      switch self {
      case .runConfirmed(let id): (message.context, message.index) = ([4], id)
      case .removed(let index, let request): (message.context, message.index) = ([5] + request.bytes, index)
      }
      return message
    }
  }

  extension ReplicatedNode {
    /// Sends a signal to those of `peers` that understand it.
    func signal(_ signal: PeerSignal, to peers: [NodeID]) {
      transport.send(peers.filter { peerLevels[$0, default: 0] >= 2 }.map { signal.message(from: config.raft.id, to: $0) })
    }

    /// Handles a ``PeerSignal``. Returns false for any other message.
    func interceptSignal(_ message: Message) -> Bool {
      switch PeerSignal(message) {
      case .runConfirmed(let id)?: if runs.peers[message.from]?.identity.runID == id { confirmRun(of: message.from) }
      case .removed(let index, let request)?:
        removalIndex = max(removalIndex ?? 0, index)
        if isRemoved { changes.applied(request, session: session, isJoint: false) }
      case nil: return false
      }
      return true
    }
  }
#endif
