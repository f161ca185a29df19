import ClusterView
import ClusterViewBuilder
import Pictures
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI
import TextFormats

/// The headline text: a description of the latest event, followed by a suggestion for the next key to press if there is room.
struct HeadlineText {
  let headline: Headline
  /// A hint that suggests which key to press next.
  let advice: String

  private var styledLead: StyledText { StyledText(headline.lead + " ", headline.tone.role, .bold) }

  private var styledSentences: [StyledText] {
    headline.detail.split(atText: ". ").map { StyledText($0 + ($0.hasSuffix(".") ? " " : ". ")) }
  }

  /// The rows that the whole headline needs in a rectangle of this width.
  func height(inWidth width: Int, glyphs: GlyphSet) -> Int {
    glyphs.show(styledSentences.reduce(styledLead, +)).wrapped(toColumns: width - 2).count
  }

  /// Draws the headline, wrapped to fit `rect`.
  ///
  /// - Parameter includesLead: False if the banner already shows the first sentence.
  func draw(in rect: Rect, includesLead: Bool, on canvas: inout Canvas) {
    let room: Rect = rect.columns(1, count: rect.width - 2)
    guard !room.isEmpty else { return }
    let lead: StyledText = includesLead ? styledLead : StyledText()
    var sentences: [StyledText] = styledSentences + [StyledText(advice, .dim)]
    func wrapped() -> [StyledText] { canvas.glyphs.show(sentences.reduce(lead, +)).wrapped(toColumns: room.width) }
    var lines: [StyledText] = wrapped()
    // Drop whole sentences from the end rather than truncate one. If the headline reports a safety violation, keep the first sentence.
    while lines.count > room.height && sentences.count > (headline.tone == .violation ? 1 : 0) {
      sentences.removeLast()
      lines = wrapped()
    }
    if lines.count > room.height { lines[room.height - 1] += StyledText(" ") + lines[room.height] }
    for (row, line) in lines.prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
  }
}

extension HeadlineText {
  init(_ context: RenderContext) {
    let start: Headline = Headline(
      .neutral, context.ui.title.map { $0.last?.isPunctuation == true ? $0 : $0 + "." } ?? "This is the start of the run.")
    // In a live cluster the last event is nearly always a tick or a heartbeat. Use the last line of the event list instead, because the
    // list omits those events.
    headline = context.ui.liveLines?.last.map(Headline.init) ?? context.headline ?? start
    advice = context.source.run.map { $0.isLive ? "" : Self.advice(context, $0) } ?? ""
  }

  private static func advice(_ context: RenderContext, _ run: Run) -> String {
    let (view, keys): (ClusterView, KeyMap) = (context.cluster, context.keys)
    let selected: String = view.name(of: context.ui.selectedNode)
    let milestones: [MilestoneKind] = run.record(of: run.cursor)?.milestones ?? []
    if view.violatedProperty != nil || milestones.contains(.commitFast) { return "Press \(keys.name(of: .why)) to see why." }
    if milestones.contains(.recovery) { return "Press \(keys.name(of: .recovery)) to see what the voters reported." }
    if context.ui.isPlaying { return "" }
    if !run.isAtHead { return run.cursor == 0 ? "Press \(keys.name(of: .forward)) to step forward." : "" }
    let hasSelfApproved = view.nodes.contains { node in node.cells.contains { $0.state == .selfApproved } }
    if view.leader == nil && hasSelfApproved && run.record(of: run.cursor)?.input.isIntervention == true && !context.ui.isInExercise {
      return "Press \(keys.name(of: .recovery)) to see what each quorum would keep."
    }
    if view.messages.contains(where: { $0.status == .inFlight && !$0.isRoutine }) {
      let isWrite: Bool = if case .persist = run.nextStepInput() { true } else { false }
      if isWrite { return "Press \(keys.name(of: .forward)) to complete the next write." }
      if keys.keys(of: .nextWave).isEmpty { return "Press \(keys.name(of: .forward)) to deliver the next message." }
      return "Press \(keys.name(of: .nextWave)) for the next message delay."
    }
    let isClientWaiting = view.nodes.contains { $0.client?.state == .waiting && $0.isRunning }
    if isClientWaiting && view.leader != nil && view.network.sides.isEmpty && run.cluster.isQuorumAlive {
      return "Press \(keys.steppingKeyName) to wait for the next timer."
    }
    guard let node = run.cluster.running(context.ui.selectedNode) else { return "Press \(keys.name(of: .restart)) to restart \(selected)." }
    if view.leader == nil && node.role != .leader && node.replica.campaignRejectionReason() == nil && run.cluster.mayWin(node.replica.id) {
      return "Press \(keys.name(of: .campaign)) to start an election at \(selected)."
    }
    if !view.network.sides.isEmpty {
      return "Press \(keys.name(of: .playPause)) to let time pass, or \(keys.name(of: .heal)) to heal the network."
    }
    guard view.leader != nil, run.cluster.acceptsProposal(at: context.ui.selectedNode) else {
      return "Press \(keys.name(of: .playPause)) to let time pass."
    }
    return "Press \(keys.name(of: .propose)) to propose a value at \(selected)."
  }
}
