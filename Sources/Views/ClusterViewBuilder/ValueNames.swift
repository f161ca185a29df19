import ClusterView
import Explanations
import Raft
import Simulation
import TextFormats

/// Abbreviates values for display, so that a value has the same label in every pane.
package struct ValueNames {
  private let labels: ValueLabels
  private let registry: ValueRegistry
  let colours: ValueColours

  private(set) var valuesByLabel: [String: String] = [:]

  package static let labelLength: Int = 12
  private static let recentCountMax: Int = 4

  package init(history: MessageHistory, cluster: Cluster, window: LogWindow) {
    registry = cluster.values
    var values: [String] = history.notes.compactMap { $0.value }
    var recent: [[UInt8]] = []
    func add(_ item: InFlightMessage) {
      let entries: [Entry] = item.message.entries
      for position in entries.indices where position < 2 || position == entries.count - 1 {
        // Decoding is expensive, and neighbouring messages mostly carry the same value.
        let data = entries[position].data
        if recent.contains(data) && !data.isEmpty { continue }
        values.append(entries[position].displayValue)
        if recent.count == Self.recentCountMax { recent.removeLast() }
        recent.insert(data, at: 0)
      }
    }
    let ended = history.messages
    for position in ended.indices where !ended[position].item.message.entries.isEmpty { add(ended[position].item) }
    let inFlight = cluster.network.messages
    for position in inFlight.indices where !inFlight[position].message.entries.isEmpty { add(inFlight[position]) }
    values += window.texts + history.board.logs.removedValues
    colours = ValueColours(cluster, selfApproved: window.selfApproved.map { $0.content })
    labels = ValueLabels(values, length: Self.labelLength)
    for value in values { valuesByLabel[label(value)] = value }
  }

  func label(_ text: String) -> String {
    let label: String = labels[text]
    return label.utf8.count > 8 * Self.labelLength ? String(label.prefix(2 * Self.labelLength)) + "…" : label
  }

  /// Returns the label of an entry's value. A vote may carry only a content ID and no payload, in which case the value is looked up.
  func label(_ entry: Entry) -> String {
    label((entry.data.isEmpty ? registry.value(of: entry.content)?.displayText : nil) ?? entry.displayValue)
  }

  func label(of content: ContentID) -> String? { registry.value(of: content).map { label($0.displayText) } }

  /// Returns a label for a batch of entries: `x` or `x,y`, or `x…z` if there are more than two. Equal ends would hide the
  /// values between them, so such a batch is only counted.
  func label(_ entries: [Entry]) -> String {
    guard entries.count > 2, let first = entries.first, let last = entries.last else { return entries.map(label).joined(separator: ",") }
    return label(first) == label(last) ? "\(entries.count) entries" : "\(label(first))…\(label(last))"
  }
}
