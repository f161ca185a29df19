import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// How much an event matters to an audience, least first.
public enum Importance: Comparable, Sendable {
  /// Heartbeats, resent messages, and acknowledgements that decide nothing.
  case bookkeeping
  /// A node stores a value, or counts a vote.
  case progress
  /// A node decides something, or the user acts.
  case turn
  case answer
  /// A value is overwritten or retried.
  case setback
  case election
  case commit
  case directCommit
  case violation

  public init(_ record: EventRecord) {
    if !record.violations.isEmpty {
      self = .violation
    } else if !record.committedRequests.isEmpty {
      self = record.facts.contains { $0.directStep?.commit != nil } ? .directCommit : .commit
    } else {
      let ofFacts = record.facts.map(Self.of) + record.milestones.map(Self.of)
      let ofRecord: [Importance] = [record.answeredRequests.isEmpty ? .bookkeeping : .answer, record.isUsersAction ? .turn : .bookkeeping]
      self = (ofFacts + ofRecord).max() ?? .bookkeeping
    }
  }

  private static func of(_ milestone: MilestoneKind) -> Importance {
    switch milestone {
    case .election: .election
    case .directCommit: .directCommit
    case .replacement: .setback
    default: .turn
    }
  }

  private static func of(_ fact: Fact) -> Importance {
    switch fact {
    case .handedOver, .decision(_, .entriesCut), .decision(_, .proposalSettled(.reproposed)): .setback
    case .denied, .decision(_, .campaignStarted), .decision(_, .quorumLost), .decision(_, .appended): .turn
    case .decision(_, .appendAccepted(_, _, _, let entryCount)): entryCount > 0 ? .progress : .bookkeeping
    case .decision(_, .slotFilled), .decision(_, .fastVoteCounted), .decision(_, .voteGranted), .decision(_, .voteRefused),
      .decision(_, .appendRejected), .decision(_, .readIndexed), .confirming:
      .progress
    default: .bookkeeping
    }
  }
}

extension EventRecord {
  /// Whether a client or the user caused the event, rather than a message, a disk or a clock.
  public var isUsersAction: Bool {
    switch input {
    case .deliver, .tick, .persist: false
    case .recorded: facts.contains { if case .recorded(_, .proposed) = $0 { true } else { false } }
    default: true
    }
  }
}

extension Run {
  /// The most important event after `start`, up to the cursor. Of equals it is the last. Nil if all are bookkeeping.
  public func mainEvent(after start: Int) -> Int? {
    guard start < cursor else { return nil }
    var main: (event: Int, importance: Importance)?
    for record in records(start + 1...cursor) {
      let importance = Importance(record)
      if importance >= main?.importance ?? .progress { main = (record.number, importance) }
    }
    return main?.event
  }

  /// The event at the cursor, unless it is bookkeeping. Then it is the last recent event that was more than progress.
  public var latestNews: Int? {
    if let current = record(of: cursor), Importance(current) > .bookkeeping { return cursor }
    for stretch in cluster.activity.last(Self.eventsShownBefore).reversed() {
      if let news = records(stretch).last(where: { Importance($0) >= .turn }) { return news.number }
    }
    return nil
  }

  /// The headline of an event up to the cursor, in words for an audience.
  public func audienceHeadline(of event: Int) -> Headline? {
    var then = using(.plain)
    then.seek(to: event)
    let view = then.clusterView(indexes: 1...1, history: MessageHistory(), tallyCount: 0)
    return then.headline(view, isCurrent: event == cursor)
  }
}
