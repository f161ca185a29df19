/// Detects an application that does not store ``Ready/slotWrites``, such as one that keeps etcd/raft's loop. Its votes would promise entries
/// that a restart loses (rule R11), so the node holds its first votes back until it has found their slot in the storage.
///
/// Only nodes from the public initializer do this. It delays those votes by one `Ready`, which a replay need not repeat.
struct SlotStorageCheck: Sendable {
  /// A slot, and the sequence number of the write that stores it.
  struct Probe: Sendable {
    var index: LogIndex
    var content: ContentID
    var sequence: UInt64
  }

  /// Whether the storage has yet to show that it keeps slots.
  var isActive: Bool = false
  var hardStateAtStart = HardState()
  var probe: Probe?
  var heldVotes: [Message] = []

  var isWaiting: Bool { probe != nil }
  var hasVotesToRelease: Bool { !heldVotes.isEmpty && !isWaiting }

  /// Moves the fast votes out of `messages`, except for the node's own.
  mutating func holdVotes(in messages: inout [Message]) {
    let isHeld: (Message) -> Bool = { $0.kind == .fastVote && !$0.reject && $0.to != $0.from }
    heldVotes += messages.filter(isHeld)
    messages.removeAll(where: isHeld)
  }
}

extension RawNode {
  /// Releases the votes whose slot was found, and holds those of `ready` if a slot is still being written.
  mutating func exchangeHeldVotes(in ready: inout Ready) {
    var released: [Message] = []
    if slotCheck.isWaiting {
      // A slow write can be acknowledged after the log has covered its slot, so look for slots meanwhile.
      if (try? replica.log.storage.initialState())?.slots.isEmpty == false { slotCheck.isActive = false }
    } else {
      swap(&released, &slotCheck.heldVotes)
      if slotCheck.isActive && !ready.slotWrites.isEmpty { probeHighestSlot() }
    }
    if slotCheck.isActive && slotCheck.isWaiting {
      slotCheck.holdVotes(in: &ready.messages)
      for position in ready.messages.indices where ready.messages[position].kind == .storageAppend {
        slotCheck.holdVotes(in: &ready.messages[position].responses)
      }
    }
    if !released.isEmpty { ready.messages.insert(contentsOf: released, at: 0) }
  }

  private mutating func probeHighestSlot() {
    guard let slot: Entry = replica.slots.entry(at: replica.slots.lastIndex) else { return }
    slotCheck.probe = SlotStorageCheck.Probe(index: slot.index, content: slot.content, sequence: replica.slots.sequence)
  }

  /// Looks for the probed slot once the application has done the writes up to `sequence`, and halts the node if the slot is missing.
  mutating func checkSlotIsStored(through sequence: UInt64) {
    guard let probe: SlotStorageCheck.Probe = slotCheck.probe, sequence >= probe.sequence else { return }
    if slotCheck.isActive, let stored: InitialState = try? replica.log.storage.initialState() {
      // Nothing can be learned from a storage that always returns the state in which it was opened.
      slotCheck.isActive = stored.slots.isEmpty && stored.hardState != slotCheck.hardStateAtStart
      let isNeeded: Bool = replica.log.storage.lastIndex() < probe.index && replica.slots.entry(at: probe.index)?.content == probe.content
      if slotCheck.isActive && isNeeded { return haltWithoutSlot(at: probe.index) }
    }
    slotCheck.probe = nil
  }

  private mutating func haltWithoutSlot(at index: LogIndex) {
    replica.halt(
      "the storage lacks the self-approved entry at index \(index), so a restart could lose a committed entry; with enableFastPath, "
        + "write the whole Ready.storageWrite, including its slotWrites, and return the slots from Storage.initialState() (R11)")
  }
}
