import ClusterView
import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Builds the contents of the inspector pane: the details of a node, the selected message (if any) and the configuration.
  ///
  /// - Parameter isBrief: Whether to list only the first keys of the node's store.
  public func inspectorView(node: NodeID, message: MessageNumber?, in view: ClusterView, isBrief: Bool) -> InspectorView {
    let touched: [TouchedEntry] = record(of: cursor)?.touched ?? []
    let changed: [LogIndex] = view.columns.map { $0.index }.filter { touched.contains(TouchedEntry(node: node, index: $0)) }
    let details: ViewBuilder = ViewBuilder(cluster: cluster, touched: touched, window: (changed.first ?? 1)...(changed.last ?? 1))
    let builder: InspectorViewBuilder = InspectorViewBuilder(view: view, isFast: settings.fastPath, keyLimit: isBrief ? 6 : .max)
    var sections: [InspectorView.Section] = details.rows.filter { $0.id == node }.map(builder.section)
    if let flow = message.flatMap({ self.details(ofMessage: $0) }) {
      sections.append(builder.section(flow))
    } else if let message,
      let event = view.sequence.lazy.compactMap({ $0.group }).flatMap({ $0.messages }).first(where: { $0.number == message })?.endedIn,
      let ended = endedMessage(message, in: event)
    {
      // Put this message first: it is no longer in flight, so it is shown only because the user selected it.
      sections.insert(builder.section(ended), at: 0)
    }
    return InspectorView(sections: sections + [builder.section(details.members)])
  }
}

private struct InspectorViewBuilder {
  let view: ClusterView
  let isFast: Bool
  let keyLimit: Int

  func section(_ node: NodeRow) -> InspectorView.Section {
    let role: NodeView.Role = view.nodes.first { $0.id == node.id }?.role ?? .unknown
    var rows: [InspectorView.Row] = role == .crashed ? [.remark("This node is down. Its persisted state is shown below.", .fault)] : []
    rows += [
      .field("vote", node.vote == noNode ? "none" : nodeName(node.vote)),
      .field("leader", node.leader == noNode ? "unknown" : nodeName(node.leader)),
      .field("commit index", commitText(node.commit, node.fast)), .field("applied", "\(node.applied)"),
      .field("log", "\(node.logFirst)…\(node.logLast)" + fastOnly(" leader-approved")),
    ]
    if node.snapshotIndex > 1 { rows.append(.field("snapshot", "index \(node.snapshotIndex)")) }
    if let progress = node.progress, node.role != .leader { rows.append(.field("progress", progress.text)) }
    rows += node.waitingWrites.map { .field("writes", $0.text) }
    if let clock = node.electionClock {
      rows.append(.field("election timeout", "\(clock.timeoutTicks) ticks, \(clock.elapsedTicks) elapsed"))
    }
    if let reason = node.fastTrackClosedText { rows.append(.field("fast track", "closed: \(reason)")) }
    rows += node.pendingProposals.map { .field("proposing", "index \($0.index), attempt \($0.attempt)") }
    if let reason = node.haltReason { rows.append(.remark("stopped: \(reason)", .violation)) }
    if !node.keyValues.isEmpty {
      let rest: [String] = node.keyValues.count > keyLimit ? ["and \(node.keyValues.count - keyLimit) more"] : []
      rows.append(.field("state", (node.keyValues.prefix(keyLimit).map { "\($0.key)=\($0.value)" } + rest).joined(separator: " ")))
    }
    for case .entry(let entry) in node.cells where entry.changedByEvent {
      let approval: String = fastOnly(entry.approval == .selfApproved ? ", self-approved" : ", leader-approved")
      rows.append(.field("entry \(entry.index)", "\(entry.value.quoted), term \(entry.term)" + approval))
    }
    return InspectorView.Section(nodeName(node.id), subtitle: "\(role.rawValue), term \(node.term)", rows: rows)
  }

  func section(_ item: MessageDetails) -> InspectorView.Section {
    let message: Message = item.item.message
    var rows: [InspectorView.Row] = [.field("content", item.text)]
    if message.term > 0 { rows.append(.field("term", "\(message.term)")) }
    if message.index > 0 { rows.append(.field("index", "\(message.index)" + (message.logTerm > 0 ? ", term \(message.logTerm)" : ""))) }
    if !message.entries.isEmpty { rows.append(.field("entry indexes", message.entries.map { "\($0.index)" }.joined(separator: " "))) }
    if message.commit > 0 || message.fastCommit > 0 {
      rows.append(.field("commit index", commitText(message.commit, message.fastCommit)))
    }
    if message.reject { rows.append(.remark("rejects the request", .fault)) }
    rows.append(.field("sent", item.delayText))
    if let status = item.statusText { rows.append(.field("status", status)) }
    return InspectorView.Section("\(item.number) \(item.kind)", subtitle: "\(nodeName(item.from)) → \(nodeName(item.to))", rows: rows)
  }

  func section(_ members: MembershipView) -> InspectorView.Section {
    let groups: [(name: String, nodes: [NodeID])] = [
      ("voters", members.voters), ("old", members.votersOutgoing), ("learners", members.learners),
      ("next learners", members.learnersNext),
    ]
    var rows: [InspectorView.Row] = groups.filter { !$0.nodes.isEmpty }.map {
      .field($0.name, $0.nodes.map(nodeName).joined(separator: " "))
    }
    let outgoing: String = members.isJoint ? ", and \(members.classicQuorumOutgoing) of the old voters" : ""
    rows.append(
      isFast
        ? .field("quorums", "classic \(members.classicQuorum)\(outgoing), fast \(members.fastQuorum)")
        : .field("quorum", "\(members.classicQuorum)\(outgoing)"))
    if let pending = members.pending { rows.append(.field("pending change", "\(pending.tag) at index \(pending.index)")) }
    if let barrier = members.barrier { rows.append(.field("fast barrier", "\(barrier), not committed yet")) }
    return InspectorView.Section("configuration", rows: rows)
  }

  private func fastOnly(_ text: String) -> String { isFast ? text : "" }

  private func commitText(_ commit: LogIndex, _ fast: LogIndex) -> String { "\(commit)" + fastOnly(" (fast track: \(fast))") }
}
