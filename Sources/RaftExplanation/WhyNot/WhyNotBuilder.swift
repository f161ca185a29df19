import Raft
import RaftSession
import RaftSimulation

/// Puts together what is missing.
struct WhyNotBuilder {
  let cluster: Cluster
  let explainer: Explainer

  init(_ cluster: Cluster) {
    self.cluster = cluster
    explainer = Explainer(cluster)
  }

  func whyNot(_ subject: WhyNot.Subject) -> WhyNot {
    var answer =
      switch subject {
      case .commit(let index, let content): whyNotCommitted(index, content)
      case .elect(let node): whyNotElected(node)
      case .fastTrack: whyNotOpen()
      case .read(let number): whyNotRead(number)
      case .lag(let node): whyNotCaughtUp(node)
      }
    if subject != .fastTrack { answer.rule = explainer.cited(answer.rule) }
    // Rows are about the rules as they are; what a broken core does instead is said beside them.
    if !answer.hasHappened {
      for mutant in cluster.settings.mutants where mutant.rules.contains(where: { subject.guards?.contains($0) != false }) {
        answer.headline += ". \(explainer.switchedOff(mutant).dropLast())"
      }
    }
    return answer
  }

  /// Finds the minimal sets after which it has happened.
  ///
  /// - Parameter steps: what could do it by itself. What else is on its way is tried with all that follows from it.
  func addWays(to answer: inout WhyNot, from state: Cluster, _ steps: [WhyNot.Step] = []) {
    findWays(for: &answer, from: state, steps)
    answer.wait = answer.ways.isEmpty ? answer.wait ?? wait(for: answer) : nil
  }

  /// The same without asking what time brings.
  ///
  /// - Parameter isBroad: whether all that is on its way is tried where none of the steps does it.
  func findWays(for answer: inout WhyNot, from state: Cluster, _ steps: [WhyNot.Step] = [], isBroad: Bool = true) {
    let (subject, asked) = (answer.subject, answer)
    var search = WhyNotSearch(from: state, steps: steps) { asked.isReached(in: $0) }
    search.place = place(of: subject)
    search.isBroad = isBroad
    search.isDirect = { self.isDirect($0, for: subject) }
    answer.ways = search.run().map { steps in
      var end = state
      for step in steps { end.carryOut(step) }
      return way(steps, to: subject, end)
    }
    answer.isComplete = search.isComplete
  }

  /// A set of steps with what it leads to, and what is lost by it.
  func way(_ steps: [WhyNot.Step], to subject: WhyNot.Subject, _ end: Cluster) -> WhyNot.Way {
    let (outcome, loss) = outcome(of: subject, in: end)
    return WhyNot.Way(steps: steps, outcome: outcome, loss: loss)
  }

  /// What a question comes to in a state in which it is answered, and what has been lost until then.
  func outcome(of subject: WhyNot.Subject, in end: Cluster) -> (String, Loss) {
    if case .elect(let node) = subject {
      let loss = cluster.loss(until: end, at: node)
      return (subject.outcome(in: end) + loss.words(forElected: true), loss)
    }
    let loss = cluster.loss(until: end, at: end.actingLeader)
    return (subject.outcome(in: end) + loss.words(forElected: false), loss)
  }

  /// Whether a step is about what is asked for, and not only about something that happens to bring it along.
  private func isDirect(_ step: WhyNot.Step, for subject: WhyNot.Subject) -> Bool {
    guard let kind = step.kind else { return true }
    switch subject {
    case .lag(let node): return Self.replicating.contains(kind) && (step.link.from == node || step.link.to == node)
    case .commit, .fastTrack: return ![.heartbeat, .heartbeatResponse, .readIndex, .readIndexResponse].contains(kind)
    case .elect(let node): return !Self.replicating.contains(kind) || step.link.from == node || step.link.to == node
    case .read: return true
    }
  }

  /// The node at which something happens; nil where any may bring it about.
  private func place(of subject: WhyNot.Subject) -> NodeID? {
    switch subject {
    case .elect(let node): node
    case .read(let number): cluster.nodes.first { $0.reads.contains { $0.number == number } }?.id
    case .commit, .fastTrack, .lag: nil
    }
  }

  /// What a node holds in memory only, and what keeps it from its disk; nil when nothing waits.
  func waitingWrites(of id: NodeID) -> String? {
    guard cluster.hasWaitingWrites(id), let node = cluster.node(id) else { return nil }
    let count = node.waitingWrites.count
    let news = (0..<count).lazy.map(node.news).first { !$0.isEmpty }
    let wait = "\(counted(count, "write")) \(count == 1 ? "waits" : "wait") for its disk"
    let stall = node.isDiskStalled ? ", which is stalled (stall \(id) off lets it go on)" : ""
    guard let news else { return "has answers that leave only after its disk: \(wait)\(stall)" }
    return "holds \(explainer.words(for: news)) in memory only: \(wait)\(stall)"
  }

  /// That a node's disk is stalled, so that it will answer nothing that it has to write first; nil where it is not.
  func stalledDisk(of id: NodeID) -> String? {
    guard cluster.node(id)?.isDiskStalled == true else { return nil }
    return "answers nothing that it has to write first: its disk is stalled (stall \(id) off lets it go on)"
  }

  /// What keeps a node's application from what is committed; nil when nothing does.
  func applicationHold(of id: NodeID) -> String? {
    guard cluster.node(id)?.isApplicationHeld == true else { return nil }
    return "has an application that takes no entries for now; apply \(id) on lets it go on"
  }

  /// What a leader does that hands over: it appends and decides nothing meanwhile. Nil where none is handing over.
  var handingOver: String? {
    guard let leader = cluster.leader, let successor = cluster.running(leader)?.replica.transferee, successor != noNode else {
      return nil
    }
    return "\(nodeName(leader)) is handing over to \(nodeName(successor)), and appends and decides nothing meanwhile"
  }

  static func share(_ nodes: [NodeID], of needed: Int, _ what: String) -> String {
    let more = needed > nodes.count ? ", \(needed - nodes.count) more" : ", enough"
    let who = nodes.isEmpty ? "" : " (\(nodeNames(nodes)))"
    if nodes.count > needed { return "\(nodes.count) \(what)\(who), where \(needed) \(needed == 1 ? "is" : "are") enough" }
    return "\(nodes.count) of \(needed) \(what)\(who)\(more)"
  }
}

extension Run {
  /// What is missing at the cursor for something to happen. For what has happened it says when.
  ///
  /// Complexity: tries deliveries on copies of the cluster, at most ``WhyNotSearch/deliveryCountMax``.
  public func whyNot(_ subject: WhyNot.Subject) -> WhyNot { WhyNotBuilder(cluster).whyNot(subject) }
}
