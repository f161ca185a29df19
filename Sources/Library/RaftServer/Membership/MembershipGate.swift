#if RealNodes
  import Raft

  /// The leader's guard against membership changes that would cost the cluster its quorum (Raft thesis, section 4.2.1).
  ///
  /// A new voter is first added as a learner. The requested change is proposed once all new voters have caught up, and a majority of the
  /// resulting voters has responded since the request arrived.
  struct MembershipGate {
    /// The leader's view of the cluster, on which decisions are based.
    struct View {
      var leader: NodeID
      var members: ConfState
      var cluster: ClusterInfo
      var match: [NodeID: LogIndex]
      /// The index of the last membership change, or of a snapshot that includes it.
      var membershipIndex: LogIndex
      /// Why the connection to a node is refused, for each node that has such a problem.
      var refusals: [NodeID: String]
    }

    enum Action {
      case propose(ConfChangeV2)
      case refuse(RequestID, origin: NodeID, MembershipRefusal)
    }

    private struct Request {
      let change: ConfChangeV2
      let note: MembershipNote
      let origin: NodeID
      let arrivedAt: Int
    }

    private enum Verdict {
      case admit
      case addLearners([NodeID])
      case wait(MembershipRefusal)
    }

    private static let requestCountMax: Int = 64
    /// How many ticks to wait for a proposed change to be applied before proposing another.
    private static let proposalTicks: Int = 4

    private let electionTicks: Int
    private var requests: [Request] = []
    /// The requests that were decided recently, so that retries of them can be ignored. A retry that was sent before the response arrived
    /// could otherwise apply a change that was refused, or that the caller has since reverted.
    private var recentlyDecided: [RequestID] = []
    /// The tick of each member's latest heartbeat response.
    private(set) var lastHeard: [NodeID: Int] = [:]
    /// The commit index at each tick, going back one election timeout. A learner has caught up when its log reaches the oldest of these
    /// indexes.
    private var recentCommits: [LogIndex] = []
    private var nextProposalAt: Int = 0

    init(electionTicks: Int) { self.electionTicks = electionTicks }

    var isEmpty: Bool { requests.isEmpty }

    mutating func submit(_ change: ConfChangeV2, from origin: NodeID, at tick: Int) {
      let note: MembershipNote = MembershipNote(decoding: change.context)
      let isKnown: Bool = recentlyDecided.contains(note.request) || requests.contains { $0.note.request == note.request }
      if !isKnown && requests.count < Self.requestCountMax {
        requests.append(Request(change: change, note: note, origin: origin, arrivedAt: tick))
      }
    }

    mutating func heard(from member: NodeID, at tick: Int) { lastHeard[member] = tick }

    func isResponding(_ member: NodeID, at tick: Int) -> Bool { lastHeard[member, default: .min] >= tick - 2 * electionTicks }

    /// Whether a member is responding, but still lacks entries that were committed an election timeout ago.
    func isCatchingUp(_ member: NodeID, match: LogIndex, at tick: Int) -> Bool {
      isResponding(member, at: tick) && match < recentCommits.first ?? 0
    }

    mutating func tick(commit: LogIndex, isLeader: Bool) {
      recentCommits.append(commit)
      if recentCommits.count > electionTicks { recentCommits.removeFirst() }
      if !isLeader { (requests, lastHeard) = ([], [:]) }
    }

    mutating func applied(_ request: RequestID) {
      nextProposalAt = 0
      if request == .unset { return }
      requests.removeAll { $0.note.request == request }
      markDecided(request)
    }

    private mutating func markDecided(_ request: RequestID) {
      recentlyDecided = recentlyDecided.suffix(Self.requestCountMax - 1) + [request]
    }

    /// Admits, refuses or defers each pending request. Proposes at most one membership change.
    mutating func actions(in view: View, at tick: Int) -> [Action] {
      var actions: [Action] = []
      var remaining: [Request] = []
      for request in requests {
        let mayPropose: Bool = tick >= nextProposalAt && view.members.votersOutgoing.isEmpty
        let isExpired: Bool = tick - request.arrivedAt >= 2 * electionTicks
        switch verdict(on: request, view) {
        case .admit where mayPropose:
          actions.append(propose(request.change, at: tick))
          continue
        case .addLearners(let nodes) where mayPropose: actions.append(propose(Self.addingLearners(nodes, for: request), at: tick))
        case .wait(let refusal) where isExpired:
          actions.append(.refuse(request.note.request, origin: request.origin, refusal))
          if refusal.reason == .unsafe { markDecided(request.note.request) }
        default: break
        }
        if !isExpired { remaining.append(request) }
      }
      requests = remaining
      // Promoting a learner needs no quorum check: if a majority is reachable, it stays reachable when a reachable voter is added.
      if requests.isEmpty, tick >= nextProposalAt, view.members.votersOutgoing.isEmpty,
        let learner: NodeID = view.cluster.awaitingPromotion.sorted().first(where: {
          lastHeard[$0, default: .min] >= tick - 1 && hasCaughtUp($0, view)
        })
      {
        actions.append(propose(ConfChangeV2(changes: [ConfChangeSingle(kind: .addNode, node: learner)]), at: tick))
      }
      return actions
    }

    private mutating func propose(_ change: ConfChangeV2, at tick: Int) -> Action {
      nextProposalAt = tick + Self.proposalTicks
      return .propose(change)
    }

    private func hasCaughtUp(_ learner: NodeID, _ view: View) -> Bool {
      view.match[learner, default: 0] >= max(recentCommits.first ?? 0, view.membershipIndex)
    }

    private func verdict(on request: Request, _ view: View) -> Verdict {
      let voters: Set<NodeID> = request.change.voters(whenAppliedTo: view.members)
      if voters.isEmpty { return .wait(MembershipRefusal(reason: .unsafe, description: "the change would leave no voter")) }
      func moves(_ node: NodeID) -> Bool { request.note.cluster.addresses[node].map { $0 != view.cluster.addresses[node] } ?? false }
      func responds(_ node: NodeID) -> Bool { node == view.leader || lastHeard[node, default: .min] > request.arrivedAt }

      let newcomers: [NodeID] = voters.subtracting(view.members.voters).sorted()
      let unknown: [NodeID] = newcomers.filter { !view.members.learners.contains($0) || moves($0) }
      if !unknown.isEmpty { return .addLearners(unknown) }
      if let node: NodeID = newcomers.first(where: { !responds($0) }) ?? newcomers.first(where: { !hasCaughtUp($0, view) }) {
        let next: String = view.cluster.awaitingPromotion.contains(node) ? "it will be promoted" : "repeat the request"
        let address: String = view.cluster.addresses[node] ?? "its address"
        let silence: String = view.refusals[node].map { "cannot be connected at \(address) (\($0))" } ?? "does not respond at \(address)"
        let problem: String = responds(node) ? "is still catching up" : silence
        return .wait(
          MembershipRefusal(
            reason: responds(node) ? .catchingUp : .unreachable,
            description: "node \(node) \(problem), so it is a learner without a vote; \(next) once it has caught up"))
      }
      // A voter whose address changes does not count as reachable, because its new address is untested.
      let doubtful: [NodeID] = voters.filter { !responds($0) || (moves($0) && voters != [view.leader]) }.sorted()
      if voters.count - doubtful.count > voters.count / 2 { return .admit }
      let list: ([NodeID]) -> String = { $0.map(\.description).joined(separator: ", ") }
      return .wait(
        MembershipRefusal(
          reason: .unsafe,
          description: "the change would leave no reachable majority: of the voters \(list(voters.sorted())), the leader cannot confirm "
            + "that it reaches \(list(doubtful))"))
    }

    private static func addingLearners(_ nodes: [NodeID], for request: Request) -> ConfChangeV2 {
      var cluster: ClusterInfo = ClusterInfo(request.note.cluster.addresses.filter { nodes.contains($0.key) })
      // Promote the learners automatically only if the requested change has a single step. Promoting them separately from the other steps
      // would break the change's atomicity.
      if request.change.changes.count == 1 { cluster.awaitingPromotion = Set(nodes) }
      return ConfChangeV2(
        changes: nodes.map { ConfChangeSingle(kind: .addLearnerNode, node: $0) }, context: MembershipNote(cluster: cluster).encoded)
    }
  }

  extension ConfChangeV2 {
    /// The voters once this change is complete.
    func voters(whenAppliedTo members: ConfState) -> Set<NodeID> {
      var voters: Set<NodeID> = Set(members.voters)
      for step in changes where step.kind != .updateNode {
        if step.kind == .addNode { voters.insert(step.node) } else { voters.remove(step.node) }
      }
      return voters
    }
  }
#endif
