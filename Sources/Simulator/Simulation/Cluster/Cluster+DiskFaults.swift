import Raft

extension Cluster {
  /// Stalls or resumes a node's disk. This requires slow disks, which queue their writes.
  mutating func stallDisk(_ id: NodeID, _ isStalled: Bool) {
    guard let position = runningPosition(of: id) else { return }
    guard settings.hasSlowDisks, nodes[position].isDiskStalled != isStalled else {
      let state = settings.hasSlowDisks ? isStalled ? "is already stalled" : "is not stalled" : "is synchronous and cannot stall"
      noteImpossible("the disk of \(nodeName(id)) \(state)")
      return
    }
    nodes[position].isDiskStalled = isStalled
    draft.add(.diskStalled(id, isStalled))
    draft.mark(isStalled ? .fault : .heal)
  }

  /// Saves a copy of a node's disk. If `isLying` is true, the disk acknowledges later writes without persisting them, so the next crash
  /// reverts the disk to the saved copy.
  mutating func saveDiskCopy(_ id: NodeID, isLying: Bool) {
    guard let position = knownPosition(of: id) else { return }
    nodes[position].savedDisk = nodes[position].copyOfDisk
    nodes[position].isDiskLying = isLying && nodes[position].isAlive
    nodes[position].firstLieEvent = nil
    nodes[position].keptDiskEvent = eventCount
    draft.add(.diskCopySaved(id, isLying: nodes[position].isDiskLying))
    if isLying { draft.mark(.fault) }
  }

  /// Replaces the disk of a crashed node with the saved copy or with an empty disk.
  mutating func replaceDisk(_ id: NodeID, byCopy: Bool) {
    guard let position = position(of: id), !nodes[position].isAlive, !byCopy || nodes[position].savedDisk != nil else {
      let reason = node(id).map {
        $0.isAlive ? "\(nodeName(id)) is up; crash it first" : "no copy of the disk of \(nodeName(id)) was saved"
      }
      noteImpossible(reason ?? "there is no \(nodeName(id))")
      return
    }
    let empty = SavedDisk(
      storage: MemoryStorage(snapshot: Snapshot(confState: storedConfState), hardState: HardState()), application: Application(),
      confState: storedConfState)
    let former = nodes[position].copyOfDisk
    nodes[position].installDisk(byCopy ? nodes[position].savedDisk ?? empty : empty)
    if nodes[position].copyOfDisk.keepsPromises(of: former) {
      draft.add(.diskReplaced(id))
      return
    }
    let kind: DiskFault.Kind = byCopy ? .old(event: nodes[position].keptDiskEvent) : .wiped
    note(DiskFault(node: id, kind: kind, event: eventCount, before: former, after: nodes[position].copyOfDisk))
  }

  /// Records the first event in which a node's disk acknowledges a write without persisting it. Only considers writes that change state
  /// that other nodes rely on: the term, vote, log or self-approved entries.
  mutating func noteLie(at position: Int) {
    guard nodes[position].isDiskLying, nodes[position].firstLieEvent == nil, let kept = nodes[position].savedDisk,
      !kept.keepsPromises(of: nodes[position].copyOfDisk)
    else { return }
    nodes[position].firstLieEvent = eventCount
  }

  /// Returns the latest disk fault of each of the given nodes. If none of these nodes has had a fault, returns the latest fault of each
  /// node in the cluster instead.
  func diskFaults(concerning ids: [NodeID]) -> [DiskFault] {
    let latest = diskFaults.indices.filter { position in !diskFaults[(position + 1)...].contains { $0.node == diskFaults[position].node } }
      .map { diskFaults[$0] }
    let own = latest.filter { ids.contains($0.node) }
    return own.isEmpty ? latest : own
  }

  /// Describes the disk faults that may have caused a violation at `node`: the faults on `node` and on the nodes that `node` counted toward
  /// a quorum in this event. If none of these nodes had a fault, describes the faults on the other nodes instead.
  func diskFaultDescription(behind node: NodeID) -> String? {
    var concerned = [node]
    for fact in draft.facts {
      switch fact {
      case .decision(node, .pollCounted(_, _, _, let count)), .decision(node, .committedClassic(_, _, let count)):
        concerned += count.agreeing
      case .decision(node, let decision): concerned += decision.directCommit?.count.agreeing ?? []
      default: break
      }
    }
    let faults = diskFaults(concerning: concerned)
    return faults.isEmpty ? nil : faults.map { $0.words(in: eventCount) }.joined(separator: "; ")
  }

  mutating func note(_ fault: DiskFault) {
    diskFaults.append(fault)
    draft.add(.diskFailed(fault))
    draft.mark(.fault)
  }
}

extension SimulatedNode {
  package var hasSavedDisk: Bool { savedDisk != nil }

  var copyOfDisk: SavedDisk { SavedDisk(storage: disk, application: application, confState: confState) }
}

extension SavedDisk: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(storage)
    encoder.encode(application)
    encoder.encode(confState)
  }
}
