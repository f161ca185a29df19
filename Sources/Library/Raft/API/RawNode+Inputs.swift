extension RawNode {
  /// Replays a recorded input. Errors are ignored, because the original call failed in the same way.
  ///
  /// - Returns: The `Ready` if the input is `.ready`, otherwise nil.
  package mutating func take(_ input: NodeInput) -> Ready? {
    switch input {
    case .bootstrap(let peers): try? bootstrap(peers: peers)
    case .tick: tick()
    case .tickQuiesced: tickQuiesced()
    case .campaign: try? campaign()
    case .propose(let payloads): _ = try? propose(batch: payloads)
    case .proposeConfChange(let change): _ = try? proposeConfChange(change)
    case .applyConfChange(let change): _ = try? applyConfChange(change)
    case .step(let message): try? step(message)
    case .reportUnreachable(let id): reportUnreachable(id)
    case .reportSnapshot(let id, let succeeded): reportSnapshot(id, succeeded: succeeded)
    case .transferLeader(let id): transferLeader(to: id)
    case .forgetLeader: try? forgetLeader()
    case .readIndex(let context): readIndex(context: context)
    case .suspendFastProposals(let suspends): fastProposalsSuspended = suspends
    case .suspendDirectCommits(let suspends): directCommitsSuspended = suspends
    case .ready: return ready()
    case .advance: advance()
    case .compacted, .snapshotRead: break
    }
    return nil
  }
}

extension RawNode where Store == MemoryStorage {
  /// Replays an input from a node's recording. Unlike `take(_:)`, this method also updates the storage to reflect the compactions and
  /// snapshots that the recorded node observed. The caller must persist the returned `Ready`.
  ///
  /// - Throws: ``BrokenInvariant`` if the input is impossible in the current state. The node is left unchanged.
  package mutating func follow(_ input: NodeInput) throws(BrokenInvariant) -> Ready? {
    switch input {
    case .compacted(let first) where first > storage.firstIndex():
      do throws(StorageError) { try storage.discardEntries(through: first - 1) } catch {
        throw BrokenInvariant(description: "its storage cannot have begun at \(first): \(error)")
      }
    case .snapshotRead(let snapshot): storage.replaceSnapshot(by: snapshot)
    case .ready: try invariant(stepsOnAdvance.isEmpty, "it takes a Ready while another one is outstanding")
    case .advance: try invariant(!isAsync, "it calls advance() although its writes are asynchronous")
    default: break
    }
    return take(input)
  }
}

extension RawNode {
  /// Starts recording the node's inputs to `recorder`, or stops if it is nil.
  package mutating func record(to recorder: (any InputRecorder)?) {
    replica.recorder = recorder
    if recorder != nil { beginRecording() }
  }

  /// Passes the input just processed to the recorder, if there is one.
  @inline(__always)
  mutating func noteInput(_ input: @autoclosure () -> NodeInput) {
    if replica.isRecorded { noteRecorded(input()) }
  }

  @inline(never)
  private mutating func noteRecorded(_ input: NodeInput) {
    guard let recorder = replica.recorder else { return }
    if recorder.note(input, &replica) { beginRecording() }
  }

  /// Gives the recorder a copy of the node and its storage, from which later inputs can be replayed.
  private func beginRecording() {
    do throws(StorageError) {
      replica.recorder?.begin(with: try RawNode<MemoryStorage>(copying: self))
    } catch { replica.recorder?.stop(error) }
  }
}
