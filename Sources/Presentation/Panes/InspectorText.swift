import ClusterView
import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// Formats the details of the selected node and message.
struct InspectorText {
  let scene: Scene
  @Boxed private var view: ClusterDetails
  private var glyphs: GlyphSet { scene.glyphs }

  init(_ scene: Scene) {
    self.scene = scene
    view = scene.view
  }

  func lines(width: Int) -> [StyledText] {
    var lines: [StyledText] = []
    if let past = pastMessage { lines += messageLines(past) + [StyledText()] }
    if let row = view.rows.first(where: { $0.id == scene.selectedNode }) { lines += nodeLines(row) }
    if let item = view.flow.first(where: { $0.number == scene.selectedMessage }) {
      lines.append(StyledText())
      lines += messageLines(item)
    }
    lines.append(StyledText())
    lines += memberLines
    return lines.flatMap { $0.isEmpty ? [$0] : glyphs.show($0).wrapped(toColumns: max(width, 1), hangingIndent: 2) }
  }

  /// The selected message, if it is no longer in flight. The user must have selected it explicitly, so it is listed first.
  private var pastMessage: FlowItem? {
    guard let number = scene.selectedMessage, !view.flow.contains(where: { $0.number == number }) else { return nil }
    let ended: MessageView? = scene.cluster.sequence.lazy.compactMap(\.group).flatMap(\.messages).first { $0.number == number }
    return ended?.endedIn.flatMap { scene.run.endedMessage(number, in: $0) }
  }

  /// Draws the inspector as a side panel on a wide screen, truncated to fit.
  func draw(in rect: Rect, on canvas: inout Canvas) {
    let room = Panel("Inspector").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    for (row, line) in lines(width: room.width).prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
  }

  private func nodeLines(_ row: NodeRow) -> [StyledText] {
    let role: String = scene.cluster.nodes.first { $0.id == row.id }?.role.rawValue ?? ""
    var lines = [StyledText(nodeName(row.id), .heading, .bold) + StyledText("  \(role), term \(row.term)", .text)]
    if role == "crashed" { lines.append(StyledText("This node is down. Its persisted state is shown below.", .fault)) }
    lines.append(field("vote", row.vote == noNode ? "none" : nodeName(row.vote)))
    lines.append(field("leader", row.leader == noNode ? "unknown" : nodeName(row.leader)))
    lines.append(field("commit", frontiers(row.commit, row.fast)))
    lines.append(field("applied", "\(row.applied)"))
    lines.append(field("log", "\(row.logFirst)\(glyphs.show("…"))\(row.logLast)" + fastOnly(" leader-approved")))
    if row.snapshotIndex > 1 { lines.append(field("snapshot", "at \(row.snapshotIndex)")) }
    if let progress = row.progress, row.id != view.leader { lines.append(field("progress", progress.text)) }
    for write in row.waitingWrites { lines.append(field("writes", write.text)) }
    if let clock = row.electionClock {
      lines.append(field("election timeout", "\(clock.timeoutTicks) ticks, \(clock.elapsedTicks) elapsed"))
    }
    if let closure = row.fastClosure { lines.append(field("fast track", "closed: \(closure)")) }
    for proposal in row.pendingProposals {
      lines.append(field("proposing", "at \(proposal.index), attempt \(proposal.attempt)"))
    }
    if let reason = row.haltReason { lines.append(StyledText("stopped: \(reason)", .error)) }
    if !row.keyValues.isEmpty {
      lines.append(field("state", row.keyValues.map { "\($0.key)=\($0.value)" }.joined(separator: " ")))
    }
    for case .entry(let entry) in row.cells where entry.changedByEvent {
      lines.append(
        field(
          "entry \(entry.index)",
          "\(entry.value.quoted), term \(entry.term)" + fastOnly(", \(entry.approval == .selfApproved ? "self" : "leader")-approved")))
    }
    return lines
  }

  private func messageLines(_ item: FlowItem) -> [StyledText] {
    let message = item.item.message
    var lines = [
      StyledText("\(item.number) \(item.kind)", .heading, .bold)
        + StyledText("  \(nodeName(item.from)) \(glyphs.arrowRight) \(nodeName(item.to))", .text)
    ]
    lines.append(field("content", item.text))
    if message.term > 0 { lines.append(field("term", "\(message.term)")) }
    if message.index > 0 { lines.append(field("index", "\(message.index)" + (message.logTerm > 0 ? ", term \(message.logTerm)" : ""))) }
    if !message.entries.isEmpty { lines.append(field("entries", message.entries.map { "\($0.index)" }.joined(separator: " "))) }
    if message.commit > 0 || message.fastCommit > 0 {
      lines.append(field(view.fastPath ? "commit indexes" : "commit", frontiers(message.commit, message.fastCommit)))
    }
    if message.reject { lines.append(StyledText("rejects the request", .warning)) }
    lines.append(field("sent", item.delayText))
    if let status = item.statusText { lines.append(field("status", status)) }
    return lines
  }

  private var memberLines: [StyledText] {
    let members = view.members
    var lines = [StyledText("configuration", .heading, .bold)]
    lines.append(field("voters", members.voters.map(nodeName).joined(separator: " ")))
    if !members.votersOutgoing.isEmpty { lines.append(field("outgoing", members.votersOutgoing.map(nodeName).joined(separator: " "))) }
    if !members.learners.isEmpty { lines.append(field("learners", members.learners.map(nodeName).joined(separator: " "))) }
    if !members.learnersNext.isEmpty { lines.append(field("next learners", members.learnersNext.map(nodeName).joined(separator: " "))) }
    let outgoing = members.isJoint ? ", and \(members.classicQuorumOutgoing) of the outgoing voters" : ""
    lines.append(
      field(
        "quorum" + fastOnly("s"), fastOnly("classic ") + "\(members.classicQuorum)\(outgoing)" + fastOnly(", fast \(members.fastQuorum)")))
    if let pending = members.pending { lines.append(field("pending change", "\(pending.tag) at \(pending.index)")) }
    if let barrier = members.barrier { lines.append(field("fast barrier", "\(barrier), not committed yet")) }
    return lines
  }

  /// Omits fast-track wording in a classic cluster.
  private func fastOnly(_ text: String) -> String { view.fastPath ? text : "" }

  private func frontiers(_ commit: LogIndex, _ fast: LogIndex) -> String { "\(commit)" + fastOnly(" classic, \(fast) fast") }

  private func field(_ name: String, _ value: String) -> StyledText {
    StyledText("\(name)  ", .dim) + StyledText(value, .text)
  }
}
