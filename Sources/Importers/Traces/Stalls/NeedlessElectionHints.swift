/// Suggests why a cluster keeps replacing a leader that is running and reachable.
struct NeedlessElectionHints {
  private struct Election {
    let campaign: Campaign
    let cause: ElectionTimeout.Cause
  }

  /// How long a lab's test waits for an agreement.
  private static let agreementMilliseconds: Int = 10_000

  let stall: Stall

  func run(_ findings: inout Findings) {
    // A deadlocked node causes elections, whatever the timers do.
    if findings.has(.answerRequests) { return }
    var needless: [Election] = []
    for campaign in stall.recentCampaigns {
      if let cause = ElectionTimeout(before: campaign, stall).cause { needless.append(Election(campaign: campaign, cause: cause)) }
    }
    let isFailureUnexplained = stall.needsStableLeader && !findings.hasHint
    for rule in [TraceRule.electionTimer, .heartbeats] {
      let elections = needless.filter { $0.cause.rule == rule }
      if isPattern(elections) {
        findings.add(hint(for: elections))
      } else if isFailureUnexplained {
        findings.add(hint(for: closeToFailure(elections)))
      }
    }
  }

  /// Whether elections go on after the last commit, and these are at least a fifth of the recent ones.
  private func isPattern(_ elections: [Election]) -> Bool {
    !stall.campaigns.isEmpty && elections.count >= max(repeatsMin, stall.recentCampaigns.count / 5)
  }

  /// How often a cause must repeat. A failed test and timestamps are evidence too, so they lower the number.
  private var repeatsMin: Int {
    if stall.hasFailed { return 2 }
    let isTimed = stall.recentCampaigns.last.flatMap { stall.milliseconds(since: $0.position) } != nil
    return isTimed ? 3 : 5
  }

  /// The elections during the test's last wait. A single one counts only if the test failed soon after it.
  private func closeToFailure(_ elections: [Election]) -> [Election] {
    let recent = elections.filter { stall.milliseconds(since: $0.campaign.position).isBelow(Self.agreementMilliseconds) }
    if recent.count == 1 && !stall.endsSoon(after: recent[0].campaign.position) { return [] }
    return recent
  }

  private func hint(for elections: [Election]) -> Hint? {
    guard let first = elections.first else { return nil }
    let campaign = first.campaign
    let repetition = elections.count > 1 ? " \(elections.count) elections began like this." : ""
    return Hint(first.cause.rule, at: campaign.position, node: campaign.node) {
      "\(stall.replay.subject(campaign.node)) started an election in term \(campaign.term) \(first.cause.text)\(repetition)"
    }
  }
}
