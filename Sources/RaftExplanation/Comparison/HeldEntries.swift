import Raft
import RaftSimulation

/// The entries in a node's log and slots.
struct HeldEntries {
  /// An entry, and who approved it.
  struct Held: Hashable {
    var entry: Entry
    var isSlot: Bool
  }

  /// The first index that is not compacted.
  let first: LogIndex
  private let approved: [Entry]
  private let slots: [Entry]

  init(_ node: SimulatedNode) {
    let disk = node.disk
    first = node.raft?.replica.log.firstIndex ?? disk.firstIndex()
    approved =
      node.raft?.replica.log.allEntries
      ?? (try? disk.entries(from: disk.firstIndex(), to: disk.lastIndex() + 1, sizeInBytesMax: .max)) ?? []
    slots = node.raft?.replica.slots.entries ?? disk.slots
  }

  var last: LogIndex { max(approved.last?.index ?? 0, slots.last?.index ?? 0) }

  func entry(at index: LogIndex) -> Held? {
    if let start = approved.first?.index, index >= start, index - start < LogIndex(approved.count) {
      return Held(entry: approved[Int(index - start)], isSlot: false)
    }
    return slots.first { $0.index == index }.map { Held(entry: $0, isSlot: true) }
  }

  /// Two different entries in the notation of the log matrix, with their identifiers if they look alike.
  static func texts(_ one: Held?, _ other: Held?) -> (String, String) {
    let texts = (text(of: one), text(of: other))
    guard texts.0 == texts.1, let one, let other else { return texts }
    return ("\(texts.0) with ID \(one.entry.content)", "\(texts.1) with ID \(other.entry.content)")
  }

  private static func text(of held: Held?) -> String {
    guard let held else { return "nothing" }
    let text = "\(EntryValue(held.entry).tag)\(held.entry.term)"
    return held.isSlot ? "(\(text))" : "[\(text)]"
  }
}
