import Raft
import RaftSimulation

/// An index at which the next leader's log is not settled, with what each node holds there.
package struct OpenIndex: Sendable {
  package struct Value: Sendable {
    package let entry: Entry
    /// The name in a table, such as `x` or `no-op t3`.
    package fileprivate(set) var label: String = ""
    /// The name in a sentence, such as `‘x’` or `the no-op of term 3`.
    package fileprivate(set) var phrase: String = ""
    package fileprivate(set) var holders: [NodeID] = []
    /// Whether it is committed, even if no running node knows that.
    package let isCommitted: Bool
  }

  package struct Holding: Sendable {
    /// A position in ``OpenIndex/values``.
    package let value: Int
    package let isSelfApproved: Bool
  }

  /// Each open index is worked out for every quorum, so a long backlog is cut off here.
  package static let countMax: Int = 64

  package let index: LogIndex
  package private(set) var values: [Value] = []
  package private(set) var holdings: [NodeID: Holding] = [:]

  /// - Parameter reported: Entries that voters have reported, and may no longer hold.
  private init(_ index: LogIndex, in cluster: Cluster, reported: [Entry]) {
    self.index = index
    for node in cluster.nodes {
      let approved = index < node.firstLogIndex ? cluster.commits[index]?.entry : node.logEntry(at: index)
      guard let entry = approved ?? node.entry(at: index) else { continue }
      let position = add(entry, in: cluster)
      values[position].holders.append(node.id)
      holdings[node.id] = Holding(value: position, isSelfApproved: approved == nil)
    }
    for entry in reported where entry.index == index { _ = add(entry, in: cluster) }
    for position in values.indices { name(position, isFastPath: cluster.settings.fastPath) }
  }

  /// The first ``countMax`` open indexes, and the number of the others.
  static func all(in cluster: Cluster, reported: [Entry] = []) -> (indexes: [OpenIndex], omittedCount: Int) {
    let commits = cluster.nodes.map { $0.currentHardState.commit }
    // A broken rule or a faulty disk can lose even a committed entry.
    let isSound = cluster.settings.mutants.isEmpty && cluster.diskFaults.isEmpty
    let settled = (isSound ? commits.max() : commits.min()) ?? 0
    func isOpen(_ entry: Entry) -> Bool {
      guard entry.index <= settled else { return !cluster.nodes.allSatisfy { cluster.isInLog(entry, of: $0) } }
      return cluster.commits[entry.index].map { !cluster.isSameEntry($0.entry, entry) } ?? false
    }
    var open = Set(reported.map { $0.index })
    for node in cluster.nodes {
      for entry in node.logEntries(from: min(node.currentHardState.commit, settled) + 1) + node.slotEntries
      where !open.contains(entry.index) && isOpen(entry) {
        open.insert(entry.index)
      }
    }
    return (open.sorted().prefix(countMax).map { OpenIndex($0, in: cluster, reported: reported) }, max(open.count - countMax, 0))
  }

  func position(of content: ContentID) -> Int? { content.isNone ? nil : values.firstIndex { $0.entry.content == content } }

  private mutating func add(_ entry: Entry, in cluster: Cluster) -> Int {
    if let known = values.firstIndex(where: { cluster.isSameEntry($0.entry, entry) }) { return known }
    values.append(Value(entry: entry, isCommitted: cluster.commits[index].map { cluster.isSameEntry($0.entry, entry) } ?? false))
    return values.count - 1
  }

  /// Names a value so that it differs from the others at the index.
  private mutating func name(_ position: Int, isFastPath: Bool) {
    let entry = values[position].entry
    let value = EntryValue(entry)
    var label = value.displayText
    var phrase = value.quoted
    if label == "\(index).\(entry.term)" {
      // The entry was given by its term alone.
      label = "t\(entry.term)"
      phrase = "the entry of term \(entry.term)"
    } else if value == .noop {
      label += values.count { $0.entry.data.isEmpty } > 1 ? " t\(entry.term)" : ""
      phrase = "the no-op of term \(entry.term)"
    } else if values.count(where: { EntryValue($0.entry) == value }) > 1 {
      let origin = isFastPath ? "\(entry.content)" : "t\(entry.term)"
      label += " \(origin)"
      phrase += " (\(origin))"
    }
    values[position].label = label
    values[position].phrase = phrase
  }
}
