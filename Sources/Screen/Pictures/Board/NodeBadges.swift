import ClusterView
import Raft
import TerminalUI
import TextFormats

/// What a board says about a node beside its name, its role and its term.
struct NodeBadges {
  struct Badge {
    /// Longest first.
    let forms: [StyledText]
    /// Whether the footer takes the badge if the node has no room for it.
    var isEssential: Bool = false
  }

  let view: ClusterView
  let look: ClusterLook
  let contents: BoardContents
  let glyphs: GlyphSet

  private static let timerWidths: [Int] = [13, 7]
  private static let namedTimerWidth: Int = 9
  private static let valueWidthMax: Int = 10
  private static let siteWidths: [Int] = [24, 14, 10]

  /// A paused, healthy cluster has timers only where they cost nothing.
  func showsTimers(isRoomy: Bool) -> Bool {
    guard contents.hasBadges, look.showsTimers, view.nodes.contains(where: { $0.timer != nil }) else { return false }
    let isHealthy = view.leader != nil && view.network.sides.isEmpty && view.network.cuts.isEmpty
    return look.isOnStage || look.isPlaying || isRoomy || !isHealthy
  }

  /// Most important first.
  ///
  /// - Parameter isInline: Whether the badges take their room from the messages.
  func badges(of node: NodeView, withTimer: Bool, isInline: Bool) -> [Badge] {
    guard contents.hasBadges else { return [] }
    var badges = ballots(of: node)
    badges += faults(of: node).map { Badge(forms: [StyledText($0, .fault)], isEssential: true) }
    let hasClient = !isInline || look.isOnStage || node.client?.state != .answered
    badges += [progress(of: node), vote(of: node), hasClient ? client(of: node) : nil, site(of: node)].compactMap { $0 }
    if withTimer, badges.isEmpty || (view.leader == nil && !look.isOnStage), let timer = timer(of: node) { badges.append(timer) }
    badges += latencies(to: node)
    return badges.map { Badge(forms: $0.forms.map(glyphs.show), isEssential: $0.isEssential) }
  }

  /// The tallies that the node keeps as a candidate, or to confirm a read.
  func tallies(of node: NodeView) -> [VoteTally] {
    guard contents.hasBadges, contents.hasBallots, node.isRunning, node.role != .follower else { return [] }
    // A winner keeps its tally for as long as the win is the latest news.
    let latest = view.waves.suffix(2).flatMap { $0.fans }.flatMap { $0.notes }
    let hasJustWon = latest.contains { $0.kind == .election && $0.node == node.id && $0.event > look.stage?.firstEvent ?? 0 }
    return view.tallies.filter { tally in
      guard tally.options.contains(where: { $0.node == node.id }) else { return false }
      if case .reached = tally.outcome { return tally.purpose == .election && node.role == .leader && hasJustWon }
      return tally.outcome == .open
    }
  }

  private func ballots(of node: NodeView) -> [Badge] {
    guard let tally = tallies(of: node).first, let option = tally.options.first(where: { $0.node == node.id }) else { return [] }
    let meter = TallyMeter(tally: tally, glyphs: glyphs)
    if look.isOnStage && tally.purpose == .election, tally.thresholds.count == 1 {
      let votes = counted(option.count, "vote")
      let long = tally.outcome == .open ? "\(votes), needs \(tally.thresholds[0].needed)" : "\(votes): enough"
      return [Badge(forms: [long, votes].map { StyledText($0, .candidate, .bold) })]
    }
    let count = StyledText(tally.outcome == .open ? meter.count(of: option) : "elected")
    let prefix = StyledText(tally.purpose == .election ? "" : "read ", .dim)
    return [Badge(forms: [prefix + meter.marks(of: option) + " " + count, prefix + count], isEssential: true)]
  }

  private func faults(of node: NodeView) -> [String] {
    let cuts = view.network.cuts.filter { $0.from == node.id }
    var faults: [String] = []
    for isBothWays in [true, false] {
      let peers = cuts.filter { $0.isBothWays == isBothWays }.map { $0.to }
      if !peers.isEmpty { faults.append("cut " + (isBothWays ? "↔" : "→") + view.list(peers)) }
    }
    if let time = node.slownessText { faults.append("slow " + time) }
    // A page that states latencies has chosen which to state.
    let statesLatencies = look.stage?.linkMarks.contains { $0.kind != .loss } == true
    if !statesLatencies { faults += node.faults }
    if !node.pendingWrites.isEmpty { faults.append("\(node.pendingWrites.count) to write") }
    return faults
  }

  private func progress(of node: NodeView) -> Badge? {
    guard let progress = node.progress, view.leader != nil else { return nil }
    let isRepaired = view.isRepairingLog && !contents.hasMessages
    guard look.isOnStage ? look.stage?.showsProgress == true : isRepaired else { return nil }
    return Badge(forms: [StyledText("next \(progress.next), match \(progress.match)", .leader)], isEssential: true)
  }

  private func client(of node: NodeView) -> Badge? {
    guard let client = node.client, look.showsClient(of: node) else { return nil }
    let value = glyphs.show(client.label).cut(toColumns: Self.valueWidthMax, ellipsis: glyphs.ellipsis)
    let state: StyledText =
      switch client.state {
      case .waiting: StyledText(value, .text, .bold)
      case .answered: StyledText("\(value) \(glyphs.tick)", .committedFast, .bold)
      case .lost: StyledText("\(value) lost", .fault)
      }
    guard client.state == .waiting else { return Badge(forms: [StyledText("client: ", .dim) + state]) }
    return Badge(forms: [StyledText("client waits: ", .dim) + state, state + StyledText(" waits", .dim)])
  }

  private func site(of node: NodeView) -> Badge? {
    guard let site = node.site.map(glyphs.show) else { return nil }
    return Badge(forms: Self.siteWidths.map { StyledText(site.cut(toColumns: $0, ellipsis: glyphs.ellipsis)) })
  }

  private func timer(of node: NodeView) -> Badge? {
    guard node.timer != nil else { return nil }
    let role: StyleRole = view.leader == nil && !look.isOnStage ? .text : .dim
    var forms = Self.timerWidths.compactMap { node.timerBar(width: $0, role: role) }
    // A lesson names the bar, so that it needs no legend.
    if look.isOnStage, let bar = node.timerBar(width: Self.namedTimerWidth, role: role) { forms[0] = StyledText("timer ", .dim) + bar }
    return Badge(forms: forms)
  }

  private func vote(of node: NodeView) -> Badge? {
    let isContested = view.nodes.count { $0.role == .candidate && $0.term == node.term } > 1
    guard contents.hasBallots, isContested, node.role == .follower, let vote = node.vote else { return nil }
    return Badge(forms: [StyledText("voted " + view.name(of: vote), .candidate)], isEssential: true)
  }

  private func latencies(to node: NodeView) -> [Badge] {
    (look.stage?.linkMarks ?? []).compactMap { mark in
      guard mark.link.to == node.id, case .latency(let time) = mark.kind else { return nil }
      let text = StyledText("\(time) from \(view.name(of: mark.link.from))", .milestone, .bold)
      return Badge(forms: [text], isEssential: true)
    }
  }
}
