import Raft
import RaftSimulation
import TextFormats

extension Run {
  /// Checks an expectation against the cluster's state at the cursor.
  public func check(_ expectation: Expectation) -> ExpectationOutcome {
    do throws(CommandFailure) { return try evaluate(expectation) } catch { return .fails(error.message) }
  }

  private func evaluate(_ expectation: Expectation) throws(CommandFailure) -> ExpectationOutcome {
    switch expectation {
    case .not(let expectation):
      // Let errors propagate, so that an expectation about a missing node fails even when it is negated.
      switch try evaluate(expectation) {
      case .holds(let seen): return .fails(seen)
      case .fails(let seen): return .holds(seen)
      }
    case .committed(let expectation): return try checkCommitted(expectation)
    case .leader(let node): return try checkLeader(node)
    case .delays(let count, let isEverywhere): return checkDelays(count, isEverywhere)
    case .messages(let count, let pattern):
      let found = try messages(matching: pattern).count
      return .when(found == count, "\(counted(found, "such message is", "such messages are")) in flight")
    case .fastTrack(let isOpen): return checkFastTrack(isOpen)
    case .violation(let name): return checkViolation(name)
    case .role(let selector, let role): return try checkRole(selector, role)
    case .term(let selector, let term): return try checkTerm(selector, term)
    case .alive(let selector, let isAlive):
      let node = try node(selector)
      return .when(node.isAlive == isAlive, "\(nodeName(node.id)) is \(node.isAlive ? "up" : "down")")
    case .members(let selector, let voters): return try checkMembers(selector, voters)
    case .commit(let selector, let index): return try checkCommit(selector, index)
    case .progress(let selector, let index): return try checkProgress(try node(selector).id, index)
    case .unanswered(let selector, let key): return try checkUnanswered(selector, key)
    case .slot(let selector, let index, let tag): return checkSlot(try node(selector), index, tag)
    case .log(let selector, let text):
      let node: SimulatedNode = try node(selector)
      return .when(PrintedForms.log(text, is: node, in: cluster), PrintedForms.describeLog(of: node, in: cluster, like: text))
    case .applied(let selector, let index):
      let found = try node(selector).application.appliedIndex
      return .when(found == index, "its applied index is \(found)")
    case .value(let selector, let key, let value):
      return checkFound(try node(selector).application.value(of: key), value, "it stores")
    case .read(let selector, let key, let value): return try checkRead(selector, key, value)
    }
  }

  private func checkRole(_ selector: NodeSelector, _ role: Role) throws(CommandFailure) -> ExpectationOutcome {
    let node = try node(selector)
    guard let present = node.raft?.replica.role else { throw CommandFailure(.impossible, "\(nodeName(node.id)) is down") }
    return .when(present == role, "\(nodeName(node.id)) is a \(present.word)")
  }

  private func checkTerm(_ selector: NodeSelector, _ term: Term) throws(CommandFailure) -> ExpectationOutcome {
    let found = try node(selector).currentTerm
    return .when(found == term, "its term is \(found)")
  }

  private func checkMembers(_ selector: NodeSelector, _ voters: [NodeID]) throws(CommandFailure) -> ExpectationOutcome {
    let node = try node(selector)
    let found = (node.raft?.replica.tracker.config.confState ?? node.confState).voters
    return .when(found == voters, "its voters are \(nodeNames(found))")
  }

  private func checkCommit(_ selector: NodeSelector, _ index: LogIndex) throws(CommandFailure) -> ExpectationOutcome {
    let found = try node(selector).classicCommit
    return .when(found == index, "its commit index is \(found)")
  }

  private func checkUnanswered(_ selector: NodeSelector, _ key: String) throws(CommandFailure) -> ExpectationOutcome {
    let node = try node(selector)
    let isWaiting = node.reads.contains { $0.key == key }
    return .when(isWaiting, "\(nodeName(node.id)) \(isWaiting ? "has a" : "has no") pending read of \(quoted(key))")
  }
}

extension Run {
  private func checkLeader(_ selector: NodeSelector?) throws(CommandFailure) -> ExpectationOutcome {
    let seen = cluster.leader.map { "\(nodeName($0)) leads" } ?? "there is no leader"
    guard let selector else { return .when(cluster.leader == nil, seen) }
    return .when(cluster.leader == (try known(selector)), seen)
  }

  private func checkProgress(_ id: NodeID, _ index: LogIndex) throws(CommandFailure) -> ExpectationOutcome {
    guard let leader = cluster.leader, let replica = cluster.running(leader)?.replica else { throw impossible("there is no leader") }
    guard let found = replica.tracker.progress[id]?.match else { throw impossible("\(nodeName(id)) is not a member") }
    return .when(found == index, "\(nodeName(leader)) has match index \(found) for it")
  }

  private func checkSlot(_ node: SimulatedNode, _ index: LogIndex, _ tag: String?) -> ExpectationOutcome {
    let found = node.slotValue(at: index)
    if let found, let tag, PrintedForms.value(tag, is: found) { return .holds("slot \(index) holds \(quoted(found))") }
    return checkFound(found, tag, "slot \(index) holds")
  }

  private func checkFound(_ found: String?, _ expected: String?, _ verb: String) -> ExpectationOutcome {
    .when(found == expected, "\(verb) \(found.map(quoted) ?? "nothing")")
  }

  private func checkRead(_ selector: NodeSelector, _ key: String, _ value: String?) throws(CommandFailure) -> ExpectationOutcome {
    let id = try known(selector)
    guard let answer = lastRead(of: key, at: id) else {
      return .fails("\(nodeName(id)) has answered no read of \(quoted(key))")
    }
    return checkFound(answer.value, value, "it read")
  }

  private func checkFastTrack(_ isOpen: Bool) -> ExpectationOutcome {
    guard let status = leaderFastStatus else { return .fails("there is no leader") }
    let seen = status.closedReason.map { "the fast track is closed: \($0.words)" } ?? "it is open"
    return .when(isFastTrackOpen == isOpen, settings.fastPath ? seen : "the fast track is off")
  }

  private func checkViolation(_ name: String) -> ExpectationOutcome {
    let found = (cluster.violations + cluster.unpromised).filter { $0.checker == name }
    let others = cluster.violations.map { $0.checker }.joined(separator: ", ")
    return .when(
      !found.isEmpty, found.first?.description ?? (others.isEmpty ? "no safety property is broken" : "the only violations are of \(others)")
    )
  }

  private func checkDelays(_ count: Int64, _ isEverywhere: Bool) -> ExpectationOutcome {
    guard let request = cluster.requests.last else { return .fails("nothing was proposed") }
    guard let record = newestProposalCommit else {
      return .fails("\(request.value.tag) is not committed")
    }
    let place = isEverywhere ? "everywhere" : "at the leader"
    let found = delays(of: record, isEverywhere: isEverywhere)
    if record.isDirect && record.delaysAtNodes.count == 1 {
      return .fails("only \(nodeName(record.committedBy)), which committed it directly, knows that \(record.tag) is committed")
    }
    guard let found else { return .fails("no unbroken chain of messages led from the proposal to the commit \(place)") }
    return .when(found == count, "\(record.tag) was committed \(place) after \(counted(found, "message delay"))")
  }
}

extension Run {
  private func checkCommitted(_ expectation: CommitExpectation) throws(CommandFailure) -> ExpectationOutcome {
    let nodes: [SimulatedNode] = try nodesThatMustKnow(expectation)
    func satisfies(_ record: CommitRecord) -> Bool {
      PrintedForms.value(expectation.tag, is: record.tag) && (expectation.track == nil || record.track == expectation.track)
        && nodes.allSatisfy { knows($0, record.index) }
    }
    // A saved session has one expectation per commit, so scanning the whole history each time would be quadratic. Look up the index if it
    // is given, and otherwise search from the newest commit.
    let record: CommitRecord? =
      if let index: LogIndex = expectation.index {
        cluster.commits[index]
      } else {
        cluster.commits.records.last(where: satisfies) ?? cluster.commits.records.first { PrintedForms.value(expectation.tag, is: $0.tag) }
      }
    return .when((record.map(satisfies) ?? false) != expectation.isNegated, seen(expectation, record, nodes))
  }

  private func nodesThatMustKnow(_ expectation: CommitExpectation) throws(CommandFailure) -> [SimulatedNode] {
    switch expectation.node {
    case nil: []
    case .all: cluster.nodes.filter { $0.isAlive }
    case .some(let selector): [try node(selector)]
    }
  }

  private func knows(_ node: SimulatedNode, _ index: LogIndex) -> Bool {
    max(node.knownCommit, node.application.appliedIndex) >= index
  }

  private func seen(_ expectation: CommitExpectation, _ record: CommitRecord?, _ nodes: [SimulatedNode]) -> String {
    guard let record else {
      return expectation.index.map { "nothing is committed at index \($0)" } ?? "\(expectation.tag) is not committed"
    }
    let unaware = nodes.filter { !knows($0, record.index) }.map { $0.id }
    let track = record.track == .fast ? "fast" : "classic"
    let ignorance = unaware.isEmpty ? "" : ", and the commit has not reached \(nodeNames(unaware))"
    return "\(record.tag) is committed at index \(record.index) (\(track) track)\(ignorance)"
  }
}

/// Whether an expectation holds, with a description of the actual state.
public enum ExpectationOutcome: Hashable, Sendable {
  case holds(String)
  /// The expectation does not hold. The text describes the actual state and completes the message "expected …, but …".
  case fails(String)

  static func when(_ condition: Bool, _ seen: String) -> ExpectationOutcome {
    condition ? .holds(seen) : .fails(seen)
  }
}
