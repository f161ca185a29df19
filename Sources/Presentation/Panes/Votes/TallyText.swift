import RaftExplanation
import RaftSimulation
import TerminalUI

/// The votes for an index on the fast track in lines: each value with its voters, then both thresholds.
struct TallyText {
  let tally: TallyView
  let width: Int
  let glyphs: GlyphSet

  var matter: Matter {
    var title = StyledText("index \(tally.index)", .heading, .bold)
    if let decided = tally.decidedTag {
      title.append("  decided: \(EntryValue.quoted(tag: decided.cut(toColumns: 8, ellipsis: glyphs.ellipsis)))", .leaderApproved, .bold)
    }
    let tagWidth = min(max(tally.candidates.map(\.tag.columns).max() ?? 1, 1), 8)
    var lines = tally.candidates.map { line(of: $0, tagWidth: tagWidth) }
    lines += thresholds
    if let silence { lines.append(silence) }
    return Matter(title: title, lines: lines.flatMap { glyphs.show($0).wrapped(toColumns: width, hangingIndent: 2) })
  }

  /// `e ██▒░░ 2 of 5  S1 S2  S5●`
  private func line(of candidate: TallyView.Candidate, tagWidth: Int) -> StyledText {
    let role: StyleRole = tally.decidedTag == candidate.tag ? .leaderApproved : .selfApproved
    let tag = candidate.tag.cut(toColumns: tagWidth, ellipsis: glyphs.ellipsis).padded(toColumns: tagWidth)
    var line = StyledText(tag + " ", role, .bold)
    line += Gauge(filled: candidate.voters.count, pending: candidate.incoming.count, total: tally.voterCount, role: role).text(
      glyphs: glyphs)
    line.append(" \(candidate.voters.count) of \(tally.voterCount) ", .text, .bold)
    for voter in candidate.voters { line.append(" \(nodeName(voter))\(glyphs.check)", .text) }
    for vote in candidate.incoming { line.append(" \(nodeName(vote.voter))\(glyphs.traveller)", .text) }
    return line
  }

  /// `to decide 3 of 3 ✓   to commit fast 2 of 4`, each on a line of its own where both do not fit.
  private var thresholds: [StyledText] {
    let most = tally.candidates.first?.voters.count ?? 0
    let isDecidedAlone = tally.decidedTag != nil && tally.voteCount < tally.classicQuorum
    let deciding =
      isDecidedAlone
      ? StyledText("decided by the leader alone", .dim) : threshold("to decide", tally.voteCount, tally.classicQuorum)
    let committing = threshold("to commit fast", most, tally.fastQuorum)
    let both = deciding + StyledText("   ") + committing
    return both.columns <= width ? [both] : [deciding, committing]
  }

  /// `to decide 3 of 3 ✓`
  private func threshold(_ name: String, _ count: Int, _ needed: Int) -> StyledText {
    let isReached = count >= needed
    var text = StyledText("\(name) ", .dim)
    text.append("\(count) of \(needed)", isReached ? .reached : .shortfall, .bold)
    if isReached { text.append(" \(glyphs.check)", .reached, .bold) }
    return text
  }

  /// `no vote yet: S1, S3 (proposal not received), S4 (down)`
  private var silence: StyledText? {
    if tally.silent.isEmpty { return nil }
    var reasons: [String] = []
    for voter in tally.silent where !reasons.contains(voter.reason) { reasons.append(voter.reason) }
    let groups = reasons.map { reason in
      tally.silent.filter { $0.reason == reason }.map { nodeName($0.node) }.joined(separator: ", ") + " (\(reason))"
    }
    return StyledText("no vote yet: " + groups.joined(separator: ", "), .dim)
  }
}
