import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// What the nodes have on disk and in memory.
  package func nodeTable(after event: Int) -> NodeTable {
    let state = event == cursor ? cluster : cluster(after: event)
    let nodes = state.nodes.map { $0.id }
    let onDisk = NodeField.onDisk + (settings.isApplicationDurable ? [.applied, .store] : [])
    let fields = NodeField.allCases.map { field in
      NodeTable.Field(field.rawValue, isOnDisk: onDisk.contains(field), nodes: nodes) { node in
        let isCrashedRealNode = field == .role && state.node(node)?.isUnknown == true && hasCrashedRealNode(node, upTo: event)
        return isCrashedRealNode ? "crashed" : field.text(at: node, in: state)
      }
    }
    return NodeTable(nodes: nodes, fields: fields)
  }

  /// The fields of a message, if there is one, and the configuration.
  package func inspectorDetails(message: MessageNumber?, in view: ClusterView) -> [InspectorSection] {
    let configuration = section(of: membership)
    guard let message else { return [configuration] }
    let shown = view.sequence.lazy.compactMap { $0.group }.flatMap { $0.messages }.first { $0.number == message }
    return [inspectorSection(ofMessage: message, endedIn: shown?.endedIn), configuration].compactMap { $0 }
  }

  /// - Parameter event: The event in which the message was delivered or lost, if it is no longer in flight.
  package func inspectorSection(ofMessage number: MessageNumber, endedIn event: Int?) -> InspectorSection? {
    guard let item = details(ofMessage: number) ?? event.flatMap({ endedMessage(number, in: $0) }) else { return nil }
    var rows: [InspectorSection.Row] = [.field("content", item.text)]
    rows += fields(of: item.item.message).map { .field($0.name, $0.value) }
    if let delay = item.item.shownDelay(hasSlowDisks: settings.hasSlowDisks) { rows.append(.field("sent", "in message delay \(delay)")) }
    if let status = item.statusText { rows.append(.field("status", status)) }
    let title = "\(item.number) \(messageNames.name(of: item.kind))"
    return InspectorSection(title, subtitle: "\(nodeName(item.from)) → \(nodeName(item.to))", rows: rows)
  }

  private func section(of members: MembershipView) -> InspectorSection {
    let groups: [(name: String, nodes: [NodeID])] = [
      ("voters", members.voters), ("old", members.votersOutgoing), ("learners", members.learners),
      ("next learners", members.learnersNext),
    ]
    var rows: [InspectorSection.Row] = groups.filter { !$0.nodes.isEmpty }.map {
      .field($0.name, $0.nodes.map(nodeName).joined(separator: " "))
    }
    let outgoing: String = members.isJoint ? ", and \(members.classicQuorumOutgoing) of the old voters" : ""
    rows.append(
      settings.fastPath
        ? .field("quorums", "classic \(members.classicQuorum)\(outgoing), fast \(members.fastQuorum)")
        : .field("quorum", "\(members.classicQuorum)\(outgoing)"))
    if let pending = members.pending { rows.append(.field("pending change", "\(pending.tag) at index \(pending.index)")) }
    if let barrier = members.barrier { rows.append(.field("fast barrier", "\(barrier), not committed yet")) }
    return InspectorSection("configuration", rows: rows)
  }
}
