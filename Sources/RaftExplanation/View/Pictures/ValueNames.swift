import ClusterView
import Raft
import RaftSimulation

/// Names values consistently across the pictures of one moment.
struct ValueNames {
  private let labels: ValueLabels
  /// The first value proposed on the fast track for each index.
  private var firstProposals: [LogIndex: ContentID] = [:]

  static let labelLength: Int = 12

  init(history: MessageHistory, cluster: Cluster, rows: [NodeRow]) {
    var values: [String] = history.notes.compactMap(\.value)
    for item in (history.messages.map(\.item) + cluster.network.messages).sorted(by: { $0.number < $1.number }) {
      let entries: [Entry] = item.message.entries
      values += (entries.prefix(2) + entries.suffix(1)).map(\.displayValue)
      guard item.message.kind == .fastProposal else { continue }
      for entry in entries where firstProposals[entry.index] == nil { firstProposals[entry.index] = entry.content }
    }
    for case .entry(let entry) in rows.flatMap(\.cells) {
      values.append(entry.value.displayText)
      if entry.approval == .selfApproved, firstProposals[entry.index] == nil { firstProposals[entry.index] = entry.content }
    }
    labels = ValueLabels(values, length: Self.labelLength)
  }

  func label(_ text: String) -> String {
    let label: String = labels[text]
    return label.utf8.count > 8 * Self.labelLength ? String(label.prefix(2 * Self.labelLength)) + "…" : label
  }

  func label(_ entry: Entry) -> String { label(entry.displayValue) }

  /// `x`, `x,y` or `x…z`.
  func label(_ entries: [Entry]) -> String {
    guard entries.count > 2, let first = entries.first, let last = entries.last else { return entries.map(label).joined(separator: ",") }
    return "\(label(first))…\(label(last))"
  }

  func isRival(_ content: ContentID, at index: LogIndex) -> Bool { firstProposals[index].map { $0 != content } ?? false }
}

extension EntryValue {
  /// The value as the pictures show it. A user's value that reads `no-op` is quoted.
  var displayText: String { self == .noop ? "no-op" : tag == "no-op" ? "\"no-op\"" : tag }
}

extension Entry {
  var displayValue: String { EntryValue(self).displayText }
}
