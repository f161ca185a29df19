import Raft

/// A saved copy of a disk, including the application's durable state.
struct SavedDisk: Hashable, Sendable {
  let storage: MemoryStorage
  let application: Application
  let confState: ConfState

  /// Returns whether this copy has the same term, vote, log and self-approved entries as `other`. The commit index and compaction are
  /// ignored because other nodes do not rely on them.
  func keepsPromises(of other: SavedDisk) -> Bool {
    let last = other.storage.lastIndex()
    func state(_ disk: SavedDisk) -> HardState {
      var state = disk.storage.hardState
      state.commit = 0
      return state
    }
    return state(self) == state(other) && storage.lastIndex() == last && storage.slots == other.storage.slots
      && (try? storage.term(at: last)) == (try? other.storage.term(at: last))
  }
}
