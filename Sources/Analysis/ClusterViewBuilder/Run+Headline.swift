import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

extension Run {
  /// Returns a summary of the event at the cursor, or nil at the start of the run.
  ///
  /// - Parameter isCurrent: False if the headline is shown after later events.
  public func headline(_ view: ClusterView, isCurrent: Bool = true) -> Headline? {
    guard let record = record(of: cursor) else { return nil }
    let builder: HeadlineBuilder = HeadlineBuilder(cluster: cluster, view: view, record: record, isCurrent: isCurrent) { lines(of: record) }
    guard var headline = builder.headline ?? mainLine(of: cursor).map(Headline.init) else { return nil }
    if headline.tone != .violation, let stale = view.nodes.first(where: { $0.role == .staleLeader }) {
      headline.detail +=
        (headline.detail.isEmpty ? "" : " ") + "\(stale.name) is stale: it still acts as leader of term \(stale.term)."
    }
    return headline
  }

  /// The most significant line of an event.
  public func mainLine(of event: Int) -> EventLine? {
    let lines: [EventLine] = lines(of: event)
    let weight: Int? = lines.map { $0.kind.weight }.max()
    // If the event elected a leader, prefer the line about the election to the line about the leader's no-op.
    if weight == LineKind.election.weight, record(of: event)?.milestones.contains(.election) == true,
      let elected = lines.last(where: { $0.kind == .election })
    {
      return elected
    }
    // Prefer the first line about recovery, because the last one only reports where recovery ended.
    if weight == LineKind.recovery.weight, !lines.contains(where: { $0.kind.isCommit }) { return lines.first { $0.kind == .recovery } }
    return lines.last { $0.kind.weight == weight }
  }

  /// Whether the cluster would be partitioned if only these links were cut.
  func splitsCluster(_ links: [Link]) -> Bool {
    !NetworkView(nodes: nodeIDs, isCut: { links.contains(Link(from: $0, to: $1)) }, hasQuorum: { _ in false }).sides.isEmpty
  }
}

extension CommitHistory {
  /// Returns the record of the highest index that was newly committed in `event`, or nil if there is none.
  func last(madeIn event: Int) -> CommitRecord? {
    guard !records.isEmpty, event <= records[records.count - 1].event else { return nil }
    var low: Int = records.startIndex
    var high: Int = records.endIndex
    while low < high {
      let middle: Int = (low + high) / 2
      if records[middle].event <= event { low = middle + 1 } else { high = middle }
    }
    return low > records.startIndex && records[low - 1].event == event ? records[low - 1] : nil
  }
}

extension Headline {
  /// Creates a headline from a line of the event log.
  public init(_ line: EventLine) {
    let text: String = line.sentence.asSentence
    self.init(line.kind.tone, text.last == "." ? text : text + ".")
  }
}

extension LineKind {
  /// The importance of this kind of line. An event's main line is chosen from its lines with the highest weight.
  public var weight: Int {
    switch self {
    case .violation: 3
    case .fastCommit, .classicCommit, .recovery: 2
    case .neutral: 0
    default: 1
    }
  }

  public var isCommit: Bool { self == .fastCommit || self == .classicCommit }

  fileprivate var tone: Headline.Tone {
    switch self {
    case .selfApproved: .fastTrack
    case .leaderApproved, .decision, .recovery: .replication
    case .fastCommit, .classicCommit: .commit
    case .election: .election
    case .fault: .fault
    case .violation: .violation
    case .neutral, .refused, .heal, .read, .membership: .neutral
    }
  }
}
