import Raft
import Simulation

extension ClusterModel {
  /// Checks the safety properties after a node has changed state. `column` is the node's ID minus 1.
  mutating func observe(_ column: Int, _ before: NodeStateID, _ state: inout SystemState) {
    let old = table[before]
    let new = table[state.nodes[column]]
    if new.isHalted && !old.isHalted {
      let reason = table.states[Int(state.nodes[column])].raft.haltReason ?? ""
      reportViolation(.noHalt, "\(nodeName(NodeID(column + 1))) halts: \(reason)")
    }
    if new.knownCommit != old.knownCommit || new.log != old.log { checkCommittedValues(column, old, new, &state) }
    if new.role == .leader { noteLeader(column, isNew: old.role != .leader, new, &state) }
    if new.role == .leader && checksDirectCommits { noteRelease(by: column, &state) }
    if new.log != old.log { checkLogMatching(column, state) }
    checkRejections(column, state)
  }

  /// Checks that this node cannot mislead a proposer by rejecting its proposal. The outcome that the proposer would infer from the
  /// rejection must agree with the value committed at the proposal's index.
  private mutating func checkRejections(_ column: Int, _ state: SystemState) {
    for effect in table.rejectionEffects[Int(state.nodes[column])].effects {
      let content: ContentID = Content.value(effect.value, index: effect.index, nodeCount: bounds.nodeCount)
      let proposed: UInt32 = Content.code(content, nodeCount: bounds.nodeCount)
      let committed: UInt32 = state.committed[effect.index]
      if committed != 0 && effect.isCommitted == (proposed == committed) { continue }
      reportViolation(
        .trueRejection,
        "a rejection from \(nodeName(NodeID(column + 1))) makes the proposer of \(Content.phrase(ofCode: proposed)) "
          + "\(effect.isCommitted ? "report a commit" : "retry at another index"), although "
          + "\(committed == 0 ? "nothing" : Content.phrase(ofCode: committed)) is committed at index \(effect.index)")
    }
  }

  func code(_ entry: Entry) -> UInt32 {
    entry.kind.isConfChange ? Content.changeCode : Content.code(of: entry, nodeCount: bounds.nodeCount)
  }

  /// Checks that at most one value is ever committed at each index.
  private mutating func checkCommittedValues(_ column: Int, _ old: NodeSummary, _ new: NodeSummary, _ state: inout SystemState) {
    let log = table.log(new.log)
    var index = new.firstIndex
    while index <= new.knownCommit {
      defer { index += 1 }
      guard let entry = log.entry(at: index) else { continue }
      noteCommitted(entry, by: nodeName(NodeID(column + 1)), inTerm: new.term, &state)
    }
  }

  mutating func noteCommitted(_ entry: Entry, by name: @autoclosure () -> String, inTerm term: Int, _ state: inout SystemState) {
    let index = Int(entry.index)
    let code: UInt32 = code(entry)
    let before: UInt32 = state.committed[index]
    if before == 0 {
      state.committed[index] = code
      state.committedTerms[index] = UInt8(term)
      checkLaterLeaders(index, code, term, state)
    } else if before == code {
      state.committedTerms[index] = min(state.committedTerms[index], UInt8(term))
    } else {
      reportViolation(
        .oneValue,
        "\(name()) commits \(Content.phrase(ofCode: code)) at index \(index), where \(Content.phrase(ofCode: before)) was already committed"
      )
    }
  }

  /// Checks that a newly committed value is in the log of every leader of a later term.
  private mutating func checkLaterLeaders(_ index: Int, _ code: UInt32, _ term: Int, _ state: SystemState) {
    guard properties.contains(.leaderCompleteness), term < Int(state.termLast) else { return }
    for later in (term + 1)...Int(state.termLast) where state.logs[later] > 0 {
      let log = table.log(state.logs[later] - 1)
      if index >= log.first && log.entry(at: index).map(self.code) != code {
        reportViolation(
          .leaderCompleteness,
          "the leader of term \(later) lacks \(Content.phrase(ofCode: code)), which was committed at index \(index) in term \(term)")
      }
    }
  }

  private mutating func noteLeader(_ column: Int, isNew: Bool, _ summary: NodeSummary, _ state: inout SystemState) {
    let term = summary.term
    if isNew { recordElection(column, term, &state) }
    checkLogAcrossRestarts(column, summary, state)
    state.logs[term] = wholeLog(summary, state) + 1
    state.commits[term] = UInt8(summary.commit)
    state.fasts[term] = UInt8(max(summary.fast, summary.commit))
    guard isNew, properties.contains(.leaderCompleteness) else { return }
    let log = table.log(summary.log)
    for index in 1...ExplorationBounds.numberMax where state.committed[index] != 0 && index >= log.first {
      if Int(state.committedTerms[index]) >= term { continue }
      if log.entry(at: index).map(code) == state.committed[index] { continue }
      let lost = Content.phrase(ofCode: state.committed[index])
      reportViolation(
        .leaderCompleteness, "\(nodeName(NodeID(column + 1))) leads term \(term) but lacks \(lost), which was committed at index \(index)")
    }
  }

  /// Records an election and checks that the term has only one leader.
  private mutating func recordElection(_ column: Int, _ term: Int, _ state: inout SystemState) {
    if state.ledTerms >> UInt8(term) & 1 == 1 && Int(state.owners[term]) != column {
      reportViolation(
        .oneLeader,
        "\(nodeName(NodeID(column + 1))) and \(nodeName(NodeID(Int(state.owners[term]) + 1))) were both elected leader of term \(term)"
      )
    }
    state.ledTerms |= 1 << UInt8(term)
    state.owners[term] = UInt8(column)
  }

  /// Returns the leader's log, including entries that it sent and has since compacted.
  private mutating func wholeLog(_ summary: NodeSummary, _ state: SystemState) -> LogID {
    guard state.logs[summary.term] > 0 else { return summary.log }
    let sent = table.log(state.logs[summary.term] - 1)
    let log = table.log(summary.log)
    guard sent.first < log.first else { return summary.log }
    return table.intern(LogView(previous: sent.previous, entries: sent.entries.filter { $0.index < log.first } + log.entries))
  }

  /// Checks that entries with the same index and term hold the same value.
  private mutating func checkLogMatching(_ column: Int, _ state: SystemState) {
    guard properties.contains(.logMatching) else { return }
    let ownID = summary(state, column).log
    let own = table.log(ownID)
    for other in 0..<bounds.nodeCount {
      let otherID = summary(state, other).log
      if otherID != ownID { checkLogsMatch(own, table.log(otherID), column, other) }
    }
  }

  private mutating func checkLogsMatch(_ own: LogView, _ other: LogView, _ column: Int, _ otherColumn: Int) {
    for entry in own.entries {
      guard let counterpart = other.entry(at: Int(entry.index)), counterpart.term == entry.term,
        counterpart.content != entry.content || counterpart.data != entry.data
      else { continue }
      let names = [entry, counterpart].map { Content.phrase(ofCode: code($0)) }
      reportViolation(
        .logMatching,
        "\(nodeName(NodeID(column + 1))) has \(names[0]) and \(nodeName(NodeID(otherColumn + 1))) has \(names[1]) "
          + "at index \(entry.index), although both entries are from term \(entry.term)")
    }
  }

  /// Checks that a node that acknowledges an index has durably stored the leader's log up to that index.
  mutating func checkAcknowledgement(_ message: Envelope, _ state: SystemState) {
    guard properties.contains(.trueAcknowledgement), message.to != message.from, state.logs[Int(message.term.value)] > 0 else { return }
    let logs = (sent: state.logs[Int(message.term.value)] - 1, held: summary(state, Int(message.from) - 1).durableLog)
    if logs.sent == logs.held { return }
    let sent = table.log(logs.sent)
    let held = table.log(logs.held)
    var index = max(sent.first, held.first)
    while index <= Int(message.index) {
      if held.entry(at: index)?.term != sent.entry(at: index)?.term || held.entry(at: index)?.content != sent.entry(at: index)?.content
        || held.entry(at: index)?.data != sent.entry(at: index)?.data
      {
        return reportViolation(
          .trueAcknowledgement,
          "\(nodeName(message.from)) acknowledges index \(message.index) in term \(message.term), "
            + "but lacks the leader's entry at index \(index)")
      }
      index += 1
    }
  }

  /// If a node restarts and leads the same term again, checks that it still has the entries that it sent before the restart.
  mutating func checkLogAcrossRestarts(_ column: Int, _ summary: NodeSummary, _ state: SystemState) {
    guard bounds.hasSlowDisks, properties.contains(.oneLeader), state.logs[summary.term] > 0 else { return }
    let sent = table.log(state.logs[summary.term] - 1)
    let held = table.log(summary.log)
    var index = max(sent.first, held.first)
    while index <= sent.last {
      defer { index += 1 }
      guard let before = sent.entry(at: index) else { continue }
      if let now = held.entry(at: index), now.term == before.term, code(now) == code(before) { continue }
      let names = [before, held.entry(at: index)].map { $0.map { Content.phrase(ofCode: code($0)) } ?? "nothing" }
      return reportViolation(
        .oneLeader,
        "\(nodeName(NodeID(column + 1))) leads term \(summary.term) twice, with \(names[0]) at index \(index) before a restart and "
          + "\(names[1]) after it")
    }
  }
}
