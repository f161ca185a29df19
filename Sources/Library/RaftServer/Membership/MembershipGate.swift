#if RealNodes
  import Raft

  /// The leader's guard against membership changes that would cost the cluster its quorum (Raft thesis, section 4.2.1).
  ///
  /// A new voter is first added as a learner. The requested change is proposed once all new voters have caught up, and a majority of the
  /// resulting voters has responded since the request arrived. A member's new address is tested first, and a leader hands over before it
  /// loses its vote.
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
      /// The round trip to each node for which it has been measured.
      var roundTripTicks: [NodeID: Int]
      var isTransferring: Bool
    }

    enum Action {
      case propose(ConfChangeV2)
      /// Transfers leadership to one of these nodes, if possible. The request's origin then submits it to the new leader.
      case handOver(to: Set<NodeID>)
      /// Tests a member's new address. The result goes to ``MembershipGate/probed(_:in:result:)``.
      case probe(NodeID, at: String, RequestID)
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
      case probe(NodeID, at: String)
      /// Decides nothing yet.
      case hold
      /// Refuses the request if nothing has changed by the time it expires.
      case wait(MembershipRefusal)
      /// Refuses the request at once and for good.
      case reject(String)
    }

    private static let requestCountMax: Int = 64
    /// How many ticks to wait for a proposed change to be applied before proposing another.
    private static let proposalTicks: Int = 4
    /// The most election timeouts by which a member that has caught up may lag, however far away it is.
    private static let lagTimeoutsMax: Int = 10

    private let electionTicks: Int
    private var requests: [Request] = []
    /// Keeps a late retry from applying a change that was refused, or that the caller has since reverted.
    private var history = MembershipHistory()
    /// The tick of each member's latest heartbeat response.
    private(set) var lastHeard: [NodeID: Int] = [:]
    /// The commit index at each recent tick, oldest first.
    private var recentCommits: [LogIndex] = []
    private var nextProposalAt: Int = 0

    init(electionTicks: Int) { self.electionTicks = electionTicks }

    var isEmpty: Bool { requests.isEmpty }

    mutating func submit(_ change: ConfChangeV2, from origin: NodeID, at tick: Int) {
      let note = MembershipNote(decoding: change.context)
      let isKnown: Bool = history[note.request].isDecided || requests.contains { $0.note.request == note.request }
      guard !isKnown, requests.count < Self.requestCountMax else { return }
      history[note.request].addedNodes = change.changes.filter { $0.kind != .removeNode }.map(\.node)
      requests.append(Request(change: change, note: note, origin: origin, arrivedAt: tick))
    }

    mutating func probed(_ member: NodeID, in request: RequestID, result: ProbeResult) { history[request].probeResults[member] = result }

    mutating func heard(from member: NodeID, at tick: Int) { lastHeard[member] = tick }

    func isResponding(_ member: NodeID, at tick: Int) -> Bool { lastHeard[member, default: .min] >= tick - 2 * electionTicks }

    /// Whether a member is responding, but lags by more than its distance explains.
    func isCatchingUp(_ member: NodeID, match: LogIndex, roundTripTicks: Int, at tick: Int) -> Bool {
      isResponding(member, at: tick) && match < expectedMatch(roundTripTicks: roundTripTicks)
    }

    /// The commit index of an election timeout and a round trip ago. No member can acknowledge an entry in less than its round trip.
    private func expectedMatch(roundTripTicks: Int) -> LogIndex { recentCommits.suffix(electionTicks + roundTripTicks).first ?? 0 }

    mutating func tick(commit: LogIndex, isLeader: Bool) {
      recentCommits.append(commit)
      if recentCommits.count > Self.lagTimeoutsMax * electionTicks { recentCommits.removeFirst() }
      if !isLeader { (requests, lastHeard) = ([], [:]) }
    }

    mutating func applied(_ request: RequestID, removing removed: [NodeID]) {
      nextProposalAt = 0
      for node in removed { history.noteRemoval(of: node) }
      if request == .unset { return }
      requests.removeAll { $0.note.request == request }
      history[request].isDecided = true
    }

    /// Admits, refuses or defers each pending request. Proposes at most one membership change.
    mutating func actions(in view: View, at tick: Int) -> [Action] {
      var actions: [Action] = []
      var remaining: [Request] = []
      for request in requests {
        let id: RequestID = request.note.request
        let mayPropose: Bool = allowsProposal(in: view, at: tick)
        let isExpired: Bool = tick - request.arrivedAt >= 2 * electionTicks
        let voters: Set<NodeID> = request.change.voters(whenAppliedTo: view.members)
        // If the handover fails, the leader is removed all the same, and the others hold an election.
        let needsHandover: Bool = !voters.contains(view.leader) && !history[id].hasTriedHandover
        switch verdict(on: request, view, isExpired: isExpired) {
        case .admit where mayPropose && needsHandover:
          history[id].hasTriedHandover = true
          nextProposalAt = tick + 1
          actions.append(.handOver(to: voters))
        case .admit where mayPropose:
          actions.append(propose(request.change, at: tick))
          continue
        case .addLearners(let nodes) where mayPropose: actions.append(propose(Self.addingLearners(nodes, for: request), at: tick))
        case .probe(let member, let address):
          history[id].probedNodes.insert(member)
          actions.append(.probe(member, at: address, id))
        case .wait(let refusal) where isExpired: actions.append(refuse(request, refusal))
        case .reject(let reason):
          actions.append(refuse(request, MembershipRefusal(reason: .unsafe, description: reason)))
          continue
        default: break
        }
        if !isExpired { remaining.append(request) }
      }
      requests = remaining
      // Promoting a learner needs no quorum check: if a majority is reachable, it stays reachable when a reachable voter is added.
      if requests.isEmpty, allowsProposal(in: view, at: tick),
        let learner: NodeID = view.cluster.awaitingPromotion.sorted().first(where: {
          lastHeard[$0, default: .min] >= tick - 1 && hasCaughtUp($0, view)
        })
      {
        actions.append(propose(ConfChangeV2(changes: [ConfChangeSingle(kind: .addNode, node: learner)]), at: tick))
      }
      return actions
    }

    private func allowsProposal(in view: View, at tick: Int) -> Bool {
      tick >= nextProposalAt && view.members.votersOutgoing.isEmpty && !view.isTransferring
    }

    private mutating func refuse(_ request: Request, _ refusal: MembershipRefusal) -> Action {
      if refusal.reason == .unsafe { history[request.note.request].isDecided = true }
      return .refuse(request.note.request, origin: request.origin, refusal)
    }

    private mutating func propose(_ change: ConfChangeV2, at tick: Int) -> Action {
      nextProposalAt = tick + Self.proposalTicks
      return .propose(change)
    }

    private func hasCaughtUp(_ learner: NodeID, _ view: View) -> Bool {
      let expected: LogIndex = expectedMatch(roundTripTicks: view.roundTripTicks[learner, default: 0])
      return view.match[learner, default: 0] >= max(expected, view.membershipIndex)
    }

    private func hasResponded(_ node: NodeID, since request: Request, _ view: View) -> Bool {
      node == view.leader || lastHeard[node, default: .min] > request.arrivedAt
    }

    private func verdict(on request: Request, _ view: View, isExpired: Bool) -> Verdict {
      if let node: NodeID = history[request.note.request].removedNode {
        return .reject("node \(node) was removed after this request was made")
      }
      let voters: Set<NodeID> = request.change.voters(whenAppliedTo: view.members)
      if voters.isEmpty { return .wait(MembershipRefusal(reason: .unsafe, description: "the change would leave no voter")) }
      func moves(_ node: NodeID) -> Bool { request.note.cluster.addresses[node].map { $0 != view.cluster.addresses[node] } ?? false }
      func responds(_ node: NodeID) -> Bool { hasResponded(node, since: request, view) }

      let newcomers: [NodeID] = voters.subtracting(view.members.voters).sorted()
      let unknown: [NodeID] = newcomers.filter { !view.members.learners.contains($0) || moves($0) }
      if !unknown.isEmpty { return verdict(onMovesIn: request, view, isExpired: isExpired) ?? .addLearners(unknown) }
      if let node: NodeID = newcomers.first(where: { !responds($0) }) ?? newcomers.first(where: { !hasCaughtUp($0, view) }) {
        let next: String = view.cluster.awaitingPromotion.contains(node) ? "it will be promoted" : "repeat the request"
        let problem: String = responds(node) ? "is still catching up" : Self.silence(of: node, view)
        return .wait(
          MembershipRefusal(
            reason: responds(node) ? .catchingUp : .unreachable,
            description: "node \(node) \(problem), so it is a learner without a vote; \(next) once it has caught up"))
      }
      // Adding a voter again changes nothing, so it must not pass for the replacement of a node that is lost.
      let added: [NodeID] = request.change.changes.filter { $0.kind == .addNode }.map(\.node)
      if let node: NodeID = added.first(where: { voters.contains($0) && !moves($0) && !responds($0) }) {
        let advice: String = "if it has lost its data, remove it, and add a node with a new id"
        let description: String = "node \(node) is already a voter, but \(Self.silence(of: node, view)); \(advice)"
        return .wait(MembershipRefusal(reason: .unsafe, description: description))
      }
      if let refusal: Verdict = verdict(onMajorityOf: voters, without: voters.filter { !responds($0) }) { return refusal }
      if let verdict: Verdict = verdict(onMovesIn: request, view, isExpired: isExpired) { return verdict }
      if voters == [view.leader] { return .admit }
      // A voter whose address changes counts as reachable only if it has answered at the new one.
      let probes: [NodeID: ProbeResult] = history[request.note.request].probeResults
      let doubtful: Set<NodeID> = voters.filter { !responds($0) || (moves($0) && probes[$0] != .expectedNode) }
      return verdict(onMajorityOf: voters, without: doubtful) ?? .admit
    }

    private static func silence(of node: NodeID, _ view: View) -> String {
      let address: String = view.cluster.addresses[node] ?? "its address"
      return view.refusals[node].map { "cannot be connected at \(address) (\($0))" } ?? "does not respond at \(address)"
    }

    /// Returns nil if the other voters are a majority.
    private func verdict(onMajorityOf voters: Set<NodeID>, without doubtful: Set<NodeID>) -> Verdict? {
      if voters.count - doubtful.count > voters.count / 2 { return nil }
      let list: ([NodeID]) -> String = { $0.map(\.description).joined(separator: ", ") }
      return .wait(
        MembershipRefusal(
          reason: .unsafe,
          description: "the change would leave no reachable majority: of the voters \(list(voters.sorted())), the leader cannot confirm "
            + "that it reaches \(list(doubtful.sorted()))"))
    }

    /// Returns nil if each member whose address changes either answers at its new address, or is down while that address is free.
    private func verdict(onMovesIn request: Request, _ view: View, isExpired: Bool) -> Verdict? {
      let record: MembershipHistory.Record = history[request.note.request]
      for (node, address) in request.note.cluster.addresses.sorted(by: { $0.key < $1.key }) {
        guard view.members.names(node), address != view.cluster.addresses[node] else { continue }
        guard record.probedNodes.contains(node) else { return .probe(node, at: address) }
        let problem: String = "node \(node) does not answer at \(address)"
        switch record.probeResults[node] {
        case nil: return .hold
        case .expectedNode?, .unknown?: continue
        case .other(let reason)?: return .reject("\(problem), so its address is unchanged: \(reason)")
        case .nobody?:
          // A sole member has no peer from which it could be cut off.
          if view.members.all == [node] { continue }
          if hasResponded(node, since: request, view) { return .reject("\(problem), and is running at another address; stop it first") }
          if !isExpired { return .hold }
        }
      }
      return nil
    }

    private static func addingLearners(_ nodes: [NodeID], for request: Request) -> ConfChangeV2 {
      var cluster = ClusterInfo(request.note.cluster.addresses.filter { nodes.contains($0.key) })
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
