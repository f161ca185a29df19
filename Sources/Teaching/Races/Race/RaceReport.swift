import Raft
import Runs
import Simulation
import TextFormats

/// The rows of a race at one moment, and the sentences that sum them up.
package struct RaceReport: Sendable {
  package enum Tone: Hashable, Sendable {
    case neutral, waiting, elected
    case won(CommitTrack)
  }

  package let rows: [RaceRow]
  /// Of the requests so far. It is the headline only once they have all ended.
  package let comparison: WaitComparison?
  /// Has no full stop.
  package private(set) var headline: String = "Fast track or classic Raft?"
  package private(set) var detail: String = ""
  package private(set) var tone: Tone = .neutral
  /// How many proposals each cluster has committed.
  package private(set) var commitsText: String = "no proposals yet"

  package var hasManyRows: Bool { rows.count > Run.fewRequestsMax }

  package init(_ script: RepeatableRace, unit: RaceUnit = .time) {
    rows = script.race.rows
    comparison = WaitComparison(rows)
    guard let latest = rows.last else { return }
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
      headline = "\(nodeName(latest.request.client)) proposes \(latest.tag)"
    }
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
