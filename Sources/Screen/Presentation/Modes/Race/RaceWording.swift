import ClusterViewBuilder
import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI
import TextFormats

/// The sentences that describe the state of a race.
struct RaceWording {
  let mode: RaceMode
  let rows: [RaceRow]

  /// A sentence that compares how many message delays (network hops) the latest proposal took on the fast and classic tracks. Fewer hops
  /// don't always mean less time.
  var explanation: String {
    guard !hasLeaderChanged, let row = rows.last, !row.hasWaited, let fast = row.fastProgress.answeredAfter,
      let classic = row.classicProgress.answeredAfter, rows.count(where: { $0.proposedAt == row.proposedAt }) == 1
    else { return "" }
    let scope: String = rows.count > 1 ? " for the last proposal" : ""
    let answered = fast == classic ? "after \(counted(fast, "delay")) in both" : "after \(counted(fast, "delay")) against \(classic)"
    guard let fastCommit = row.fastProgress.committedAfter, let classicCommit = row.classicProgress.committedAfter else {
      return "Answered \(answered)\(scope)."
    }
    return "Answered \(answered), and committed after \(fastCommit) against \(classicCommit)\(scope)."
  }

  var headline: Banner {
    guard let row = rows.last else { return Banner(text: "Fast track or classic Raft?", role: .text) }
    if hasLeaderChanged {
      let leaders: [NodeID] = [mode.race.fast.leaderID, mode.race.classic.leaderID].compactMap { $0 }
      if leaders.count < 2 { return Banner(text: "Waiting for an election", role: .candidate) }
      return Banner(
        text: leaders[0] == leaders[1] ? "\(nodeName(leaders[0])) is the new leader" : "The two clusters have different leaders",
        role: .leader)
    }
    if let waitText = row.waitText { return Banner(text: "No winner: \(waitText)", role: .candidate) }
    guard let (lead, tag) = RaceLead.latest(rows, unit: mode.unit) else {
      return Banner(text: "\(nodeName(row.request.client)) proposes \(row.tag)", role: .text)
    }
    guard let track = lead.track else {
      return Banner(text: "\(rows.count > 1 ? "‘\(tag)’" : "It") is a tie", role: .text)
    }
    let scope: String = rows.count { $0.proposedAt == row.proposedAt } > 1 ? " for ‘\(tag)’" : ""
    let winner: RaceRow = rows.last { $0.tag == tag } ?? row
    return Banner(text: "\(track == .fast ? winner.fastLaneName : "Classic Raft") wins by \(lead.amount)\(scope)", role: lead.role)
  }

  /// Whether the leader has crashed or changed since the last proposal was answered.
  private var hasLeaderChanged: Bool {
    guard let row = rows.last, row.classic.isAnswered, let taken = row.fast.microsecondsAtProposer else { return false }
    let run = mode.race.fast
    let elected = run.milestones.last { $0.kind == .election }.flatMap {
      $0.event > row.fast.proposedByEvent ? run.record(of: $0.event) : nil
    }
    let electedAt = elected?.time ?? 0
    let answeredAt = row.proposedAt + taken
    return run.leaderID == nil || electedAt > answeredAt
  }

  /// The overall result of the race, in milliseconds or message delays to match the bars.
  var overallResultText: String {
    let standing = RaceScore(rows)
    guard standing.proposalCount > 0 else { return standing.text }
    let counts =
      "commits: fast \(standing.fastCommitCount)/\(standing.proposalCount), "
      + "classic \(standing.classicCommitCount)/\(standing.proposalCount)"
    guard let lead = RaceLead(rows, unit: mode.unit) else { return counts }
    let waited: Int = rows.count { $0.hasWaited }
    let scope: String = waited == 0 ? "overall" : "without the \(waited) that waited"
    guard let track = lead.track else { return "\(counts)   \(scope), a tie" }
    return "\(counts)   \(scope), \(track == .fast ? "fast" : "classic") leads by \(lead.amount)"
  }

  var networkText: String {
    let options = mode.script.options
    let ownNetwork = mode.race.fast.settings.siteNames.isEmpty ? "unchanged" : "your sites"
    return options.farNode.map { "\(nodeName($0)) is far" } ?? options.network?.title ?? ownNetwork
  }

  var stateText: String {
    "\(mode.play.isPlaying ? "playing \(mode.play.text)" : "paused")   \((mode.shownTime ?? mode.race.time) / 1000) ms "
  }

  /// Says how to start a race that has no proposals yet.
  func invitation(keys: KeyMap) -> String {
    let start = "Press \(keys.name(of: .playPause)) or \(keys.name(of: .forward)) to start."
    if mode.script.hasPendingSteps { return start + " Both clusters will replay your run with their own timing." }
    let site = mode.race.fast.settings.siteName(of: mode.selectedNode)
    let proposer = nodeName(mode.selectedNode) + (site.map { " (\($0))" } ?? "")
    let clusters = [mode.race.fast.cluster, mode.race.classic.cluster]
    if clusters.allSatisfy({ $0.running(mode.selectedNode) == nil }) {
      return "\(proposer) is down. Press \(keys.name(of: .restart)) to restart it."
    }
    let willPropose = clusters.allSatisfy { $0.acceptsProposal(at: mode.selectedNode) }
    return willPropose ? start + " \(proposer) will propose in both clusters." : start
  }
}
