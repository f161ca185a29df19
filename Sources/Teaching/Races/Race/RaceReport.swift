import Raft
import Runs
import Simulation
import TextFormats

/// The rows of a race at one moment, and the sentences that sum them up.
package struct RaceReport: Sendable {
  package enum Tone: Hashable, Sendable {
    case neutral, waiting, elected
    case leads(CommitTrack)
    case won(CommitTrack)
  }

  package let rows: [RaceRow]
  /// The request that the headline and the lanes follow: the latest or, of rivals, the one that loses.
  package let shownRow: RaceRow?
  /// Of the requests so far. It is the headline only once they have all ended.
  package let comparison: WaitComparison?
  /// Has no full stop.
  package private(set) var headline: String = "Fast track or classic Raft?"
  package private(set) var detail: String = ""
  package private(set) var tone: Tone = .neutral
  /// How many proposals each cluster has committed.
  package private(set) var commitsText: String = "no proposals yet"

  package var hasManyRows: Bool { rows.count > Run.fewRequestsMax }

  /// - Parameter finish: Which request to follow, if that is known in advance.
  package init(_ script: RepeatableRace, unit: RaceUnit = .time, finish: RaceFinish? = nil) {
    let rows = script.race.rows
    self.rows = rows
    comparison = WaitComparison(rows)
    shownRow = rows.last { $0.request == finish?.request } ?? rows.slowestRival
    guard let latest = shownRow else { return }
    let score = RaceScore(rows)
    commitsText = "commits: fast \(score.fastCommitCount)/\(rows.count), classic \(score.classicCommitCount)/\(rows.count)"
    let total = rows.count + script.pendingProposalCount
    let haveEnded = rows.allSatisfy { $0.isAnswered } || script.isOver
    let isComplete = rows.count == total && haveEnded
    if isComplete, let comparison {
      headline = comparison.verdict
      detail = comparison.details.joined(separator: " ")
      tone = comparison.winner.map { .won($0) } ?? .neutral
    } else if total > Run.fewRequestsMax {
      headline = WaitComparison.progress(rows.count, of: total)
    } else if script.race.hasLeaderChanged(since: latest) {
      tellLeaders(of: script.race)
      detail = latest.verdict ?? ""
    } else if let waitText = latest.waitText {
      headline = "No winner: \(waitText)"
      tone = .waiting
    } else if let lead = RaceLead(latest, unit: unit) {
      tell(lead, of: latest)
    } else if isComplete && !latest.fast.isAnswered && !latest.classic.isAnswered {
      headline = "No winner: neither lane has answered ‘\(latest.tag)’"
    } else {
      tellLead(in: latest)
    }
  }

  /// Says which lane is ahead while at least one has not answered.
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
    let isFastAhead = hasAnswer ? row.fast.isAnswered : fastCommit < classicCommit
    let deed = hasAnswer ? "has answered its client" : "committed ‘\(row.tag)’ first"
    headline = "\(isFastAhead ? row.fastLaneName : "Classic Raft") leads: it \(deed)"
    tone = .leads(isFastAhead ? .fast : .classic)
  }
  private mutating func tell(_ lead: RaceLead, of row: RaceRow) {
    headline = "It is a tie"
    if let track = lead.track {
      headline = "\(track == .fast ? row.fastLaneName : "Classic Raft") wins by \(lead.amount)"
      tone = .won(track)
    }
    if rows.count > 1 { headline += " for ‘\(row.tag)’" }
    // The winner's figures come first, because the headline names it.
    let first = lead.track == .classic ? row.classicProgress : row.fastProgress
    let second = lead.track == .classic ? row.fastProgress : row.classicProgress
    guard let answer = first.answeredAfter, let otherAnswer = second.answeredAfter else { return }
    detail = "Answered after \(counted(answer, "delay")) " + (answer == otherAnswer ? "in both" : "against \(otherAnswer)")
    if let commit = first.committedAfter, let otherCommit = second.committedAfter {
      detail += ", and committed after \(commit) against \(otherCommit)"
    }
    detail += "."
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
  fileprivate var isOver: Bool { backlog == 0 && race.isOver }

  package var networkText: String {
    let ownNetwork = race.fast.settings.siteNames.isEmpty ? "unchanged" : "your sites"
    return options.farNode.map { "\(nodeName($0)) is far" } ?? options.network?.title ?? ownNetwork
  }
}
