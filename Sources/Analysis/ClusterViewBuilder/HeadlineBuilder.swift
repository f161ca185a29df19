import ClusterView
import Raft
import RaftExplanation
import RaftSimulation
import TextFormats

/// Builds the headline that summarizes an event in plain language. Every number in it comes from a decision that the Raft core recorded.
struct HeadlineBuilder {
  let cluster: Cluster
  let view: ClusterView
  let record: EventRecord
  /// False if later events have happened, so that who knows what may have changed.
  let isCurrent: Bool
  /// Returns the event's lines in the event log.
  let lines: () -> [EventLine]

  /// The event's headline. Nil for less common events, for which the caller shows a line from the event log instead.
  var headline: Headline? {
    if let violation = record.violations.first {
      return Headline(.violation, "Safety violation: \(violation.checker).", violation.explanation + ".")
    }
    if let elected = first(election) { return elected }
    for case .direct(let node, let fact) in record.facts.reversed() {
      if let headline = directCommit(fact.step, at: node) { return headline }
    }
    // A new leader's no-op commits the recovered values with it, and they are the news.
    let lastRequest = record.committedRequests.last.flatMap { cluster.commits[cluster.requestHistory.records[$0].index] }
    if let commit = lastRequest ?? cluster.commits.last(madeIn: record.number) { return headline(for: commit) }
    // A crash that follows a request is the news, so look at the last fact first.
    for fact in record.facts.reversed() {
      if let headline = headline(for: fact) { return headline }
    }
    return first(setback) ?? answer ?? first(decisive) ?? first(routine)
  }

  private func first(_ describe: (NodeID, Decision) -> Headline?) -> Headline? {
    for case .decision(let node, let decision) in record.facts {
      if let headline = describe(node, decision) { return headline }
    }
    return nil
  }

  private func headline(for commit: CommitRecord) -> Headline {
    let (name, value): (String, String) = (nodeName(commit.committedBy), label(commit.value))
    let isFast: Bool = commit.track == .fast
    var sentences: [String] = []
    if let count = commit.count, count.outgoing == nil {
      let half: QuorumCount.Half = count.incoming
      let size: Int = isFast ? QuorumSize.fast(voters: half.voters.count) : QuorumSize.classic(voters: half.voters.count)
      let quorum: String = isFast ? "a fast quorum" : "a majority"
      sentences.append(half.voters.count == 1 ? "There is only one voter." : "\(holders(half)) have it; \(quorum) is \(size).")
    }
    let request = request(at: commit.index, among: record.committedRequests)
    let delays = request?.commit?.path.count ?? commit.delaysAtLeader
    let savesOne: Bool = isFast && delays == 2 && commit.request?.client != commit.committedBy
    if savesOne { sentences.insert("Classic Raft needs 3.", at: 0) }
    if request?.answer != nil { sentences.append("It answers its client at once.") }
    if isCurrent && commit.delaysAtNodes.count == 1 && view.nodes.count > 1 { sentences.append("Only \(name) knows about the commit.") }
    let cost = Self.after(delays)
    let detour = request.flatMap { ResultBuilder(cluster: cluster, request: $0).detour.last }
    var lead = "\(name) commits \(value)"
    if let detour {
      lead += cost + (cluster.settings.fastPath && !isFast ? ", not fast: " : ": ") + detour
    } else {
      lead += (cluster.settings.fastPath ? " on the \(isFast ? "fast" : "classic") track" : " at index \(commit.index)") + cost
    }
    return Headline(.commit, lead + ".", sentences.joined(separator: " "))
  }

  private static func after(_ delays: Int?) -> String { delays.map { $0 == 0 ? "" : " after " + counted($0, "delay") } ?? "" }

  private func request(at index: LogIndex, among positions: [Int]) -> RequestRecord? {
    positions.map { cluster.requestHistory.records[$0] }.last { !$0.isRead && $0.index == index }
  }

  private func directCommit(_ step: DirectStep, at node: NodeID) -> Headline? {
    guard let direct = step.commit, let commit = cluster.commits[direct.indexes.upperBound] else { return nil }
    let half = direct.count.incoming
    let quorum = direct.track == .fast ? "a fast quorum" : "a majority"
    var sentences = ["It has counted \(counted(half.agreeing.count, direct.track.reply)); \(quorum) is \(half.needed)."]
    let request = request(at: commit.index, among: record.answeredRequests)
    let cost = Self.after(request?.answer?.path.count ?? commit.delays(at: node))
    let name = nodeName(node)
    // The value has been announced as committed already.
    guard commit.event == record.number else {
      let effect = request == nil ? "knows of the commit" : "answers its client"
      let lead = "Direct commit: \(name) counts the \(direct.track.reply)s for \(label(commit.value)) itself, and \(effect)\(cost)."
      return Headline(.commit, lead, sentences.joined(separator: " "))
    }
    if isCurrent && commit.delaysAtNodes.count == 1 { sentences.append("Only \(name) knows about the commit.") }
    return Headline(.commit, "\(name) commits \(label(commit.value)) directly\(cost).", sentences.joined(separator: " "))
  }

  private var answer: Headline? {
    guard let position = record.answeredRequests.last else { return nil }
    let request = cluster.requestHistory.records[position]
    let result = ResultBuilder(cluster: cluster, request: request).result(label: "")
    let timer = result.steps.contains { $0.isTimer } ? " and a wait for a timer" : ""
    let subject = request.isRead ? "the read of \(label(request.value))" : "its client for \(label(request.value))"
    let lead = "\(nodeName(request.node)) answers \(subject) after \(counted(result.delayCount, "delay"))\(timer)."
    let reason = result.reasons.first ?? ""
    guard let committed = result.committedAfter else { return Headline(.commit, lead, reason.asSentence + ".") }
    return Headline(.commit, lead, "The commit took \(counted(committed, "delay")): \(reason).")
  }

  /// Describes a value that loses its index, or is tried again because it has.
  private func setback(_ node: NodeID, _ decision: Decision) -> Headline? {
    let name: String = nodeName(node)
    func quoted(_ content: ContentID) -> String { cluster.values.value(of: content).map(label) ?? "its value" }
    switch decision {
    case .slotReplaced(let index, let content, let leader):
      let lead = "\(name) replaces its self-approved \(quoted(content)) with \(value(at: index, node))."
      return Headline(.fault, lead, "The leader, \(nodeName(leader)), has chosen another value for index \(index).")
    case .proposalSettled(.reproposed(let content, let from, let to)):
      return Headline(.fastTrack, "\(name) retries \(quoted(content)) at index \(to).", "Another value won index \(from).")
    default: return nil
    }
  }

  /// The count is a lower bound, because other nodes may have stored the value without the leader knowing yet.
  private func holders(_ half: QuorumCount.Half) -> String {
    let (known, voters): (Int, Int) = (half.agreeing.count, half.voters.count)
    return known < voters ? "At least \(known) of \(voters) voters" : voters == 2 ? "Both voters" : "All \(voters) voters"
  }

  private func election(_ node: NodeID, _ decision: Decision) -> Headline? {
    guard case .roleChanged(.leader, let term, _) = decision else { return nil }
    let election: Election? = cluster.elections.elections.last { $0.candidate == node && $0.term == term }
    var sentences: [String] = []
    if let count = election?.count, count.outgoing == nil {
      let verdict: String = count.missing("vote") == nil ? "a majority" : "which is not a majority"
      sentences.append("It has \(count.incoming.agreeing.count) of \(counted(count.incoming.voters.count, "vote")), \(verdict).")
    }
    let recovered: [String] = (election?.recoveries ?? []).prefix(3).map { "\(value(at: $0.index, node)) at index \($0.index)" }
    if !recovered.isEmpty { sentences.append("From the voters' reports it recovers \(recovered.joined(separator: ", ")).") }
    return Headline(.election, "\(nodeName(node)) is elected leader of term \(term).", sentences.joined(separator: " "))
  }

  private func headline(for fact: Fact) -> Headline? {
    switch fact {
    case .crashed(let node, _):
      let vacancy: String = view.leader == nil ? " There is no leader until a node wins an election." : ""
      let hasLied: Bool = record.facts.contains { if case .diskFailed = $0 { true } else { false } }
      let loss: String =
        hasLied ? "It loses its in-memory state and the writes that its disk never persisted." : "Only its on-disk state survives."
      return Headline(.fault, "\(nodeName(node)) crashes.", loss + vacancy)
    case .restarted(let node, _): return Headline(.neutral, "\(nodeName(node)) restarts from its disk.")
    case .linksCut:
      guard let partition = view.partitionText else { return nil }
      let side: NetworkView.Side? = view.network.sides.first { $0.hasQuorum }
      let detail: String = side.map { "Only the side with \(nodeNames($0.nodes)) has a quorum." } ?? "No side has a quorum."
      return Headline(.fault, "The network splits: \(partition).", detail)
    case .linksHealed where cluster.network.cutLinks.isEmpty && cluster.network.blocked.isEmpty && !cluster.network.isImpaired:
      return Headline(.neutral, "The network is healed.")
    case .requested(let request, let value):
      return Headline(.neutral, "A client proposes \(label(value)) at \(nodeName(request.client)).", route)
    default: return nil
    }
  }

  /// Says what a node does with a new proposal: it drops, broadcasts, appends or forwards it.
  private var route: String {
    if let refusal = lines().last(where: { $0.kind == .refused }) { return Headline(refusal).lead }
    for case .decision(let node, .fastProposed(let index, _, _)) in record.facts {
      let receivers: [NodeID] = Set(record.context.sent.filter { $0.kind == .fastProposal }.map { $0.link.to }).sorted()
      guard !receivers.isEmpty else { break }
      let names: String = receivers.count == view.nodes.count - 1 ? "all other nodes" : nodeNames(receivers)
      return "\(nodeName(node)) sends it to \(names) for index \(index)."
    }
    for case .decision(let node, .appended(let index, _, _, .proposal)) in record.facts {
      return "As the leader, \(nodeName(node)) appends it at index \(index)."
    }
    let forward: Link? = record.context.sent.first { $0.kind == .propose }?.link
    return forward.map { "\(nodeName($0.from)) forwards it to \(nodeName($0.to))." } ?? ""
  }

  private func decisive(_ node: NodeID, _ decision: Decision) -> Headline? {
    let name: String = nodeName(node)
    switch decision {
    case .campaignStarted(let term, preVote: false, _):
      let asks: String = record.context.sent.contains { $0.kind == .vote } ? " and asks the others for their votes" : ""
      return Headline(.election, "\(name) starts an election in term \(term).", "It votes for itself\(asks).")
    case .decided(let index, _, let votesForValue, let votes, _, let voters, .quorum):
      let rest: String = votesForValue < QuorumSize.fast(voters: voters) ? ", but not to commit it" : ""
      return Headline(
        .replication, "\(name) chooses \(value(at: index, node)) for index \(index).",
        "\(counted(votes, "node has", "nodes have")) voted (\(votesForValue == votes ? "all" : "\(votesForValue)") for this value), "
          + "enough to choose a value\(rest).")
    case .entriesCut(let leader, let positions, _):
      return positions.first.map {
        Headline(
          .replication, "\(name) truncates its log at index \($0.index).", "Those entries conflict with the log of \(nodeName(leader)).")
      }
    default: return nil
    }
  }

  private func routine(_ node: NodeID, _ decision: Decision) -> Headline? {
    let name: String = nodeName(node)
    switch decision {
    case .slotFilled(let index, _, _, _, _) where cluster.node(node)?.logEntry(at: index) == nil:
      return Headline(
        .fastTrack, "\(name) accepts \(value(at: index, node)) at index \(index).",
        "The entry is self-approved: it came from a proposer, not from the leader's log.")
    case .fastVoteCounted(let index, let voter, let content, let votesForValue, _, let voters):
      let entry: Entry? = record.delivered?.message.entries.first { $0.content == content }
      let needed: Int = QuorumSize.fast(voters: voters, broken: cluster.settings.mutants.broken)
      // If the vote cannot lead to a fast commit, the line of the event log says why.
      guard let entry, cluster.commits[index] == nil, let leader = cluster.running(node), leader.fastStatus.closedReason == nil,
        leader.replica.log.entry(at: index)?.content ?? content == content, votesForValue < needed,
        !cluster.isFastVoteSplit(at: index, of: node)
      else { return nil }
      return Headline(
        .fastTrack, "\(name) counts \(nodeName(voter))'s vote for \(label(Explainer(cluster).value(of: entry))) at index \(index).",
        "That makes \(votesForValue) of the \(needed) needed for a fast commit.")
    case .committedFast(let index, _, _, _, _, _), .committedClassic(_, let index, _):
      guard let commit = cluster.commits[index], commit.event < record.number else { return nil }
      let count = if case .committedFast = decision { "a fast quorum of votes" } else { "a majority of acks" }
      return Headline(.neutral, "\(name) has \(count) for index \(index).", "That index was already committed.")
    case .frontiersLearned(_, let commit, let fast):
      guard record.facts.contains(where: { if case .applied(node, _, _) = $0 { true } else { false } }) else { return nil }
      return Headline(.commit, "\(name) learns that index \(max(commit, fast)) is committed.")
    default: return nil
    }
  }

  private func value(at index: LogIndex, _ node: NodeID) -> String {
    let replica: Replica? = cluster.node(node)?.raft?.replica
    return (replica?.log.entry(at: index) ?? replica?.slots.entry(at: index)).map { label(EntryValue($0)) } ?? "a value"
  }

  private func label(_ value: EntryValue) -> String {
    if value == .noop { return "a no-op" }
    if case .membership = value { return value.phrase }
    return "‘" + ValueLabels([value.tag], length: 2 * ValueNames.labelLength)[value.tag] + "’"
  }
}
