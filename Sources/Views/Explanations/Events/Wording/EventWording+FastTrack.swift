import Raft
import Simulation
import TextFormats

extension EventWording {
  private var isVoted: Bool { if case .decision(_, .fastVoteSent)? = claims.facts.last { true } else { false } }

  func nonVoting(_ node: NodeID) -> String { "\(nodeName(node)) is not a voter in its own configuration, and a leader counts only voters." }

  func fastProposed(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ attempt: Int) -> Line {
    var value: String = explainer.quoted(content)
    var receivers: String = ""
    // With a safety rule disabled, two values may share a content ID, so take the value from the client's request.
    for case .requested(_, let asked) in facts where attempt == 1 && !settings.mutants.isEmpty { value = asked.phrase }
    for case .proposalSent(_, _, let only) in claims.details { receivers = " to " + (only.map { "\(nodeName($0)) only" } ?? everyone) }
    let text: String = "proposes \(value) for index \(index)\(receivers)\(attempt > 1 ? " (attempt \(attempt))" : "")"
    return line(node, text, .selfApproved, attempt > 1 ? .l1 : .l6)
      .because(attempt > 1 ? "Another value won the index that \(nodeName(node)) tried before." : "")
  }

  func classicProposed(_ node: NodeID, _ leader: NodeID?, _ reason: ClassicReason) -> Line {
    let what: String =
      leader.flatMap { $0 == node ? nil : "forwards the proposal to \(nodeName($0)) on the classic track" } ?? "uses the classic track"
    return line(node, "\(what): \(reason.words.text)", .neutral, reason.words.rule)
  }

  func settled(_ node: NodeID, _ outcome: FastOutcome) -> Line {
    switch outcome {
    case .committed(let content, let index):
      line(node, "learns that its proposal \(explainer.quoted(content)) is committed at index \(index)", .neutral, .l1)
    case .reproposed(let content, let from, let to):
      line(
        node, "retries \(explainer.quoted(content)) at index \(to), because another value won index \(from)", .selfApproved, .l1
      )
      .inGeneral("A proposal moves to a new index only after another value is committed at the old one, so it cannot be committed twice.")
    case .unknown(let content, let index) where explainer.uses(.boundProposals, at: node) && facts.hasTick:
      line(node, "gives up on its proposal \(explainer.quoted(content)) for index \(index) after two election timeouts", .refused, .e4)
    case .unknown(let content, let index):
      line(node, "cannot tell whether \(explainer.quoted(content)) was committed: index \(index) is covered by a snapshot", .refused, .l1)
        .because("A snapshot contains the result of the entries, but not the entries themselves.")
    }
  }

  func handedOver(_ node: NodeID, _ handover: FastHandover) -> Line {
    let value: String = explainer.value(of: Entry(content: handover.content, data: handover.payload)).quoted
    var action: String = "proposes \(value) again"
    if case .forwarded(let leader, _) = handover.receipt { action = "forwards \(value) to \(nodeName(leader))" }
    return line(node, "\(action) on the classic track, because another value won index \(handover.lostIndex)", .neutral, .e4)
      .because("The leader orders classic proposals, so the value does not have to compete for another index.")
  }

  func slotFilled(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ lastTerm: Term, _ term: Term) -> Line {
    let vote: String =
      isVoted
      ? isVoter ? " and votes for it" : " and reports it to the leader"
      : before?.leader == noNode && isVoter ? ", but cannot vote until it learns who the leader is" : ""
    let log: String = lastTerm == 0 ? "its log is empty" : "its last leader-approved entry is from term \(lastTerm)"
    return line(node, "self-approves \(explainer.quoted(content)) at index \(index)\(vote)", .selfApproved, .r2)
      .because((isVoter ? nodeName(node) : nonVoting(node) + " It") + " is in term \(term), and \(log).")
  }

  func slotTaken(_ node: NodeID, _ index: LogIndex, _ held: ContentID, _ proposed: ContentID) -> Line {
    let value: String = explainer.quoted(held)
    let votes: Bool = isVoted && isVoter
    let text: String =
      held == proposed
      ? "has already self-approved \(value) at index \(index)\(votes ? " and repeats its vote" : "")"
      : "rejects \(explainer.quoted(proposed)): it already has \(value) at index \(index)\(votes ? ", so it votes for \(value)" : "")"
    return line(node, text, .selfApproved, held == proposed && votes ? .l4 : .r2)
      .inGeneral(held == proposed ? "" : "A node that changed its vote could help to commit two values at one index.")
  }

  func slotRefused(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reason: SlotRefusal) -> Line {
    let what: String = "rejects \(explainer.quoted(content)) for index \(index)"
    return switch reason {
    case .covered(_, content):
      line(node, "already has \(explainer.quoted(content)) at index \(index) from the leader", .leaderApproved)
    case .covered(let last, let other):
      line(
        node, "\(what): \(other.isNone ? "its log already reaches index \(last)" : "its log already has \(explainer.quoted(other)) there")",
        .refused, .r2
      )
      .because("A proposal never replaces an entry from a leader.")
    case .gateClosed(_, let term):
      line(node, "\(what): it has no entry from term \(term) yet", .refused, .r2)
        .because("Until a leader of that term has sent it one, \(nodeName(node))'s log may be out of date, so it must not vote.")
    case .beyondWindow(let last):
      line(node, "\(what): it accepts proposals only up to index \(last)", .refused, .l5)
    }
  }

  func voteCounted(_ node: NodeID, _ voter: NodeID, _ index: LogIndex, _ content: ContentID, _ share: Int, of votes: Int, voters: Int)
    -> Line
  {
    let value: String = explainer.quoted(content)
    if before?.isJoint == true {
      let news: String = voter == node ? "notes that it has" : "learns that \(nodeName(voter)) has"
      let text: String = "\(news) \(value) at index \(index); the configuration is joint, so it does not wait for votes"
      return line(node, text, .selfApproved, .r14)
        .inGeneral("The fast track is closed, because a fast quorum of all voters may include too few of the old or of the new ones.")
    }
    let toChoose: Int = QuorumSize.classic(voters: voters, broken: settings.mutants.broken)
    let toCommit: Int = QuorumSize.fast(voters: voters, broken: settings.mutants.broken)
    var needs: String =
      "While the fast track is open, a leader chooses a value after \(counted(toChoose, "vote")) or a timeout, and needs "
      + "\(counted(toCommit, "matching vote")) for a fast commit."
    var math: [String] = ["\(votes) of \(toChoose) to choose", "\(share) of \(toCommit) for a fast commit"]
    var rule: Rule? = .r4
    if settings.mayAppendEagerly || explainer.uses(.eager, at: node) {
      needs = "A fast commit needs \(counted(toCommit, "matching vote"))."
      math = [math[1]]
      rule = .r5
    }
    var progress: String = share > toCommit ? " (\(share) votes, \(toCommit) needed)" : " (\(share) of the \(toCommit) needed)"
    // The leader counts for whichever value it chooses, even if it voted for another.
    if share + voters - votes + 1 < toCommit { progress = ", but too many have voted otherwise for it to commit on the fast track" }
    var blocker: String? = nil
    var isClosed: Bool = false
    for claim in claims.details {
      switch claim {
      case .blocked: blocker = sentence(claim)
      case .afterwards(.fastTrack(_, let closure)):
        needs = sentence(claim) + "."
        math = []
        rule = closure?.rule
        progress = "; the fast track is closed"
        isClosed = true
      case .placed(_, _, content) where !isClosed:
        (needs, math, rule) = (
          sentence(claim) + ", and a fast commit needs \(counted(toCommit, "matching vote")).", Array(math.suffix(1)), .r5
        )
      case .placed(_, _, let placed) where placed != content:
        needs = sentence(claim) + ", so this vote is too late."
        math = []
        rule = nil
        if !isClosed { progress = ", but has chosen another value" }
      default: break
      }
    }
    let outlook: String = blocker.map { " That is enough, but \($0)." } ?? ""
    let text: String = "counts \(whose(voter, at: node)) vote for \(value) at index \(index)\(progress)\(blocker.map { "; \($0)" } ?? "")"
    return line(node, text, .selfApproved, rule)
      .because(
        "\(nodeName(node)) has received votes from \(votes) of the \(counted(voters, "voter")) so far. "
          + "\(value.asSentence) has \(counted(share, "vote")). \(needs)\(outlook)"
      )
      .comparing(math)
  }

  func decided(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ share: Int, of votes: Int, _ ownSlot: ContentID, voters: Int,
    _ cause: DecisionCause
  ) -> Line {
    let noGaps: String = "A log cannot have gaps."
    let (when, rule, why): (String, Rule?, String) =
      switch cause {
      case .quorum:
        (
          ": \(votes) of \(counted(voters, "voter")) \(votes == 1 ? "has" : "have") voted, enough to choose a value", .r4,
          "Choosing only puts the value in the leader's log. A commit takes a fast quorum of votes or a majority of acknowledgements."
        )
      case .eager where votes == 0 && ownSlot.isNone: (" immediately, to fill the gap below a later proposal", .l3, noGaps)
      case .eager where !explainer.uses(.eager, at: node) && !ownSlot.isNone && releases(index):
        (" without waiting for a quorum of votes", .e6, "A proposer that counts for itself needs the leader's entry as early as possible.")
      case .eager:
        (
          " without waiting for a quorum of votes", explainer.uses(.eager, at: node) && !ownSlot.isNone ? .e1 : nil,
          "A leader may choose any value for an undecided index."
        )
      case .overdue(let ticks):
        // With these settings, the leader may have been waiting for the proposal itself.
        (
          " after waiting \(counted(ticks, "tick"))\(settings.mayAppendEagerly || settings.options[.votesByID] ? "" : " for a quorum")",
          .l3,
          ""
        )
      case .classicFollows: (" now, because a classic entry has to follow it", .l3, noGaps)
      case .askedAlone: (" immediately, because a retry was sent to it alone", nil, "No other votes will come for that retry.")
      case .fastTrackClosed: (" immediately, because the fast track is closed", nil, "Fast votes cannot commit anything now.")
      }
    // The leader's self-approved entry affects which value it chooses, even before its own vote is counted.
    let own: String? =
      ownSlot.isNone
      ? nil : nodeName(node) + (ownSlot == content ? "'s own vote goes to " : " had self-approved ") + explainer.quoted(ownSlot)
    let value: String = explainer.quoted(content)
    let lead: String =
      share == votes
      ? "has \(votes == 1 ? "the only vote" : "every vote") so far"
      : 2 * share > votes ? "leads \(share)–\(votes - share)" : "has \(share) of the \(counted(votes, "vote")) cast"
    let support: String =
      votes == 0 ? own ?? claims.details.first.map(sentence) ?? "there are no votes" : "\(value) \(lead)\(own.map { ", and \($0)" } ?? "")"
    var math: [String] = []
    if case .quorum(let quorum) = cause { math = [comparison(votes, quorum)] }
    return line(node, "puts \(value) at index \(index)\(when). \(support.asSentence)", .decision, rule)
      .because(why)
      .inGeneral(
        share == votes && (ownSlot.isNone || ownSlot == content)
          ? ""
          : "Of the values that the leader has received, the one with the most votes wins. Its own self-approved entry counts as a vote, "
            + "and ties go to the lowest content ID."
      )
      .comparing(math)
  }

  func committedFast(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ holders: [NodeID], votes: Int, quorum: Int, voters: Int)
    -> Line
  {
    let name: String = nodeName(node)
    let value: String = explainer.quoted(content)
    let classic: Int = QuorumSize.classic(voters: voters)
    let count: String =
      votes == holders.count
      ? "it has \(votes) of \(voters) votes" : "\(holders.count) of \(voters) voters have it, including \(name) itself"
    // `witnesses` is the minimum overlap between this fast quorum and the quorum of any later election. If a disabled rule has made the
    // fast quorum too small, the overlap is not a majority of the election's quorum, and the explanation points that out.
    let witnesses: Int = classic + quorum - voters
    let isSafe: Bool = witnesses >= QuorumSize.reports(grants: classic)
    let argument: String =
      "Any later leader hears from at least \(classic) voters, and at least \(witnesses) of those have stored \(value). "
      + "That is \(isSafe ? "a majority, so that leader recovers the value if its own log lacks it" : "not a majority, so that leader may miss the value")."
    // If both tracks reach their quorum in one step, the run records a classic commit.
    var isTied: Bool = false
    for case .decision(node, .committedClassic(let from, let to, _)) in facts where from < index && index <= to {
      isTied = explainer.track(ofCommitAt: index) == .classic
    }
    let news: String = isTied ? "has a fast quorum for \(value) at index \(index)" : "commits \(value) at index \(index) on the fast track"
    return line(node, "\(news): \(count) (\(quorum) needed)", isTied ? .selfApproved : .fastCommit, .r5)
      .because(
        "\(subject(holders, "has", "have")) \(value) at index \(index). The leader knows that from their votes in this term"
          + "\(votes < holders.count ? " and from its own log" : ""). A fast quorum is \(quorum) of the \(voters) voters.\(isSafe ? "" : " \(argument)")"
      )
      .inGeneral(isSafe ? "All earlier indexes are already committed. \(argument)" : "")
      .comparing([comparison(holders.count, quorum)])
  }

  func recovered(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reports: [HintReport], _ grants: [NodeID], _ byMajority: Bool)
    -> Line
  {
    let value: String = explainer.quoted(content)
    let majority: Int = QuorumSize.reports(grants: grants.count)
    let supporters: [NodeID] = reports.filter { $0.content == content }.map { $0.voter }
    let isUnanimous: Bool = grants.count > 1 && supporters.count == grants.count
    let voters: String =
      isUnanimous
      ? grants.count == 2 ? "both nodes" : "all \(grants.count) nodes" : "\(supporters.count) of the \(counted(grants.count, "node"))"
    let share: String = "\(voters) that elected \(nodeName(node)) reported it"
    // Find the value that a majority reported, if any. It differs from the recovered value only if a safety rule is disabled.
    let rival: ContentID? = reports.map { $0.content }.first { other in !other.isNone && reports.count { $0.content == other } >= majority }
    let principle: String =
      rival != nil
      ? "If a new leader lacks a value that was committed on the fast track, a majority of the nodes that elected it report that value."
      : "If no value has a majority, none was committed at this index. The most frequently reported value then wins, "
        + "and ties go to the lowest content ID."
    let isSafe: Bool = !settings.mutants.contains(where: Assumptions(disks: .all).areBroken)
    let verdict: String =
      byMajority
      ? ", so it must be kept"
      // A recovered entry lacks a content ID only if a bug was injected. Without IDs the voters' reports can't be compared, so add nothing.
      : content.isNone
        ? ""
        : rival.map { ". It should have kept \(explainer.quoted($0)), which a majority reported" }
          ?? ". No value has a majority\(isSafe ? ", so any choice is safe" : "")"
    let text: String = "recovers \(value) at index \(index): \(share)\(verdict)"
    return line(node, text, .recovery, .r10)
      .because(
        "The votes that elected \(nodeName(node)) came from \(nodeNames(grants)). \(isUnanimous ? "Each" : nodeNames(supporters)) reported "
          + "\(value). A value must be kept if at least \(majority) of them report\(majority == 1 ? "s" : "") it."
      )
      .inGeneral("\(principle) The recovered entry gets the new leader's term.")
      .comparing([comparison(supporters.count, majority)])
  }

  func slotReplaced(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ leader: NodeID) -> Line {
    let winner: String = leader == node ? "it has chosen" : "\(nodeName(leader)), \(leaderTitle), has chosen"
    let text: String = "discards its self-approved \(explainer.quoted(content)) at index \(index): \(winner) another value for that index"
    return line(node, text, .selfApproved, .r7)
  }

  func demoted(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ term: Term) -> Line {
    let text: String =
      "truncates \(explainer.quoted(content)) (term \(term)) from its log after a conflict, but keeps a self-approved copy at index \(index)"
    return line(node, text, .selfApproved, .r7)
      .because("A fast commit may have relied on this copy, so \(nodeName(node)) keeps it to report to the next candidate.")
  }

  func fastVoteSent(_ node: NodeID, _ leader: NodeID, _ first: LogIndex, _ last: LogIndex) -> Line {
    let verb: String = claims.details.contains(.voteNotSent(node: node)) ? "prepares to send" : "sends"
    guard isVoter else {
      return line(node, "reports what it has at \(indexRange(first, last)) to \(nodeName(leader))", .selfApproved).because(
        nonVoting(node))
    }
    let text: String = leader == node ? "votes" : "\(verb) its \(first < last ? "votes" : "vote")"
    let receiver: String = leader == node ? "" : " to \(nodeName(leader))"
    return line(node, "\(text) for \(indexRange(first, last))\(receiver)", .selfApproved, .r2)
  }

  func fastVoteIgnored(_ node: NodeID, _ voter: NodeID, _ index: LogIndex, _ reason: FastVoteRefusal) -> Line {
    let cause: String =
      switch reason {
      case .notVoter: "the sender is not a voter"
      case .repeated: "the first one is already counted"
      case .outOfRange: claims.details.isEmpty ? "that index is too far ahead of its log" : "that index is already committed"
      }
    let vote: String = reason == .repeated ? "repeated vote" : "vote"
    return line(node, "ignores \(whose(voter, at: node)) \(vote) at index \(index): \(cause)", .refused)
  }

  func recoveryEndedWithoutMajority(_ node: NodeID, _ index: LogIndex) -> Line {
    line(node, "ends recovery at index \(index): no value has a majority of the reports, so it appends its no-op", .recovery, .e5)
      .inGeneral(
        "A majority of the nodes that elected \(nodeName(node)) would have reported any value that was committed at index \(index).")
  }

  func recoveryEnded(_ node: NodeID, _ index: LogIndex) -> Line {
    let cause: String =
      explainer.isOff(.recoveryStopsWithoutMajority)
      ? ", where its no-op will go" : ": no node reported a value for that index, so it appends its no-op there"
    return line(node, "ends recovery at index \(index)\(cause)", .recovery, .r10)
      .inGeneral("The nodes that elected \(nodeName(node)) would have reported any value that was committed at index \(index).")
  }

  func fastTrackOpened(_ node: NodeID, _ commit: LogIndex, _ barrier: LogIndex) -> Line {
    let noop: String = barrier == 0 ? "its no-op" : "the no-op at index \(barrier), which follows the membership change,"
    let isSafe: Bool = !settings.mutants.contains(where: Assumptions(.r3, .r14).areBroken)
    let text: String = "opens the fast track\(isSafe ? ": \(noop) is committed" : " (commit index \(commit))")"
    return line(node, text, .leaderApproved, barrier == 0 || !isSafe ? .r3 : .r14)
  }

  func fastTrackClosed(_ node: NodeID, _ reason: FastTrackClosedReason) -> Line {
    line(node, "closes the fast track: \(reason.phrase)", .refused, reason.rule)
      .because(
        "Until the fast track reopens, fast votes cannot commit anything, so \(nodeName(node)) chooses each value without waiting for votes."
      )
  }
}
