import Raft
import RaftSimulation

/// A write that waits for a node's slow disk.
public struct WriteView: Hashable, Sendable {
  /// The node.
  public var node: NodeID
  /// How many writes of the node go before it.
  public var position: Int
  /// What is to be written.
  public var write: StorageWrite

  /// What is to be written, in words: `entries 3 a, 4 b; vote for S1 in term 2`.
  public var text: String {
    var parts: [String] = []
    if let snapshot = write.snapshot { parts.append("snapshot at \(snapshot.index)") }
    let entries = write.entries.map { "\($0.index) \(EntryValue($0).tag)" }
    if !entries.isEmpty { parts.append(entries.joined(separator: ", ")) }
    let slots = write.slotWrites.compactMap { write -> String? in
      if case .insert(let entry) = write { "\(entry.index) \(EntryValue(entry).tag)" } else { nil }
    }
    if !slots.isEmpty { parts.append("self-approved \(slots.joined(separator: ", "))") }
    if let state = write.hardState {
      parts.append("term \(state.term)" + (state.vote.map { ", vote for \(nodeName($0))" } ?? "") + ", commit \(state.commit)")
    }
    return parts.isEmpty ? "slots that are covered" : parts.joined(separator: "; ")
  }

  /// Whether a message to the node's append thread carries the entry.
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
