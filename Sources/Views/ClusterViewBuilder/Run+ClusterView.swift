import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// Builds the view model from which the panes draw the cluster at the cursor.
  ///
  /// - Parameters:
  ///   - indexes: The log indexes to show, clamped to those that exist. Nil shows all of them.
  ///   - history: The past messages and events for the sequence diagram. Nil shows the most recent events.
  ///   - tallyCount: The number of vote tallies that the caller will draw. Further tallies may be omitted or have only a title.
  package func clusterView(indexes: ClosedRange<LogIndex>? = nil, history: MessageHistory? = nil, tallyCount: Int = .max) -> ClusterView {
    var recent = RecentHistory()
    return clusterView(indexes: indexes, history: history ?? recent.history(of: self), tallyCount: tallyCount, pictures: .all)
  }

  /// The pictures of the messages that a view model serves. Each takes time to build.
  package enum MessagePictures: Hashable, Sendable { case tokens, board, sequence, all }

  package func clusterView(
    indexes: ClosedRange<LogIndex>?, history: MessageHistory, tallyCount: Int = .max, pictures: MessagePictures, fanCountMax: Int? = nil
  ) -> ClusterView {
    let cluster = cluster
    let window = LogWindow(cluster, indexes: indexes)
    let members: MembershipView = membership
    let values = ValueNames(history: history, cluster: cluster, window: window)
    let logs = LogViewBuilder(cluster: cluster, window: window, values: values)
    var messages = MessageViewBuilder(values: values, cluster: cluster)

    var view = ClusterView()
    view.nodes = logs.nodes(members)
    let clients = cluster.clients(values, history.board.logs)
    for position in view.nodes.indices { view.nodes[position].client = clients[view.nodes[position].id] }
    for position in view.nodes.indices where view.nodes[position].role == .unknown {
      if hasCrashedRealNode(view.nodes[position].id, upTo: cursor) { view.nodes[position].role = .crashed }
    }
    if let shown = window.indexes {
      for position in view.nodes.indices { history.board.logs.mark(&view.nodes[position], at: shown, values) }
    }
    view.valuesByLabel = values.valuesByLabel
    view.columns = logs.columns
    view.lastIndex = cluster.lastIndex
    view.term = cluster.nodes.indices.filter { cluster.nodes[$0].isAlive || cluster.leader == nil }.map { view.nodes[$0].term }.max() ?? 0
    view.fastTrack = fastTrackState
    view.network = network(linkView)
    view.messages = messages.views(in: cluster.network)
    if settings.isRecorded { view.messages = Self.withOneHeartbeatPerLink(view.messages) }
    let start = fanCountMax.map { history.start(ofLastFans: $0, in: cluster) } ?? 0
    let ended: [MessageView] = history.messages[start...].map { messages.view(of: $0) }
    view.lostMessages = ended.filter { $0.endedIn == cursor && $0.status == .lost }
    view.lastWave = view.lastReceived(among: ended) { $0.delay == $1.delay }
    view.lastArrivals = view.lastReceived(among: ended) { message, last in
      message.delay == last.delay || (message.content.kind == .fastVote && last.content.kind == .fastVote)
    }
    view.time = cluster.time
    view.delayInFlight = cluster.requestHistory.delayInFlight(in: cluster) ?? view.delayWithoutClients
    view.requestCount = requestCount
    if pictures == .sequence || pictures == .all {
      view.sequence = SequenceRow.rows(messages: ended + view.messages, notes: history.notes.map { $0.note(values) })
    }
    view.tallies = TallyViewBuilder(cluster: cluster, values: values, history: history.votes, countMax: tallyCount).tallies
    if pictures == .board || pictures == .all { addBoard(to: &view, ended: ended, history.board, values) }
    view.membership = members.summary(in: view)
    view.voters = members.voters
    view.outgoingVoters = members.votersOutgoing
    view.isRepairingLog = logs.isRepairing
    view.violatedProperty = cluster.violations.first?.plainName
    return view
  }

  /// A real leader goes on sending heartbeats to a node that cannot take them. The first on each link stands for the rest.
  private static func withOneHeartbeatPerLink(_ messages: [MessageView]) -> [MessageView] {
    var links: Set<Link> = []
    return messages.filter { !$0.isRoutine || links.insert(Link(from: $0.from, to: $0.to)).inserted }
  }

  /// Returns the delivered and lost messages and the notable events, from event `first` up to the cursor.
  package func messageHistory(from first: Int) -> MessageHistory {
    var history = MessageHistory()
    history.extend(from: first, in: self)
    return history
  }

  /// Whether the cluster would be partitioned if only these links were cut.
  func splitsCluster(_ links: [Link]) -> Bool {
    !NetworkView(nodes: nodeIDs, isCut: { links.contains(Link(from: $0, to: $1)) }, hasQuorum: { _ in false }).sides.isEmpty
  }

  private var fastTrackState: FastTrackState {
    let cluster = cluster
    guard cluster.settings.fastPath else { return .unsupported }
    guard cluster.fastProposalsOn else { return .switchedOff }
    guard let leader = cluster.actingLeader else { return .closed(reason: nil) }
    if let reason = cluster.running(leader)?.replica.fastTrackClosedReason { return .closed(reason: reason.words) }
    return cluster.hasFastQuorum(at: leader) ? .open : .withoutQuorum
  }

  package func network(_ links: LinkView) -> NetworkView {
    var network = NetworkView()
    if !links.cutLinks.isEmpty {
      let cut: Set<Link> = Set(links.cutLinks)
      network = NetworkView(nodes: nodeIDs) {
        cut.contains(Link(from: $0, to: $1))
      } hasQuorum: { side in
        let running: [NodeID] = side.filter { !links.downNodes.contains($0) }
        // A leader needs its links to the rest of the quorum to work in both directions.
        return running.contains { leader in
          let reached: [NodeID] = running.filter { !cut.contains(Link(from: leader, to: $0)) && !cut.contains(Link(from: $0, to: leader)) }
          // Each node goes by the membership that it has applied.
          guard let replica = cluster.running(leader)?.replica else { return false }
          let canLead = replica.tracker.config.voters.contains(leader) || replica.role == .leader
          return canLead && replica.count { reached.contains($0) }.isReached
        }
      }
    }
    network.impairedLinkCount = Set(links.impairments.map { min($0.link, $0.link.reversed) }).count
    return network
  }
}

extension ClusterView {
  /// The number of the next message to arrive. Beside a waiting client, it would be taken for that client's count.
  fileprivate var delayWithoutClients: Int? {
    if nodes.contains(where: { $0.client?.state == .waiting }) { return nil }
    return messages.first { $0.status == .inFlight && !$0.isRoutine }?.shownDelay
  }

  /// The last messages that changed anything, as far as they can still be drawn where they went.
  ///
  /// - Parameter belongs: Whether a message belongs with the very last one.
  fileprivate func lastReceived(among ended: [MessageView], where belongs: (MessageView, MessageView) -> Bool) -> [MessageView] {
    var wave: [MessageView] = []
    for message in ended.reversed() where message.status == .received && !message.isRoutine {
      guard belongs(message, wave.first ?? message) else { break }
      wave.append(message)
    }
    let running = nodes.filter { $0.isRunning }.map { $0.id }
    return wave.reversed().filter { running.contains($0.from) && running.contains($0.to) && !network.isCut(from: $0.from, to: $0.to) }
  }
}

extension MembershipView {
  fileprivate func summary(in view: ClusterView) -> String? {
    if isPlain { return nil }
    var parts: [String] = [
      isJoint ? "Joint configuration: new \(view.list(voters)), old \(view.list(votersOutgoing))" : "Voters: \(view.list(voters))"
    ]
    if !learners.isEmpty { parts.append("learners: \(view.list(learners))") }
    if !learnersNext.isEmpty { parts.append("learners next: \(view.list(learnersNext))") }
    if let pending {
      parts.append("\(pending.tag) is pending at index \(pending.index)")
    } else if isJoint {
      parts.append(autoLeave ? "ends automatically" : ":leave ends it")
    } else if let barrier {
      parts.append("fast track waits for index \(barrier)")
    }
    return parts.joined(separator: "; ")
  }
}
