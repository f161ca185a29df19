import Raft
import RaftSimulation

/// A write that is waiting for a node's slow disk.
public struct WriteView: Hashable, Sendable {
  public var node: NodeID
  /// The number of writes ahead of this one in the node's queue.
  public var position: Int
  public var write: StorageWrite

  /// A description of the write, such as `3 a, 4 b; term 2, vote for S1, commit 2`.
  public var text: String {
    var parts: [String] = []
    if let snapshot = write.snapshot { parts.append("snapshot at \(snapshot.index)") }
    let entries = write.entries.map { "\(EntryValue($0).tag) at \($0.index)" }
    if !entries.isEmpty { parts.append(entries.joined(separator: ", ")) }
    let slots = write.slotWrites.compactMap { write -> String? in
      if case .insert(let entry) = write { "\(EntryValue(entry).tag) at \(entry.index)" } else { nil }
    }
    if !slots.isEmpty { parts.append("self-approved \(slots.joined(separator: ", "))") }
    if let state = write.hardState {
      parts.append("term \(state.term)" + (state.vote.map { ", vote for \(nodeName($0))" } ?? "") + ", commit \(state.commit)")
    }
    return parts.isEmpty ? "removal of old self-approved entries" : parts.joined(separator: "; ")
  }

  /// Whether a storage write request (`MsgStorageAppend`) contains the entry.
  static func holds(_ message: Message, _ entry: Entry, _ approval: EntryView.Approval) -> Bool {
    let write = message.storageWrite
    switch approval {
    case .leaderApproved: return write.entries.contains { $0.index == entry.index && $0.term == entry.term }
    case .selfApproved:
      return write.slotWrites.contains {
        if case .insert(let held) = $0 { held.index == entry.index && held.content == entry.content } else { false }
      }
    }
  }
}
