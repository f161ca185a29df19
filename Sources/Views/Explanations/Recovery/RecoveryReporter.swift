import Raft
import Runs
import Simulation
import TextFormats

/// Builds a ``RecoveryReport`` from the core's records of an election.
package struct RecoveryReporter {
  let cluster: Cluster
  private var explainer: Explainer { Explainer(cluster) }

  func report(of recorded: Election) -> RecoveryReport {
    let election: Election = cluster.includingOwnVote(recorded)
    let found = election.isRunning ? preview(of: election) : (election.recoveries, election.endIndex)
    let grants = grants(of: election)
    let counted = grants.count { !$0.isLate }
    let slots = found.0.map { slot($0, of: election) }
    let options = cluster.configuredOptions[election.candidate] ?? cluster.settings.options
    return RecoveryReport(
      candidate: election.candidate, term: election.term, event: election.event, outcome: election.outcome,
      isFastPath: cluster.settings.fastPath, logEnd: election.logEnd, grants: grants,
      refusals: election.refusals.map { voter in
        let answer = election.answers.first { $0.voter == voter && !$0.isGrant }
        return RecoveryReport.Refusal(voter: voter, message: answer?.message, event: answer?.event ?? election.event)
      },
      quorum: election.quorum, isJoint: isJoint(election), majority: QuorumSize.reports(grants: counted), slots: slots,
      lateReports: lateReports(of: election), endIndex: found.1, needsMajority: options[.boundProposals],
      headline: headline(of: election, grantCount: counted, slotCount: slots.count))
  }

  /// Returns what the candidate would recover if it won with the replies received so far, and the index at which recovery would end.
  private func preview(of election: Election) -> ([Election.Recovery], LogIndex?) {
    guard let replica = cluster.running(election.candidate)?.replica, replica.role == .candidate, replica.term == election.term,
      cluster.settings.fastPath
    else { return ([], nil) }
    var recoveries: [Election.Recovery] = []
    for decision in replica.recoveryPreview() {
      switch decision {
      case .recovered(let index, let content, let reports, _, let byMajority):
        recoveries.append(Election.Recovery(index: index, content: content, reports: reports, isByMajority: byMajority))
      case .recoveryEnded(let index, _): return (recoveries, index)
      default: break
      }
    }
    return (recoveries, nil)
  }

  private func grants(of election: Election) -> [RecoveryReport.Grant] {
    (election.grants + lateGrants(in: election).map { $0.voter }).map { voter in
      let answers = election.answers.filter { $0.voter == voter && $0.isGrant }
      return RecoveryReport.Grant(
        voter: voter, messages: answers.compactMap { $0.message }, event: answers.last?.event ?? election.event,
        reportedCount: reportedCount(by: voter, answers, election), isLate: !election.grants.contains(voter),
        isEventKnown: !answers.isEmpty)
    }
  }

  /// Returns how many entries a voter reported with its vote. The candidate sends no message for its own vote. Its entries are counted in
  /// its current state during the election, and in `election.recoveries` after the election.
  private func reportedCount(by voter: NodeID, _ answers: [Election.Answer], _ election: Election) -> Int {
    if voter != election.candidate { return Set(answers.flatMap { $0.indexes }).count }
    if election.isRunning { return cluster.running(voter)?.replica.slots.entries.count ?? 0 }
    return election.recoveries.count { recovery in recovery.reports.contains { $0.voter == voter && !$0.content.isNone } }
  }

  private func slot(_ recovery: Election.Recovery, of election: Election) -> RecoveryReport.Slot {
    let reports = recovery.reports.map { report(of: $0, at: recovery.index, from: election.source(of: $0.voter, at: recovery.index)) }
    let voters: [NodeID] = reports.filter { $0.content == recovery.content }.map { $0.voter }
    let choice = RecoveryReport.Candidate(tag: explainer.tag(recovery.content), content: recovery.content, voters: voters)
    return RecoveryReport.Slot(
      index: recovery.index, reports: reports, choice: choice, isByMajority: recovery.isByMajority, newTerm: election.term)
  }

  /// Returns the entries that voters reported in late votes, without duplicates. A vote is late if it arrived after the election was
  /// decided.
  private func lateReports(of election: Election) -> [RecoveryReport.Report] {
    var reports: [RecoveryReport.Report] = []
    for answer in lateGrants(in: election) {
      for entry in answer.entries where !reports.contains(where: { ($0.index, $0.voter) == (entry.index, answer.voter) }) {
        let hint = HintReport(voter: answer.voter, content: entry.content, term: entry.term, insertedBy: entry.insertedBy)
        reports.append(report(of: hint, at: entry.index, from: answer))
      }
    }
    return reports.sorted { ($0.index, $0.voter) < ($1.index, $1.voter) }
  }

  private func lateGrants(in election: Election) -> [Election.Answer] {
    election.answers.filter { $0.isLate && $0.isGrant && !election.grants.contains($0.voter) }
  }

  private func report(of hint: HintReport, at index: LogIndex, from source: Election.Answer?) -> RecoveryReport.Report {
    RecoveryReport.Report(
      index: index, voter: hint.voter,
      holding: hint.content.isNone ? .nothing : hint.insertedBy == .leader ? .leaderApproved : .selfApproved,
      tag: hint.content.isNone ? nil : explainer.tag(hint.content), content: hint.content, term: hint.term, message: source?.message,
      event: source?.event)
  }

  private func isJoint(_ election: Election) -> Bool {
    election.count.map { $0.outgoing != nil } ?? (cluster.replica(of: election.candidate)?.tracker.config.voters.isJoint == true)
  }

  private func headline(of election: Election, grantCount: Int, slotCount: Int) -> String {
    let name = nodeName(election.candidate)
    switch election.outcome {
    case .running where isJoint(election):
      return "\(name) is a candidate in term \(election.term), and needs a majority of both the old and the new voters"
    case .running:
      return "\(name) is a candidate in term \(election.term) and has \(grantCount) of the \(counted(election.quorum, "vote")) it needs"
    case .lost(_, let reason): return "\(name) did not win term \(election.term): \(Self.words(for: reason))"
    case .won:
      if !cluster.settings.fastPath { return "\(name) won term \(election.term) with \(counted(grantCount, "vote"))" }
      let taken = slotCount == 0 ? "had nothing to recover" : "recovered \(counted(slotCount, "entry", "entries"))"
      return "\(name) won term \(election.term) with \(counted(grantCount, "vote")) and \(taken)"
    }
  }

  package static func words(for reason: Election.LossReason) -> String {
    switch reason {
    case .higherTerm(let term): "it had no majority when it saw term \(term)"
    case .otherLeader(let leader): "\(nodeName(leader)) was elected instead"
    case .refused: "too many voters refused"
    case .campaignedAgain: "it had no majority when it campaigned again"
    case .crashed: "it crashed"
    }
  }
}

extension Cluster {
  /// Adds the candidate's own vote, which the history of elections misses if it was counted on completing a write to a slow disk.
  package func includingOwnVote(_ recorded: Election) -> Election {
    var election: Election = recorded
    let candidate: Replica? = replica(of: election.candidate)
    if election.count == nil, let candidate {
      let count: QuorumCount = candidate.count { candidate.campaignVote(of: $0) }
      election.quorum = count.incoming.needed
      if election.isRunning { election.count = count }
    }
    if election.count?.agreeing.contains(election.candidate) == true && !election.grants.contains(election.candidate) {
      election.grants.insert(election.candidate, at: 0)
    }
    return election
  }
}

extension Run {
  /// The elections up to the cursor, in the order in which they started.
  package var recoveries: [RecoveryReport] { cluster.elections.elections.map(RecoveryReporter(cluster: cluster).report) }

  /// Returns the most recent election as of the given event, which defaults to the event at the cursor.
  package func recovery(at event: Int? = nil) -> RecoveryReport? {
    let state: Cluster = at(event ?? cursor).cluster
    return state.elections.elections.last.map(RecoveryReporter(cluster: state).report)
  }
}
