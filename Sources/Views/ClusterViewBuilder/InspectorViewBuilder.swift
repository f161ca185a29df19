import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

extension Run {
  /// What a node has on disk, and what it has in memory. A field that does not apply has an empty value.
  package func fields(of node: NodeID, after event: Int) -> [InspectorView.Section] {
    let state = event == cursor ? cluster : cluster(after: event)
    let onDisk = NodeField.onDisk + (settings.isApplicationDurable ? [.applied, .store] : [])
    let isCrashed = state.node(node)?.isUnknown == true && hasCrashedRealNode(node, upTo: event)
    func text(of field: NodeField) -> String { isCrashed && field == .role ? "crashed" : field.text(at: node, in: state) }
    func rows(_ fields: [NodeField]) -> [InspectorView.Row] { fields.map { .field($0.rawValue, text(of: $0)) } }
    let lie = state.node(node)?.isDiskLying == true ? "lies: a crash undoes writes" : ""
    return [
      InspectorView.Section("on disk", subtitle: lie, rows: rows(onDisk)),
      InspectorView.Section("in memory", rows: rows(NodeField.allCases.filter { !onDisk.contains($0) })),
    ]
  }

  /// The fields of a message, if there is one, and the configuration.
  package func inspectorDetails(message: MessageNumber?, in view: ClusterView) -> [InspectorView.Section] {
    let builder = InspectorViewBuilder(settings: settings, messageNames: messageNames)
    var sections: [InspectorView.Section] = []
    if let flow = message.flatMap({ details(ofMessage: $0) }) {
      sections.append(builder.section(flow))
    } else if let message,
      let event = view.sequence.lazy.compactMap({ $0.group }).flatMap({ $0.messages }).first(where: { $0.number == message })?.endedIn,
      let ended = endedMessage(message, in: event)
    {
      sections.append(builder.section(ended))
    }
    return sections + [builder.section(membership)]
  }
}

private struct InspectorViewBuilder {
  let settings: ClusterSettings
  let messageNames: MessageNames

  private var isFast: Bool { settings.fastPath }

  func section(_ item: MessageDetails) -> InspectorView.Section {
    let message: Message = item.item.message
    var rows: [InspectorView.Row] = [.field("content", item.text)]
    let paperFields = messageNames == .paper ? message.paperFields : []
    rows += paperFields.isEmpty ? fields(of: message) : paperFields.map { .field($0.name, $0.value) }
    if let delay = item.item.shownDelay(hasSlowDisks: settings.hasSlowDisks) { rows.append(.field("sent", "in message delay \(delay)")) }
    if let status = item.statusText { rows.append(.field("status", status)) }
    let title: String = "\(item.number) \(messageNames.name(of: item.kind))"
    return InspectorView.Section(title, subtitle: "\(nodeName(item.from)) → \(nodeName(item.to))", rows: rows)
  }

  private func fields(of message: Message) -> [InspectorView.Row] {
    var rows: [InspectorView.Row] = []
    if message.term > 0 { rows.append(.field("term", "\(message.term)")) }
    if message.kind == .propose && message.handoverTicks > 0 {
      rows.append(.field("expires after", counted(Int(clamping: message.handoverTicks), "tick")))
    } else if message.index > 0 {
      rows.append(.field("index", "\(message.index)" + (message.logTerm > 0 ? ", term \(message.logTerm)" : "")))
    }
    if !message.entries.isEmpty { rows.append(.field("entry indexes", message.entries.map { "\($0.index)" }.joined(separator: " "))) }
    if message.commit > 0 || message.fastCommit > 0 {
      rows.append(.field("commit index", commitText(message.commit, message.fastCommit)))
    }
    if message.reject { rows.append(.remark("rejects the request", .fault)) }
    return rows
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

  private func commitText(_ commit: LogIndex, _ fast: LogIndex) -> String {
    isFast ? "\(commit) (fast track: \(fast))" : "\(commit)"
  }
}
