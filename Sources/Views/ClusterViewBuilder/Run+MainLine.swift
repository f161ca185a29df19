import ClusterView
import Explanations
import Runs
import Simulation

extension Run {
  /// The most significant line of an event.
  package func mainLine(of event: Int) -> EventLine? { mainLine(among: lines(of: event), of: event) }

  /// The same among the lines that tell something new.
  package func newsLine(of event: Int) -> EventLine? { mainLine(among: lines(of: event).filter { !$0.isRepetition }, of: event) }

  private func mainLine(among lines: [EventLine], of event: Int) -> EventLine? {
    let weight: Int? = lines.map { $0.kind.weight }.max()
    // If the event elected a leader, prefer the line about the election to the line about the leader's no-op.
    if weight == LineKind.election.weight, record(of: event)?.changes.contains(.election) == true,
      let elected = lines.last(where: { $0.kind == .election })
    {
      return elected
    }
    // Prefer the first line about recovery, because the last one only reports where recovery ended.
    if weight == LineKind.recovery.weight, !lines.contains(where: { $0.kind.isCommit }) { return lines.first { $0.kind == .recovery } }
    return lines.last { $0.kind.weight == weight }
  }

  /// The rule that explains an event.
  package func rule(behind event: Int) -> Rule? {
    let lines = lines(of: event)
    return mainLine(among: lines, of: event)?.rule ?? lines.last { $0.rule != nil }?.rule
  }
}

extension EventLine {
  /// The line as a sentence of the news.
  package var fullSentence: String { sentence.asSentence + "." }
}

extension LineKind {
  /// The importance of this kind of line. An event's main line is chosen from its lines with the highest weight.
  package var weight: Int {
    switch self {
    case .violation: 3
    case .fastCommit, .classicCommit, .recovery: 2
    case .neutral: 0
    default: 1
    }
  }

  package var isCommit: Bool { self == .fastCommit || self == .classicCommit }

  package var tone: Headline.Tone {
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
