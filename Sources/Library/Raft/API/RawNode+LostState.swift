/// Rule D6: a node that has lost state must stay halted after a restart, whatever its application stores and however it stops.
///
/// The node gives its storage a note at once. But the storage may be a copy of a log that the application keeps elsewhere, and an earlier
/// asynchronous write may still overwrite the note. So the mark is also in a last `Ready`, and the node reports the halt only when that has
/// been written.
extension RawNode {
  @inline(never)
  mutating func storeLostState() {
    guard checksStorage, let stored: HardState = try? replica.log.storage.initialState().hardState, !stored.marksLostState else { return }
    do throws(StorageError) { try storage.store(.lostState(stored.withLostState)) } catch {
      replica.note(.error, "\(replica.name) cannot store that it has lost state: \(error)")
    }
  }

  /// The response to the asynchronous write of the mark.
  var acknowledgementOfLoss: Message {
    var response = Message(acknowledgingTerm: replica.term, to: replica.id, fastPath: replica.fastPath)
    response.vote = HardState.lostStateMark
    return response
  }

  /// Ignores a storage thread's response, unless it is to the write of the mark. An error could make the thread stop before that write.
  mutating func stepWhileStoringLoss(_ response: Message) {
    if response.vote == HardState.lostStateMark { replica.isStoringLoss = false }
  }
}
