import ClusterView
import Raft
import Simulation

/// Gives each value the first colour that no open value had when it was proposed. It keeps that colour, also at another index.
struct ValueColours {
  private struct Holder {
    let value: EntryValue
    let number: Int
    /// The event that committed the value.
    let end: Int
  }

  private let registry: ValueRegistry
  /// Oldest first.
  private var holders: [Holder] = []

  /// Colours are dealt from the start of the previous block of requests, so that a long run costs no more than a short one.
  private static let blockLength: Int = 32

  /// - Parameter selfApproved: The values in view. Those that no recent request wrote, as in a given state, take the colours that are left.
  init(_ cluster: Cluster, selfApproved: [ContentID]) {
    registry = cluster.values
    let records = cluster.requestHistory.records
    let start = max(records.count / Self.blockLength - 1, 0) * Self.blockLength
    for record in records[start...] where !record.isRead { add(record.value, from: record.event, to: record.commit?.event ?? .max) }
    for value in selfApproved.compactMap(registry.value) where !holders.contains(where: { $0.value == value }) {
      add(value, from: .max - 1, to: .max)
    }
  }

  private mutating func add(_ value: EntryValue, from start: Int, to end: Int) {
    let open = holders.filter { $0.end > start }
    func lastUse(of number: Int) -> Int { open.lastIndex { $0.number == number } ?? -1 }
    // If every colour is taken, the oldest value is the most likely to have been lost.
    let leastRecent = (0..<ValueColour.count).min { lastUse(of: $0) < lastUse(of: $1) } ?? 0
    let own = open.last { $0.value == value }?.number
    holders.append(Holder(value: value, number: own ?? leastRecent, end: end))
  }

  func number(ofValue value: EntryValue) -> Int { holders.last { $0.value == value }?.number ?? 0 }

  func number(of content: ContentID) -> Int { registry.value(of: content).map(number(ofValue:)) ?? 0 }

  /// Lower for a value that was proposed earlier.
  func order(of content: ContentID) -> Int {
    let value = registry.value(of: content)
    return holders.lastIndex { $0.value == value } ?? -1
  }
}
