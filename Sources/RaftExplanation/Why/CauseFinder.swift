import Raft
import RaftSession
import RaftSimulation

/// Finds the earlier events that led to a line: the sending of its message, the votes that were counted, the replies that elected a leader.
struct CauseFinder {
  /// How far back it searches.
  static let eventCountMax = 4096

  let run: Run
  let record: EventRecord

  /// The causes of these facts, oldest first. An event is never its own cause: its message is attributed to the event that sent it.
  func causes(of facts: [Fact]) -> [Why.Cause] {
    var found: [Why.Cause] = []
    for fact in facts {
      guard case .decision(let node, let decision) = fact else { continue }
      found += causes(of: decision, at: node)
    }
    if var arrival {
      let sender = arrival.text.prefix { $0 != " " } + " "
      if let said = found.first(where: { $0.event == record.number && $0.text.hasPrefix(sender) }) { arrival.text = said.text }
      found.insert(arrival, at: 0)
    }
    var seen: [Why.Cause] = []
    for cause in found where cause.event > 0 && cause.event != record.number && !seen.contains(cause) { seen.append(cause) }
    return seen.sorted { $0.event < $1.event }
  }

  /// The event that sent the delivered message.
  private var arrival: Why.Cause? {
    guard case .delivered(let item)? = record.facts.first else { return nil }
    let copy = item.copyOf.map { "\($0), which the network duplicated as message \(item.number)" }
    return Why.Cause(
      text: "\(nodeName(item.sender)) sent \(item.message.kind) \(copy ?? "\(item.number)")", event: item.sentByEvent,
      message: item.number)
  }

  private func causes(of decision: Decision, at node: NodeID) -> [Why.Cause] {
    switch decision {
    case .decided(let index, _, _, _, _, _, .quorum): return votes(at: index, counted: node) { _ in true }
    case .committedFast(let index, let content, _, _, _, _):
      return votes(at: index, counted: node) { $0 == content } + placement(index, node)
    case .committedClassic(_, let to, let count): return acknowledgements(of: to, by: count.agreeing, to: node)
    case .pollCounted(_, _, preVote: false, _), .roleChanged(.leader, _, _), .recoveryEnded: return answers(to: node)
    case .recovered(let index, _, let reports, _, _): return carriers(reports, at: index, to: node)
    default: return []
    }
  }
}

extension CauseFinder {
  /// The votes that the leader had counted at an index by the end of the event.
  private func votes(at index: LogIndex, counted leader: NodeID, where fits: (ContentID) -> Bool) -> [Why.Cause] {
    var causes: [Why.Cause] = []
    search { record in
      for fact in record.facts.reversed() {
        guard case .decision(leader, let decision) = fact else { continue }
        if case .roleChanged = decision { return false }
        guard case .fastVoteCounted(index, let voter, let content, _, _, _) = decision, fits(content) else { continue }
        let text = "\(nodeName(voter)) voted for \(Explainer(run.cluster).quoted(content)) at index \(index)"
        causes.append(Why.Cause(text: text, event: record.number, message: Self.arrival(in: record)))
      }
      return true
    }
    return causes
  }

  /// The event in which the leader appended the value.
  private func placement(_ index: LogIndex, _ leader: NodeID) -> [Why.Cause] {
    var cause: Why.Cause?
    search { record in
      for fact in record.facts.reversed() {
        guard case .decision(leader, let decision) = fact else { continue }
        if case .decided(index, _, _, _, _, _, _) = decision {
          cause = Why.Cause(text: "\(nodeName(leader)) chose the value for index \(index)", event: record.number)
        }
        if case .appended(index, _, _, _) = decision {
          cause = Why.Cause(text: "\(nodeName(leader)) appended index \(index)", event: record.number)
        }
        if case .roleChanged = decision { return false }
      }
      return cause == nil
    }
    return cause.map { [$0] } ?? []
  }

  /// The acknowledgements that told the leader that these nodes have its log up to an index.
  private func acknowledgements(of index: LogIndex, by holders: [NodeID], to leader: NodeID) -> [Why.Cause] {
    var missing = holders.filter { $0 != leader }
    var causes: [Why.Cause] = []
    search { record in
      if case .delivered(let item)? = record.facts.first, item.message.kind == .appendResponse, item.message.to == leader,
        !item.message.reject, item.message.index >= index, let position = missing.firstIndex(of: item.sender)
      {
        missing.remove(at: position)
        let text = "\(nodeName(item.sender)) acknowledged index \(item.message.index)"
        causes.append(Why.Cause(text: text, event: record.number, message: item.number))
      }
      return !missing.isEmpty && !Self.hasRoleChange(record, of: leader)
    }
    return causes
  }

  /// The replies to a candidate, up to the event.
  private func answers(to candidate: NodeID) -> [Why.Cause] {
    guard let election = run.election(of: candidate, at: record.number) else { return [] }
    let answers = election.answers.filter { !$0.isLate && $0.event <= record.number }
    return answers.map { answer in
      let verb = answer.isGrant ? "granted its vote" : "refused its vote"
      return Why.Cause(text: "\(nodeName(answer.voter)) \(verb)", event: answer.event, message: answer.message)
    }
  }

  /// The replies that carried these reports.
  private func carriers(_ reports: [HintReport], at index: LogIndex, to candidate: NodeID) -> [Why.Cause] {
    guard let election = run.election(of: candidate, at: record.number) else { return [] }
    let explainer = Explainer(run.cluster)
    return reports.compactMap { report in
      guard let source = election.source(of: report.voter, at: index) else { return nil }
      let what = report.content.isNone ? "nothing" : explainer.quoted(report.content)
      return Why.Cause(text: "\(nodeName(report.voter)) reported \(what) at index \(index)", event: source.event, message: source.message)
    }
  }

  private static func arrival(in record: EventRecord) -> MessageNumber? {
    if case .delivered(let item)? = record.facts.first { item.number } else { nil }
  }

  private static func hasRoleChange(_ record: EventRecord, of node: NodeID) -> Bool {
    record.facts.contains { if case .decision(node, .roleChanged) = $0 { true } else { false } }
  }

  /// Walks backwards from the event until the body returns false.
  private func search(_ body: (EventRecord) -> Bool) {
    let pageSize = 64
    let lowest = max(1, record.number - Self.eventCountMax)
    var last = record.number
    while last >= lowest {
      let first = max(lowest, last - pageSize + 1)
      for record in run.records(first...last).reversed() where !body(record) { return }
      last = first - 1
    }
  }
}

extension Run {
  /// The node's latest election up to an event of the current branch.
  func election(of candidate: NodeID, at event: Int) -> Election? {
    var state = self
    if cursor < event { state.seek(to: event) }
    return state.cluster.elections.elections.last { $0.candidate == candidate && $0.event <= event }
  }
}
