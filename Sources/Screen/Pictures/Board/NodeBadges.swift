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
    /// The form for a board that has no line under its nodes.
    var inPlaceOfRole: StyledText?
    var isOfClient: Bool = false
  }

  let view: ClusterView
  let look: ClusterLook
  let contents: BoardContents
  let values: BoardValues
  let glyphs: GlyphSet
  /// The nodes whose count needs no badge.
  var countersWithRows: [NodeID] = []

  private static let timerWidth: Int = 9
  /// Leaves room for a waiting client.
  private static let shortTimerWidth: Int = 7
  private static let readWidthMax: Int = 10
  private static let siteWidths: [Int] = [24, 16, 10]

  /// A timer matters when it is all that a node without a leader waits for.
  private func showsTimer(of node: NodeView) -> Bool {
    guard look.showsTimers else { return false }
    if !look.traits.choosesDetails { return true }
    let hearsLeader = view.leader.map { !view.network.isCut(from: $0, to: node.id) } ?? false
    return !hearsLeader && !view.messages.contains { $0.status == .inFlight && $0.content.purpose == .election }
  }

  /// Most important first.
  func badges(of node: NodeView) -> [Badge] {
    guard contents.hasBadges else { return [] }
    var badges = ballots(of: node)
    for fault in faults(of: node).map({ StyledText($0, .fault) }) {
      badges.append(Badge(forms: [fault], isEssential: true, inPlaceOfRole: node.role == .follower ? fault : nil))
    }
    badges += latencies(to: node) + members(of: node)
    let timer = showsTimer(of: node) ? timer(of: node) : nil
    // Without a leader, the timers say who goes next.
    let isTimerFirst = view.leader == nil && look.traits.choosesDetails
    let rest = isTimerFirst ? [timer, client(of: node), site(of: node)] : [client(of: node), site(of: node), timer]
    badges += ([progress(of: node), vote(of: node)] + rest).compactMap { $0 }
    return badges
  }

  /// A candidate's votes, if the tallies have no row for it.
  private func ballots(of node: NodeView) -> [Badge] {
    guard contents.hasTallies, node.role == .candidate || node.role == .preCandidate, !countersWithRows.contains(node.id) else { return [] }
    for tally in view.tallies where tally.purpose == .election && tally.outcome == .open {
      guard let option = tally.options.first(where: { $0.node == node.id }) else { continue }
      let noun = node.role == .preCandidate ? "pre-vote" : "vote"
      guard let needed = tally.thresholds.first?.needed, tally.thresholds.count == 1 else {
        return [Badge(forms: [StyledText(counted(option.count, noun), .candidate, .bold)], isEssential: true)]
      }
      let text = StyledText("\(counted(option.count, noun)), needs \(needed)", .candidate, .bold)
      let brief = StyledText("\(node.role.words.last ?? "") \(option.count)/\(needed)", .candidate, .bold)
      return [Badge(forms: [text, StyledText(counted(option.count, noun), .candidate, .bold)], isEssential: true, inPlaceOfRole: brief)]
    }
    return []
  }

  /// The voters among which a node counts, if they are not yet those of the cluster. They explain a quorum that looks too small.
  private func members(of node: NodeView) -> [Badge] {
    guard let voters = view.voters, !node.voters.isEmpty, Set(node.voters) != Set(voters + view.outgoingVoters) else { return [] }
    let forms = ["counts " + view.list(node.voters), "counts \(node.voters.count)"].map { StyledText($0, .milestone) }
    return [Badge(forms: forms, isEssential: node.role != .follower)]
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
    guard look.traits.choosesDetails ? isRepaired : look.stage?.showsProgress == true else { return nil }
    let forms = [", ", " "].map { "next \(progress.next)\($0)match \(progress.match)" } + ["next \(progress.next)"]
    return Badge(forms: forms.map { StyledText($0, .leader) }, isEssential: true)
  }

  private func client(of node: NodeView) -> Badge? {
    guard let client = node.client, look.showsClient(of: node) else { return nil }
    // Outside a lesson, the waves and the results tell of an answer.
    if client.state == .answered && !look.traits.keepsOutcomes { return nil }
    let isValue = view.valuesByLabel[client.label] != nil
    let value = isValue ? values[client.label] : glyphs.show(client.label).cut(toColumns: Self.readWidthMax, ellipsis: glyphs.ellipsis)
    let state: StyledText =
      switch client.state {
      case .waiting: StyledText(value, .text, .bold)
      case .answered: StyledText("\(value) \(glyphs.tick)", .committedFast, .bold)
      case .lost: StyledText("\(value) lost", .fault)
      }
    guard client.state == .waiting else { return Badge(forms: [StyledText("client: ", .dim) + state, state], isOfClient: true) }
    var forms = [StyledText("client waits: ", .dim) + state, state + StyledText(" waits", .dim)]
    if !client.earlierLabels.isEmpty {
      let earlier = client.earlierLabels.map { values[$0] + ", " }.joined()
      forms = [earlier, "…, ", "…,"].map { StyledText($0, .text, .bold) + state + StyledText(" wait", .dim) }
    }
    return Badge(forms: forms, inPlaceOfRole: node.role == .follower ? forms.last : nil, isOfClient: true)
  }

  private func site(of node: NodeView) -> Badge? {
    guard let site = node.site.map(glyphs.show) else { return nil }
    return Badge(forms: Self.siteWidths.map { StyledText(site.cut(toColumns: $0, ellipsis: glyphs.ellipsis)) })
  }

  private func timer(of node: NodeView) -> Badge? {
    let sharesLine = node.client?.state == .waiting && look.traits.choosesDetails && look.showsClient(of: node)
    guard let bar = node.timerBar(width: sharesLine ? Self.shortTimerWidth : Self.timerWidth, role: .dim) else { return nil }
    let isUrgent = node.role == .follower && view.leader == nil
    return Badge(forms: sharesLine ? [bar] : [StyledText("timer ", .dim) + bar, bar], inPlaceOfRole: isUrgent ? bar : nil)
  }

  private func vote(of node: NodeView) -> Badge? {
    let isContested = view.nodes.count { $0.role == .candidate && $0.term == node.term } > 1
    guard contents.hasTallies, isContested, node.role == .follower, let vote = node.vote else { return nil }
    if countersWithRows.contains(vote) { return nil }
    let text = StyledText("voted " + view.name(of: vote), .candidate)
    return Badge(forms: [text], isEssential: true, inPlaceOfRole: text)
  }

  private func latencies(to node: NodeView) -> [Badge] {
    (look.stage?.linkMarks ?? []).compactMap { mark in
      guard mark.link.to == node.id, case .latency(let time) = mark.kind else { return nil }
      let text = StyledText("\(time) from \(view.name(of: mark.link.from))", .milestone, .bold)
      return Badge(forms: [text], isEssential: true)
    }
  }
}
