import Raft
import Runs
import Simulation
import TextFormats

/// The rows of a race at one moment, and the sentences that sum them up.
package struct RaceReport: Sendable {
  package enum Tone: Hashable, Sendable {
    case neutral, waiting, elected
    case leads(ComparedMode)
    case won(ComparedMode)
  }

  package let rows: [RaceRow]
  /// The request that the headline and the lanes follow: the latest or, of rivals, the one that loses.
  package let shownRow: RaceRow?
  /// Of the requests so far. It is the headline only once they have all ended.
  package let comparison: WaitComparison?
  /// Has no full stop.
  package private(set) var headline: String = "Fast track or classic Raft?"
  /// The sentences after the headline, most important first.
  package private(set) var details: [String] = []
  /// The figures behind the headline, if that is a verdict.
  package private(set) var ranking: ModeRanking?
  /// What each mode has sent since the first proposal.
  package private(set) var messageCounts: [ComparedMode: Int] = [:]
  package private(set) var tone: Tone = .neutral
  /// How many proposals each cluster has committed.
  package private(set) var commitsText: String = "no proposals yet"

  package var detail: String { details.joined(separator: " ") }
  package var hasManyRows: Bool { rows.count > Run.fewRequestsMax }

  /// - Parameter finish: Which request to follow, if that is known in advance.
  package init(_ script: RepeatableRace, finish: RaceFinish? = nil) {
    let outcome = script.outcome
    let rows = outcome.rows
    self.rows = rows
    comparison = WaitComparison(rows)
    shownRow = rows.last { $0.request == finish?.request } ?? rows.slowestRival
    guard let latest = shownRow else { return }
    for mode in outcome.modes { messageCounts[mode] = outcome.messageCount(in: mode) }
    let score = RaceScore(rows)
    commitsText =
      "committed: \(latest.fastMode.name) \(score.fastCommitCount)/\(rows.count), classic \(score.classicCommitCount)/\(rows.count)"
    let total = rows.count + script.pendingProposalCount
    let haveEnded = rows.allSatisfy { $0.isAnsweredInEveryMode } || script.isOver
    let isComplete = rows.count == total && haveEnded
    if isComplete, let comparison {
      tell(comparison.verdict, from: comparison.ranking)
      details += comparison.details
    } else if total > Run.fewRequestsMax {
      headline = WaitComparison.progress(rows.count, of: total)
    } else if script.race.hasLeaderChanged(since: latest) {
      tellLeaders(of: script.race)
      details = latest.verdict.map { [$0] } ?? []
    } else if let waitText = latest.waitText {
      headline = "No winner: \(waitText)"
      tone = .waiting
    } else if latest.isAnswered && latest.isInterruptedInAnyMode {
      headline = "No winner: the request met an outage"
      tone = .waiting
    } else if latest.isAnsweredInEveryMode, let ranking = ModeRanking([latest]) {
      tell(rows.count > 1 ? "For ‘\(latest.tag)’, \(ranking.verdict)" : ranking.verdict.asOpening, from: ranking)
    } else if isComplete && !latest.fast.isAnswered && !latest.classic.isAnswered {
      headline = "No winner: neither lane has answered ‘\(latest.tag)’"
    } else {
      tellLead(in: latest)
    }
  }

  /// Says which lane is ahead while some mode has not answered.
  private mutating func tellLead(in row: RaceRow) {
    let fastCommit = row.fast.isCommitted ? row.fast.microseconds ?? 0 : .max
    let classicCommit = row.classic.isCommitted ? row.classic.microseconds ?? 0 : .max
    let hasAnswer = row.fast.isAnswered || row.classic.isAnswered
    guard hasAnswer || fastCommit != classicCommit else {
      let rivalCount = rows.latestRivals.count
      headline = "\(nodeName(row.request.client)) proposes \(row.tag)"
      if rivalCount > 1 { headline = "\(rivalCount) proposals collide; the lanes follow ‘\(row.tag)’" }
      return
    }
    if row.isAnswered {
      headline = "Both lanes have answered ‘\(row.tag)’"
      return
    }
    let isFastAhead = hasAnswer ? row.fast.isAnswered : fastCommit < classicCommit
    let ahead = isFastAhead ? row.fastMode : .classic
    let behind = isFastAhead ? .classic : row.fastMode
    headline = "\(ahead.says(hasAnswer ? "answer" : "commit").asOpening) ‘\(row.tag)’ before \(behind.phrase)"
    tone = .leads(ahead)
  }

  private mutating func tell(_ verdict: String, from ranking: ModeRanking?) {
    self.ranking = ranking
    headline = verdict
    details = ranking?.remarks ?? []
    tone = ranking?.winner.map { .won($0) } ?? .neutral
  }

  private mutating func tellLeaders(of race: Race) {
    guard let fast = race.fast.cluster.leader, let classic = race.classic.cluster.leader else {
      headline = "Waiting for an election"
      tone = .waiting
      return
    }
    headline = fast == classic ? "\(nodeName(fast)) is the new leader" : "The two clusters have different leaders"
    tone = .elected
  }
}

extension [RaceRow] {
  /// The latest proposal, and those that were made with it.
  var latestRivals: [RaceRow] { reversed().prefix { $0.proposedAt == last?.proposedAt }.reversed() }

  /// Of those, the one that has lost its index in the fast lane, or else the one that waits longest there.
  var slowestRival: RaceRow? {
    func rank(_ row: RaceRow) -> (index: LogIndex, wait: UInt64) { (row.fast.index ?? .max, row.fastProgress.microseconds) }
    return latestRivals.reversed().max { rank($0) < rank($1) }
  }
}

extension Race {
  /// Whether the leader has crashed or changed since a proposal was answered.
  fileprivate func hasLeaderChanged(since row: RaceRow) -> Bool {
    guard row.classic.isAnswered, let answer = row.fast.answeredByEvent else { return false }
    return fast.cluster.leader == nil || fast.milestones.contains { $0.kind == .election && $0.event > answer }
  }
}

extension RepeatableRace {
  package var networkText: String {
    let ownNetwork = race.fast.settings.siteNames.isEmpty ? "unchanged" : "your sites"
    return options.farNode.map { "\(nodeName($0)) is far" } ?? options.network?.title ?? ownNetwork
  }
}
