import Raft

extension RequestHistory {
  /// Marks the writes whose last copy the event has ended.
  mutating func noteLosses(in record: inout EventRecord, _ cluster: Cluster, horizon: CommitHorizon) {
    guard hasOpenWrite, open.contains(where: { !$0.isCommitted && !$0.isLost }) else { return }
    let proposers = cluster.nodes.indices.compactMap(cluster.proposerProgress)
    let changes = CopyChanges(record.input, record.facts, horizon: horizon, proposers: proposers)
    if copyDependencies.map(changes.affects) ?? true {
      var dependencies = CopyDependencies(horizon: horizon, proposers: proposers)
      for place in open.indices where !open[place].isCommitted && !open[place].isLost {
        guard case .write(let write) = open[place].subject else { continue }
        if open[place].copy.map(changes.mayHaveEnded) ?? true {
          open[place].copy = cluster.survivingCopy(of: write, near: open[place].index, content: open[place].content, within: horizon)
        }
        if let copy = open[place].copy { dependencies.add(copy) } else { noteLoss(of: write, at: place, in: &record, cluster) }
      }
      copyDependencies = dependencies
    }
    if !record.touched.isEmpty { noteSuperseded(in: &record, cluster) }
  }

  /// A copy on a node that is down or cut off can outlast its last chance.
  private mutating func noteSuperseded(in record: inout EventRecord, _ cluster: Cluster) {
    let entries = cluster.entriesBoundToCommit
    guard let last = entries.last else { return }
    let horizon = CommitHorizon(after: last, hasFastTrack: cluster.settings.fastPath)
    let kept = entries.compactMap { ApplicationCommand.request(in: $0.data) }
    for place in open.indices where !open[place].isCommitted && !open[place].isLost {
      guard case .write(let write) = open[place].subject, !kept.contains(write) else { continue }
      guard cluster.survivingCopy(of: write, near: open[place].index, content: open[place].content, within: horizon) == nil else {
        continue
      }
      open[place].isLost = true
      lose(open[place].position, .superseded, in: &record)
    }
  }

  private mutating func noteLoss(of write: RequestID, at place: Int, in record: inout EventRecord, _ cluster: Cluster) {
    open[place].isLost = true
    let position = open[place].position
    if let mishap = lastMishap(of: write, at: position, in: record, cluster) { records[position].mishap = mishap }
    lose(position, cause(ofLossAt: position, in: record, cluster), in: &record)
  }

  mutating func lose(_ position: Int, _ loss: RequestRecord.Loss, in record: inout EventRecord) {
    records[position].loss = loss
    lastChange = record.number
    record.developments.append(.lost(request: position, records[position].value))
  }

  /// A mishap that can be attributed to a write only once the write turns out to be lost.
  private func lastMishap(of write: RequestID, at position: Int, in record: EventRecord, _ cluster: Cluster) -> RequestRecord.Mishap? {
    if records[position].mishap?.event == record.number { return nil }
    func isCarrier(_ item: InFlightMessage) -> Bool { item.message.entries.contains { ApplicationCommand.request(in: $0.data) == write } }
    func mishap(_ cause: RequestRecord.Mishap.Cause, at node: NodeID) -> RequestRecord.Mishap {
      RequestRecord.Mishap(cause: cause, node: node, event: record.number)
    }
    // A message can be lost when it is sent, although it stays in the picture until it is due.
    let doomed = cluster.network.messages.last { $0.isDoomed && $0.message.kind == .propose && isCarrier($0) }
    if let doomed { return mishap(doomed.isLostAtRestart ? .receiverDown : .messageLost, at: doomed.message.to) }
    for fact in record.facts {
      switch fact {
      case .decision(let node, .handoverExpired(proposer: write.client)): return mishap(.heldTooLong, at: node)
      case .crashed(let node, _): return mishap(.crash, at: node)
      case .dropped(let item), .lost(let item, _): if isCarrier(item) { return mishap(.messageLost, at: item.message.to) }
      default: break
      }
    }
    return nil
  }

  private func cause(ofLossAt position: Int, in record: EventRecord, _ cluster: Cluster) -> RequestRecord.Loss {
    let request = records[position]
    for case .diskFailed(let fault) in record.facts { return .diskFault(fault.node) }
    if let mishap = request.mishap, mishap.event == record.number { return .mishap(mishap) }
    if request.index > 0 && request.index <= cluster.commits.lastIndex { return .indexTaken(request.index) }
    let selfApproved = cluster.nodes.flatMap { $0.slotEntries }.compactMap { ApplicationCommand.request(in: $0.data) }
    if selfApproved.contains(where: { .write($0) == request.subject }) { return .stale }
    guard request.index == 0, let mishap = request.mishap else { return .superseded }
    return .mishap(mishap)
  }
}
