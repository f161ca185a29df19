import Raft
import Runs
import Simulation

/// Finds the earlier events that caused a line of the event log, such as the sending of a message or the votes that elected a leader.
struct CauseFinder {
  /// The maximum number of earlier events to search.
  static let eventCountMax: Int = 4096

  let run: Run
  let record: EventRecord

  /// Returns the earlier events that caused `subject`, oldest first. The current event is never included. If the current event delivers a
  /// message, the result includes the event that sent the message.
  func causes(of subject: EventClaim) -> [EventClaim] {
    var found: [(record: EventRecord, fact: Fact)] = []
    if case .fact(.decision(let node, let decision)) = subject { found = evidence(for: decision, at: node) }
    var causes: [(event: Int, fact: Fact, message: MessageNumber?)] = found.reversed().filter { $0.record.number < record.number }.map {
      ($0.record.number, $0.fact, Self.voter(in: $0.fact) == $0.record.delivered?.sender ? $0.record.delivered?.number : nil)
    }
    if let item = record.delivered, item.sentByEvent > 0 {
      let brought: Fact? = found.first { $0.record.number == record.number && Self.voter(in: $0.fact) == item.sender }?.fact
      causes.append((item.sentByEvent, brought ?? .delivered(item), item.number))
    }
    return causes.sorted { $0.event < $1.event }.map { .cause(event: $0.event, fact: $0.fact, message: $0.message) }
  }

  /// Whether the candidate counted a reply from the voter in an earlier event of its current campaign.
  func hasCounted(_ voter: NodeID, at candidate: NodeID) -> Bool {
    search(candidate) { if case .decision(candidate, .pollCounted(voter, _, _, _)) = $0 { true } else { false } }
      .contains { $0.record.number < record.number }
  }

  private static func voter(in fact: Fact) -> NodeID? {
    switch fact {
    case .decision(_, .fastVoteCounted(_, let voter, _, _, _, _)), .decision(_, .pollCounted(let voter, _, _, _)),
      .progressed(_, let voter, _, _):
      voter
    case .decision(_, let decision): decision.directCopy?.voter
    default: nil
    }
  }

  private func evidence(for decision: Decision, at node: NodeID) -> [(record: EventRecord, fact: Fact)] {
    switch decision {
    case .decided(let index, _, _, _, _, let voters, .quorum):
      search(node, countMax: voters) { if case .decision(node, .fastVoteCounted(index, _, _, _, _, _)) = $0 { true } else { false } }
    case .committedFast(let index, let content, _, let votes, _, _):
      search(node, countMax: votes + 1) {
        switch $0 {
        case .decision(node, .fastVoteCounted(index, _, content, _, _, _)), .decision(node, .decided(index, _, _, _, _, _, _)),
          .decision(node, .appended(index, _, _, _)):
          true
        default: false
        }
      }
    case .committedClassic(_, let index, let count):
      search(node, countMax: count.agreeing.count { $0 != node }) {
        guard case .progressed(node, let follower, let from, let to) = $0 else { return false }
        return count.agreeing.contains(follower) && from.match < index && index <= to.match
      }
    case .pollCounted(_, _, preVote: false, _), .roleChanged(.leader, _, _), .recoveryEnded:
      search(node) { if case .decision(node, .pollCounted(_, _, false, _)) = $0 { true } else { false } }
    case .recovered: search(node) { if case .decision(node, .pollCounted(_, true, false, _)) = $0 { true } else { false } }
    case .readHeld(let index, _):
      search(node, countMax: 1) { if case .decision(node, .indexReleased(index, _)) = $0 { true } else { false } }
    default: countedCopies(for: decision, at: node)
    }
  }

  private func countedCopies(for decision: Decision, at node: NodeID) -> [(record: EventRecord, fact: Fact)] {
    guard let commit = decision.directCommit else { return [] }
    let index = commit.indexes.upperBound
    let leader = record.context.summary(of: node)?.leader
    var missing = Set(commit.count.agreeing)
    return search(node, countMax: missing.count) { fact in
      guard case .decision(node, let earlier) = fact, let copy = earlier.directCopy else { return false }
      let track = copy.voter == leader ? CommitTrack.classic : commit.track
      let coversIndex = track == .fast ? copy.index == index : copy.index >= index
      return copy.track == track && coversIndex && missing.remove(copy.voter) != nil
    }
  }

  /// Returns the facts that satisfy `matches`, newest first, searching back to the start of the node's last campaign.
  private func search(_ node: NodeID, countMax: Int = .max, where matches: (Fact) -> Bool) -> [(record: EventRecord, fact: Fact)] {
    var found: [(record: EventRecord, fact: Fact)] = []
    for last in stride(from: record.number, to: max(0, record.number - Self.eventCountMax), by: -64) {
      for earlier in run.records(max(1, last - 63)...last).reversed() {
        for fact in earlier.facts.reversed() {
          if case .decision(node, .roleChanged(.candidate, _, _)) = fact { return found }
          if case .decision(node, .campaignStarted) = fact { return found }
          if found.count >= countMax { return found }
          if matches(fact) { found.append((earlier, fact)) }
        }
      }
    }
    return found
  }
}
