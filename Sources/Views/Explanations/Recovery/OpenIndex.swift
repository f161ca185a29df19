import Raft
import Simulation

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
    fileprivate let isReported: Bool
    /// The disk faults that erased an entry at its index.
    let diskFaults: [DiskFault]

    /// A sentence to append that names those disks, or nothing.
    var diskFaultRemark: String { diskFaults.isEmpty ? "" : " \(diskFaults.phrase.asSentence)." }

    /// False for a value that only a message in flight, or a lost write, would bring here.
    package var isPresent: Bool { !holders.isEmpty || isCommitted || isReported }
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

  /// - Parameter entries: The values, which need not all be on a node of this cluster.
  private init(_ index: LogIndex, in cluster: Cluster, entries: [Entry], reported: [Entry]) {
    self.index = index
    let diskFaults = cluster.diskFaults.filter { $0.erased(index) }
    for entry in entries {
      let isCommitted = cluster.commits[index].map { cluster.isSameEntry($0.entry, entry) } ?? false
      let isReported = reported.contains { $0.index == index && cluster.isSameEntry($0, entry) }
      values.append(Value(entry: entry, isCommitted: isCommitted, isReported: isReported, diskFaults: diskFaults))
    }
    for node in cluster.nodes {
      let approved = cluster.approvedEntry(of: node, at: index)
      guard let entry = approved ?? node.entry(at: index), let position = position(of: entry, in: cluster) else { continue }
      values[position].holders.append(node.id)
      holdings[node.id] = Holding(value: position, isSelfApproved: approved == nil)
    }
    for position in values.indices { name(position, isFastPath: cluster.settings.fastPath) }
  }

  /// The indexes at which the nodes of a cluster may yet disagree with the next leader.
  static func indexes(in cluster: Cluster) -> Set<LogIndex> {
    let commits = cluster.nodes.map { $0.currentHardState.commit }
    // A broken rule or a faulty disk can lose even a committed entry.
    let isSound = cluster.settings.mutants.isEmpty && cluster.diskFaults.isEmpty
    let settled = (isSound ? commits.max() : commits.min()) ?? 0
    func isOpen(_ entry: Entry) -> Bool {
      guard entry.index <= settled else { return !cluster.nodes.allSatisfy { cluster.isInLog(entry, of: $0) } }
      return cluster.commits[entry.index].map { !cluster.isSameEntry($0.entry, entry) } ?? false
    }
    var entries = cluster.nodes.flatMap { $0.logEntries(from: min($0.currentHardState.commit, settled) + 1) + $0.slotEntries }
    if !isSound {
      entries += stride(from: settled + 1, through: cluster.commits.lastIndex, by: 1).compactMap { cluster.commits[$0]?.entry }
    }
    var open: Set<LogIndex> = []
    for entry in entries where !open.contains(entry.index) && isOpen(entry) { open.insert(entry.index) }
    return open
  }

  /// Describes the same indexes in several states of one cluster. A value has the same position in all of them.
  ///
  /// - Parameter reported: Entries that voters have reported, and may no longer hold.
  static func describe(_ indexes: [LogIndex], in states: [Cluster], reported: [Entry] = []) -> [[OpenIndex]] {
    let entries = indexes.map { distinctEntries(at: $0, in: states, reported: reported) }
    return states.map { state in zip(indexes, entries).map { OpenIndex($0, in: state, entries: $1, reported: reported) } }
  }

  private static func distinctEntries(at index: LogIndex, in states: [Cluster], reported: [Entry]) -> [Entry] {
    var distinct: [Entry] = []
    for state in states {
      var entries = state.nodes.compactMap { state.approvedEntry(of: $0, at: index) ?? $0.entry(at: index) }
      entries += reported.filter { $0.index == index }
      if let committed = state.commits[index] { entries.append(committed.entry) }
      for entry in entries where !distinct.contains(where: { state.isSameEntry($0, entry) }) { distinct.append(entry) }
    }
    return distinct
  }

  /// Whether any of the values is more than a no-op.
  package var hasValue: Bool { values.contains { !$0.entry.data.isEmpty } }

  func position(of content: ContentID) -> Int? { content.isNone ? nil : values.firstIndex { $0.entry.content == content } }

  func position(of entry: Entry, in cluster: Cluster) -> Int? { values.firstIndex { cluster.isSameEntry($0.entry, entry) } }

  /// The values that a winner with this choice does not keep, as positions in ``values``.
  package func values(leftBy choice: ElectionOutcome.Choice) -> [Int] {
    values.indices.filter { $0 != choice.kept && values[$0].isPresent }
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

extension Array where Element == OpenIndex {
  /// A value matters more to the reader than the no-op before it.
  var positionsWithValuesFirst: [Int] { indices.filter { self[$0].hasValue } + indices.filter { !self[$0].hasValue } }
}

extension Cluster {
  /// On the fast track, a recovered entry gets a new term and keeps its content ID.
  func isSameEntry(_ one: Entry, _ other: Entry) -> Bool {
    let hasSameOrigin = settings.fastPath && !one.content.isNone ? one.content == other.content : one.term == other.term
    return hasSameOrigin && one.data == other.data
  }

  /// The entry in the node's log, even if the node has compacted it.
  func approvedEntry(of node: SimulatedNode, at index: LogIndex) -> Entry? {
    index < node.firstLogIndex ? commits[index]?.entry : node.logEntry(at: index)
  }

  func isInLog(_ entry: Entry, of node: SimulatedNode) -> Bool {
    approvedEntry(of: node, at: entry.index).map { isSameEntry($0, entry) } ?? false
  }
}
