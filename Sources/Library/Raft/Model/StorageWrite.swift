/// Everything that one ``Ready``, or one message to the append thread, requires storage to persist atomically.
///
/// An append, a truncation, the conversion of truncated entries into self-approved entries, and the vote that accompanies them must survive
/// a crash together or not at all (rule R11).
public struct StorageWrite: Hashable, Sendable {
  /// The new hard state, if it changed.
  public var hardState: HardState?
  /// The snapshot to install before the entries, if any.
  public var snapshot: Snapshot?
  /// Log entries to append. They replace all existing entries from the first one's index onward.
  public var entries: [Entry]
  /// Changes to the self-approved entries, in order.
  public var slotWrites: [SlotWrite]

  /// Creates an empty write.
  public init() {
    entries = []
    slotWrites = []
  }

  /// Creates a write. Omitted parts leave storage unchanged.
  public init(hardState: HardState? = nil, snapshot: Snapshot? = nil, entries: [Entry] = [], slotWrites: [SlotWrite] = []) {
    self.hardState = hardState
    self.snapshot = snapshot
    self.entries = entries
    self.slotWrites = slotWrites
  }

  /// Whether there is nothing to write.
  public var isEmpty: Bool { hardState == nil && snapshot == nil && entries.isEmpty && slotWrites.isEmpty }
}
